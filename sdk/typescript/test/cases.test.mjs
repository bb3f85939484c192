// Runs the cases that the Java SDK must pass too. sdk/cases/README.md describes them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { maxUint256, toHex } from 'viem';
import { A, B, app, id, problem, start } from './network.mjs';

const cases = JSON.parse(readFileSync(new URL('../../cases/sending.json', import.meta.url), 'utf8'));
const DEADLINE = 1000;
const xtId = id(1);

function responseOf(text) {
  if (text === 'accepted') return { xtId, status: 'QUEUED' };
  if (text === 'lost') return (response) => response.socket.destroy();
  if (text === 'garbled') return (response) => response.end('{"xtI');
  const [status, name, seconds] = text.split(' ');
  return (response) => {
    if (seconds) response.setHeader('Retry-After', seconds);
    if (name) problem(Number(status), name)(response);
    else response.writeHead(Number(status)).end('<h1>Not now</h1>');
  };
}

const rollupThatIs = (state) => ({ method }) => {
  if (state === 'down') return { error: { code: -32000, message: 'down' } };
  if (method === 'eth_call') return { result: toHex(state === 'nonce-used' ? maxUint256 : 0n, { size: 32 }) };
  return { result: { timestamp: toHex(state === 'expired' ? DEADLINE + 1 : DEADLINE) } };
};

function outcomeOf(error) {
  if (error.name === 'RequestFailedError') return error.status ? 'refused' : 'unsent';
  const outcomes = {
    XtFailedError: 'refused', OrderRefusedError: 'still-valid', NonceUsedError: 'nonce-used', WaitTimeoutError: 'open',
  };
  return outcomes[error.name] ?? error;
}

for (const { name, call: only, responses, resumed, rollup, isClosed, outcome } of cases) {
  for (const call of only ? [only] : ['xt', 'order']) {
    test(`${call}: ${name}`, { timeout: 60_000 }, async (t) => {
      t.mock.method(Math, 'random', () => 0);
      const xt = { transactions: [A, B].map((chainId) => ({ chainId, rawTransactions: ['0x01'] })) };
      const signed = { chainId: A, user: app, permit: { nonce: 1n, deadline: BigInt(DEADLINE) }, signature: '0x01' };
      let [script, stop] = [];
      const next = (otherwise) => () => (script.length > 0 ? responseOf(script.shift()) : otherwise);
      const post = next(() => stop.abort());
      const { client, sentTo, close } = await start(t, {
        xts: post,
        orders: post,
        'xts?wait=INCLUDED': () => responseOf('accepted'),
        [`xts/${xtId}`]: next({ status: 'INCLUDED', results: [] }),
        [`/rpc/${A}`]: rollupThatIs(rollup),
      });
      if (isClosed) close();

      let reported;
      for (const part of resumed ? [responses, resumed] : [responses]) {
        [script, stop] = [[...part], new AbortController()];
        const signal = AbortSignal.any([stop.signal, t.signal]);
        const send = {
          xt: () => client.sendXt({ xt, signal }),
          order: () => client.sendOrder({ signed, signal }),
          wait: () => client.sendXtSync({ xt, signal }),
        }[call];
        reported = await send().then(() => 'accepted', outcomeOf);
        assert.deepEqual(script, []);
      }

      assert.equal(reported, call === 'order' && !only && outcome === 'refused' ? 'still-valid' : outcome);
      assert.ok(new Set([...sentTo('xts'), ...sentTo('orders')].map(({ body }) => JSON.stringify(body))).size <= 1);
    });
  }
}
