// Finds the tokens and the inner calls in the messages of the bridge and of the adapter.
// TokenBridge.sol and RemoteAccount.sol describe the bridge's layouts.

import { decode, selectorIn, valuesOf } from './abi.js';
import { argumentsOf, decodeLog, functionName, selectorOf } from './signatures.js';
import { ETHER, heldOn } from './tokens.js';
import { isVersionOf } from './versions.js';

const RECEIVE_MESSAGE = selectorOf('receiveMessage(bytes32,bytes,bytes)');
const TRANSFER = [{ name: 'from', type: 'bytes' }, { name: 'to', type: 'bytes' }, { name: 'amount', type: 'uint256' }];
const EXCHANGE = selectorOf('exchange(address,uint256,uint256,address)');

const sizeOf = (hex) => hex.length / 2 - 1;
const cut = (hex, from, to = sizeOf(hex)) => `0x${hex.slice(2 + 2 * from, 2 + 2 * to)}`;

const eventsOf = (logs, contract, name) => logs.filter((log) => log.address === contract).map(decodeLog)
  .filter((event) => event?.name === name).map((event) => valuesOf(event.fields));

/** Unwraps a bridge or adapter call to its real sender and receiver. Sets `sent` and `carrier` if it moves tokens. */
export function openCall(call, contracts) {
  const isBetween = (contract) => call.sender === contract && call.receiver === contract;
  if (isVersionOf('bridge', call.sender, contracts) && isBetween(call.sender)) return ofBridge(call, contracts);
  return isBetween(contracts.adapter) && functionName(call.selector) === 'deliver' ? ofAdapter(call) : call;
}

function ofBridge(call, contracts) {
  const { data, source, destination } = call;
  const name = functionName(call.selector);
  if (name === 'createWrapper') return { ...call, createsWrapper: true };
  if (!(sizeOf(data) >= { receiveTokens: 85, receiveCall: 106 }[name])) return call;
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
  const calls = callsIn(cut(data, 106));
  const main = calls.find(({ isExchange }) => !isExchange) ?? calls[0] ?? { receiver: ETHER, selector: null, data: '0x' };
  return { ...call, ...main, sender: account, calls, carrier, sent: amount > 0n ? sent : null, input, output: assetAt(85) };
}

/** Decodes the list of calls that the sender's account makes. */
function callsIn(list) {
  const calls = [];
  for (let at = 0; at + 45 <= sizeOf(list);) {
    const start = at + (cut(list, at + 42, at + 43) === '0x02' ? 77 : 45);
    const end = start + Number(cut(list, at + 43, at + 45));
    const [data, selector] = [cut(list, start, end), selectorIn(cut(list, start, end))];
    if (end <= sizeOf(list)) calls.push({ receiver: cut(list, at, at + 20), selector, data, isExchange: selector === EXCHANGE });
    at = end;
  }
  return calls;
}

/** Pairs each call of a reserve with the next Exchanged event of that contract. Any contract can imitate the event. */
function withExchanges(call, response) {
  const logs = (call.logsAfter ?? []).filter((log) => response.logsBefore?.includes(log));
  return call.calls.map((each) => {
    const index = each.isExchange ? logs.findIndex((log) => eventsOf([log], each.receiver, 'Exchanged').length > 0) : -1;
    const log = logs.splice(0, index + 1).at(-1);
    const [event] = eventsOf(log ? [log] : [], each.receiver, 'Exchanged');
    return { ...each, exchange: event && { ...event, log, reserve: each.receiver } };
  });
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

/** Decodes a bridge response. Adds the `returned` and `unspent` tokens, the `paid` account, the `calls` and `exchanges`. */
export function openReturn(response, call) {
  if (!call.output || sizeOf(response.data) < 64) return { ...response, isTransfer: call.isTransfer };
  const [returned, unspent] = [[0, call.output], [32, call.input]].map(([offset, token]) => {
    const amount = BigInt(cut(response.data, offset, offset + 32));
    return amount > 0n ? { amount, token } : null;
  });
  const paid = returned && eventsOf(response.logsAfter ?? [], call.carrier, 'TokensReceived')[0]?.to;
  const calls = withExchanges(call, response);
  const exchanges = calls.flatMap(({ exchange }) => exchange ?? []);
  return { ...response, call, returned, unspent, paid, calls, exchanges, data: cut(response.data, 64) };
}
