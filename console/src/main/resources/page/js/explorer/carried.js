// Finds the tokens and the inner call in the messages of the bridge and of the adapter.
// TokenBridge.sol describes the bridge's layouts.

import { decode, selectorIn, valuesOf } from './abi.js';
import { argumentsOf, decodeLog, functionName, selectorOf } from './signatures.js';

const RECEIVE_MESSAGE = selectorOf('receiveMessage(bytes32,bytes,bytes)');
const TRANSFER = [{ name: 'from', type: 'bytes' }, { name: 'to', type: 'bytes' }, { name: 'amount', type: 'uint256' }];

const sizeOf = (hex) => hex.length / 2 - 1;
const cut = (hex, from, to = sizeOf(hex)) => `0x${hex.slice(2 + 2 * from, 2 + 2 * to)}`;

const eventsOf = (logs, contract, name) => logs.filter((log) => log.address === contract).map(decodeLog)
  .filter((event) => event?.name === name).map((event) => valuesOf(event.fields));

/** Returns the call between the real ends. It has `sent` if tokens go with it, and their contract as `carrier`. */
export function openCall(call, contracts) {
  const isBetween = (contract) => call.sender === contract && call.receiver === contract;
  if (isBetween(contracts.bridge)) return ofBridge(call);
  return isBetween(contracts.adapter) && functionName(call.selector) === 'deliver' ? ofAdapter(call) : call;
}

function ofBridge(call) {
  const { data, source, destination } = call;
  const name = functionName(call.selector);
  if (name === 'createWrapper') return { ...call, createsWrapper: true };
  if (!(sizeOf(data) >= { receiveTokens: 85, receiveCall: 126 }[name])) return call;
  const assetAt = (place) => {
    const [home, chain] = cut(data, place, place + 1) === '0x00' ? [source, destination] : [destination, source];
    return { home, address: cut(data, place + 1, place + 21), chain };
  };
  const [carrier, input, amount, account] = [call.sender, assetAt(12), BigInt(cut(data, 33, 65)), cut(data, 65, 85)];
  const sent = { amount, token: input };
  if (name === 'receiveTokens') {
    // The message does not name the sender. The bridge logs it just before, unless the amount is zero.
    const taken = eventsOf(call.logsBefore ?? [], carrier, 'TokensSent').at(-1);
    return { ...call, carrier, sent, isTransfer: true, sender: taken?.amount === amount ? taken.from : carrier, receiver: account };
  }
  const inner = { sender: account, receiver: cut(data, 106, 126), selector: selectorIn(cut(data, 126)), data: cut(data, 126) };
  return { ...call, ...inner, carrier, sent: amount > 0n ? sent : null, input, output: assetAt(85) };
}

function ofAdapter(call) {
  const { sender, recipient, payload } = valuesOf(argumentsOf(call.data));
  if (!payload) return call;
  const inner = { ...call, sender, receiver: recipient, selector: RECEIVE_MESSAGE, data: payload, isPayload: true };
  const { from, to, amount } = valuesOf(decode(TRANSFER, payload.slice(2)) ?? []);
  const [received] = eventsOf(call.logsAfter ?? [], recipient, 'CrosschainFungibleTransferReceived');
  if (!received || received.to !== to || received.amount !== amount || sizeOf(from) < 20) return inner;
  const token = { home: call.source, address: sender, chain: call.source, movesItself: true };
  return { ...inner, carrier: sender, sent: { amount, token }, isTransfer: true, sender: cut(from, sizeOf(from) - 20), receiver: to };
}

/** Adds what a bridge's answer has `returned`, the account that it has `paid`, and what was `unspent`. */
export function openReturn(answer, call) {
  if (!call.output || sizeOf(answer.data) < 64) return { ...answer, isTransfer: call.isTransfer };
  const [returned, unspent] = [[0, call.output], [32, call.input]].map(([place, token]) => {
    const amount = BigInt(cut(answer.data, place, place + 32));
    return amount > 0n ? { amount, token } : null;
  });
  const paid = returned && eventsOf(answer.logsAfter ?? [], call.carrier, 'TokensReceived')[0]?.to;
  return { ...answer, returned, unspent, paid, data: cut(answer.data, 64) };
}
