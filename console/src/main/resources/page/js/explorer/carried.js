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

/** Returns the call between the real ends. It has `sent` if tokens go with it, and their contract as `carrier`. */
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
  const assetAt = (place) => {
    const [home, chain] = cut(data, place, place + 1) === '0x00' ? [source, destination] : [destination, source];
    return heldOn(source, { home, address: cut(data, place + 1, place + 21), chain });
  };
  const [carrier, input, amount, account] = [call.sender, assetAt(12), BigInt(cut(data, 33, 65)), cut(data, 65, 85)];
  const sent = { amount, token: input };
  if (name === 'receiveTokens') {
    // The message does not name the sender. The bridge logs it just before, unless the amount is zero.
    const taken = eventsOf(call.logsBefore ?? [], carrier, 'TokensSent').at(-1);
    return { ...call, carrier, sent, isTransfer: true, sender: taken?.amount === amount ? taken.from : carrier, receiver: account };
  }
  const inner = { sender: account, receiver: cut(data, 106, 126), selector: selectorIn(cut(data, 126)), data: cut(data, 126) };
  const route = inner.receiver === contracts.route && inner.selector === RUN ? routeIn(inner.data) : null;
  return { ...call, ...inner, route, carrier, sent: amount > 0n ? sent : null, input, output: assetAt(85) };
}

/** Returns the reserves of a call of Route, with the `receiver` and `selector` of the call between them. */
function routeIn(input) {
  const start = sizeOf(input) >= 36 ? 4 + Number(cut(input, 4, 36)) : sizeOf(input);
  const { reserveIn, target, data, reserveOut } = valuesOf(decode(ROUTE, cut(input, start).slice(2)) ?? []);
  return data ? { reserveIn, reserveOut, receiver: BigInt(target) === 0n ? null : target, selector: selectorIn(data) } : null;
}

/** Lists what the reserves that a call names have logged during it. Anybody can make a contract that logs the same. */
function exchangesIn(call, answer) {
  const reserves = call.selector === EXCHANGE ? [call.receiver] : [call.route?.reserveIn, call.route?.reserveOut];
  return (call.logsAfter ?? []).filter((log) => reserves.includes(log.address) && answer.logsBefore?.includes(log))
    .flatMap((log) => eventsOf([log], log.address, 'Exchanged').map((event) => ({ ...event, reserve: log.address })))
    // A route exchanges the input, the proceeds, and what is left of the input. More would push out the later steps.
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

/** Adds what a bridge's answer has `returned`, the account that it has `paid`, what was `unspent`, and the `exchanges`. */
export function openReturn(answer, call) {
  if (!call.output || sizeOf(answer.data) < 64) return { ...answer, isTransfer: call.isTransfer };
  const [returned, unspent] = [[0, call.output], [32, call.input]].map(([place, token]) => {
    const amount = BigInt(cut(answer.data, place, place + 32));
    return amount > 0n ? { amount, token } : null;
  });
  const paid = returned && eventsOf(answer.logsAfter ?? [], call.carrier, 'TokensReceived')[0]?.to;
  return { ...answer, call, returned, unspent, paid, exchanges: exchangesIn(call, answer), data: cut(answer.data, 64) };
}
