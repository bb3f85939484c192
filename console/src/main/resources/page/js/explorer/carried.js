// Finds the tokens and the inner call in the messages of the bridge and of the adapter, and in a call of Route.
// TokenBridge.sol describes the bridge's layouts.

import { parseParameters } from '../../lib/ox.js';
import { decode, selectorIn, valuesOf } from './abi.js';
import { argumentsOf, decodeLog, functionName, selectorOf } from './signatures.js';
import { ETHER, heldOn } from './tokens.js';

const RECEIVE_MESSAGE = selectorOf('receiveMessage(bytes32,bytes,bytes)');
const TRANSFER = [{ name: 'from', type: 'bytes' }, { name: 'to', type: 'bytes' }, { name: 'amount', type: 'uint256' }];
const RUN = selectorOf('run((address,uint256,address,address,bytes,address,address,uint256))');
const ROUTE = parseParameters('address token, uint256 amount, address reserveIn, address target, bytes data, address reserveOut');
const EXCHANGE = selectorOf('exchange(address,uint256,uint256,address)');

const sizeOf = (hex) => hex.length / 2 - 1;
const cut = (hex, from, to = sizeOf(hex)) => `0x${hex.slice(2 + 2 * from, 2 + 2 * to)}`;

const eventsOf = (logs, contract, name) => logs.filter((log) => log.address === contract).map(decodeLog)
  .filter((event) => event?.name === name).map((event) => valuesOf(event.fields));

/** Unwraps a bridge or adapter call to its real sender and receiver. Sets `sent` and `carrier` if it moves tokens. */
export function openCall(call, contracts) {
  const isBetween = (contract) => call.sender === contract && call.receiver === contract;
  if (isBetween(contracts.bridge)) return ofBridge(call, contracts);
  return isBetween(contracts.adapter) && functionName(call.selector) === 'deliver' ? ofAdapter(call) : call;
}

function ofBridge(call, contracts) {
  const { data, source, destination } = call;
  const name = functionName(call.selector);
  if (name === 'createWrapper') return { ...call, createsWrapper: true };
  if (!(sizeOf(data) >= { receiveTokens: 85, receiveCall: 126 }[name])) return call;
  const assetAt = (offset) => {
    const [home, chain] = cut(data, offset, offset + 1) === '0x00' ? [source, destination] : [destination, source];
    return heldOn(source, { home, address: cut(data, offset + 1, offset + 21), chain });
  };
  const [carrier, input, amount, account] = [call.sender, assetAt(12), BigInt(cut(data, 33, 65)), cut(data, 65, 85)];
  const sent = { amount, token: input };
  if (name === 'receiveTokens') {
    // The bridge's message omits the sender. Take it from the preceding event, which is absent for a zero amount.
    const taken = eventsOf(call.logsBefore ?? [], carrier, 'TokensSent').at(-1);
    return { ...call, carrier, sent, isTransfer: true, sender: taken?.amount === amount ? taken.from : carrier, receiver: account };
  }
  const inner = { sender: account, receiver: cut(data, 106, 126), selector: selectorIn(cut(data, 126)), data: cut(data, 126) };
  const route = inner.receiver === contracts.route && inner.selector === RUN ? routeIn(inner.data) : null;
  return { ...call, ...inner, route, carrier, sent: amount > 0n ? sent : null, input, output: assetAt(85) };
}

/** Decodes a call to the Route contract: its two reserve contracts, and the inner call's `receiver` and `selector`. */
function routeIn(input) {
  const start = sizeOf(input) >= 36 ? 4 + Number(cut(input, 4, 36)) : sizeOf(input);
  const { reserveIn, target, data, reserveOut } = valuesOf(decode(ROUTE, cut(input, start).slice(2)) ?? []);
  return data ? { reserveIn, reserveOut, receiver: BigInt(target) === 0n ? null : target, selector: selectorIn(data) } : null;
}

/** Returns the Exchanged events that a call's reserve contracts emitted during it. Any contract can imitate them. */
function exchangesIn(call, response) {
  const reserves = call.selector === EXCHANGE ? [call.receiver] : [call.route?.reserveIn, call.route?.reserveOut];
  return (call.logsAfter ?? []).filter((log) => reserves.includes(log.address) && response.logsBefore?.includes(log))
    .flatMap((log) => eventsOf([log], log.address, 'Exchanged').map((event) => ({ ...event, reserve: log.address })))
    // A route has at most three exchanges (input, proceeds, unspent input). Extra events would crowd out later steps.
    .slice(0, call.route ? 3 : 1);
}

function ofAdapter(call) {
  const { sender, recipient, payload } = valuesOf(argumentsOf(call.data));
  if (!payload) return call;
  const inner = { ...call, sender, receiver: recipient, selector: RECEIVE_MESSAGE, data: payload, isPayload: true };
  const { from, to, amount } = valuesOf(decode(TRANSFER, payload.slice(2)) ?? []);
  const [received] = eventsOf(call.logsAfter ?? [], recipient, 'CrosschainFungibleTransferReceived');
  if (!received || received.to !== to || received.amount !== amount || sizeOf(from) < 20 || sender === ETHER) return inner;
  const token = { home: call.source, address: sender, chain: call.source, movesItself: true };
  return { ...inner, carrier: sender, sent: { amount, token }, isTransfer: true, sender: cut(from, sizeOf(from) - 20), receiver: to };
}

/** Decodes a bridge response, adding the `returned` and `unspent` tokens, the `paid` account, and the `exchanges`. */
export function openReturn(response, call) {
  if (!call.output || sizeOf(response.data) < 64) return { ...response, isTransfer: call.isTransfer };
  const [returned, unspent] = [[0, call.output], [32, call.input]].map(([offset, token]) => {
    const amount = BigInt(cut(response.data, offset, offset + 32));
    return amount > 0n ? { amount, token } : null;
  });
  const paid = returned && eventsOf(response.logsAfter ?? [], call.carrier, 'TokensReceived')[0]?.to;
  return {
    ...response, call, returned, unspent, paid, exchanges: exchangesIn(call, response), data: cut(response.data, 64),
  };
}
