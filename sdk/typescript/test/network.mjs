// Plays a network whose responses the test chooses, so that it can be a hostile one.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { createWalletClient, encodeErrorResult, http, pad, parseAbi } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import { defineRollup, devnet, getAddresses, superblockActions } from '../dist/index.js';

export const [A, B] = [77777, 88888];
export const addresses = getAddresses(devnet);
export const account = privateKeyToAccount(`0x${'46'.repeat(32)}`);
export const app = `0x${'35'.repeat(20)}`;
export const abi = parseAbi(['function buy(uint256 seat) returns (uint256)', 'error SeatTaken(uint256 seatNumber)']);
export const id = (number) => `0x${String(number).padStart(64, '0')}`;

export const seatTaken = {
  summary: 'Chain 88888 voted against it.',
  chains: [B],
  revertData: encodeErrorResult({ abi, errorName: 'SeatTaken', args: [7n] }),
};

/** A route returns JSON, or one of these. */
export const problem = (status, name, more) => (response) => {
  response.writeHead(status).end(JSON.stringify({ type: `urn:superblock:problem:${name}`, detail: name, ...more }));
};
export const overloaded = (seconds) => (response) =>
  problem(503, 'overloaded')(response.setHeader('Retry-After', seconds));
export const stream = (events, { end = false } = {}) => (response) => {
  response.write(':connected\n\n' + events.map((event) => `id:${event.id}\ndata:${JSON.stringify(event)}\n\n`).join(''));
  if (end) response.end();
};

/** Plays a rollup that has the newest bridge, and on which every call returns one address. */
export const bridgeRollup = (address) => ({ method, params }) => (
  { result: method === 'eth_call' ? pad(address) : params[0] === addresses.bridge ? '0x60' : '0x' }
);

/** Returns a storage with the whole Web Storage API. */
export function webStorage(items = new Map()) {
  return {
    items,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => items.set(key, value),
    removeItem: (key) => items.delete(key),
    key: (index) => [...items.keys()][index] ?? null,
    get length() { return items.size; },
  };
}

/** Gives each response once, and then repeats the last. */
export const inSequence = (...responses) => () => (responses.length > 1 ? responses.shift() : responses[0]);

export async function start(t, routes, settings, ofClient) {
  const requests = [];
  const server = createServer(async (request, response) => {
    const path = request.url.replace('/api/v1/', '');
    const body = JSON.parse(await text(request) || 'null');
    requests.push({ path, body, key: request.headers.authorization });
    const reply = routes[path]?.(body) ?? problem(404, 'not-found');
    if (typeof reply === 'function') reply(response);
    else response.setHeader('Content-Type', 'application/json').end(JSON.stringify(reply));
  });
  await new Promise((listening) => server.listen(0, '127.0.0.1', listening));
  const close = () => server.close().closeAllConnections();
  t.after(close);

  const network = { ...devnet, url: `http://127.0.0.1:${server.address().port}`, ...settings };
  const signed = [];
  const counting = (sign) => (what) => (signed.push(what), sign(what));
  const client = createWalletClient({
    account: {
      ...account,
      signTransaction: counting(account.signTransaction),
      signTypedData: counting(account.signTypedData),
    },
    chain: defineRollup(network, A),
    transport: http(),
    ...ofClient,
  }).extend(superblockActions(network));
  return { network, client, signed, close, sentTo: (path) => requests.filter((request) => request.path === path) };
}
