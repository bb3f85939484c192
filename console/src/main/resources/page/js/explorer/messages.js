// Turns the mailbox's logs into the arrows between an xT's rollups.

import { parseParameters } from '../../lib/ox.js';
import { decode, selectorIn, valuesOf } from './abi.js';
import { openCall, openReturn } from './carried.js';
import { decodeLog } from './signatures.js';

// Orders encodes this message itself, so its ABI does not declare it.
const MINIMUM = parseParameters('address account, address token, uint256 atLeast');
const CALL_HEAD = 2 + 2 * 41;
const RETURN_HEAD = 2 + 2 * 2;

const isBetween = (each, contract) => each.sender === contract && each.receiver === contract && each.label === '0x';

/**
 * Returns the messages, each after those that its sender had read before.
 * Each has the `kind` call, return, minimum or message. It also has the `logsBefore` its write and the `logsAfter` its
 * read, within those transactions. `writtenIn` is the writing transaction's place in its leg.
 *
 * @param results those of the xT's report
 * @param legs the answer of /calls, which names each rollup's contracts
 */
export function messagesOf(results, legs) {
  const contracts = new Map(legs.map((leg) => [String(leg.chainId), leg.contracts]));
  const steps = results.map((leg) => stepsOf(leg, contracts));
  // The empty message that ends an order's calls tells a reader nothing.
  const endsOrder = (message) => isBetween(message, contracts.get(message.source)?.orders) && message.data === '0x';
  const ordered = inOrder(steps).filter((message) => !endsOrder(message));
  return ordered.map((message) => interpret(message, contracts.get(message.source), ordered));
}

/** Lists a leg's reads and writes. Any contract can emit these events, so only the mailbox's count. */
function stepsOf(leg, contracts) {
  const own = String(leg.chainId);
  return leg.transactions.flatMap(({ logs }, index) => logs.flatMap((log, place) => {
    const event = log.address === contracts.get(own)?.mailbox ? decodeLog(log) : null;
    const writes = event?.name === 'MessageWritten';
    if (!writes && event?.name !== 'MessageConsumed') return [];
    const { key, chainMessageSender, chainMessageRecipient, ...message } = valuesOf(event.fields);
    const other = String(writes ? chainMessageRecipient : chainMessageSender);
    if (other === own || !contracts.has(other)) return [];
    const [source, destination] = writes ? [own, other] : [other, own];
    const around = writes ? { logsBefore: logs.slice(0, place), writtenIn: index } : { logsAfter: logs.slice(place + 1) };
    return [{ writes, message: { ...message, ...around, source, destination, key: `${source}>${destination}:${key}` } }];
  }));
}

function inOrder(legs) {
  const sent = new Map();
  const written = new Set(legs.flat().filter((step) => step.writes).map((step) => step.message.key));
  // If a leg's logs are cut, the read stands in for the write.
  const canRun = ({ writes, message }) => writes || sent.has(message.key) || !written.has(message.key);
  for (let left = legs; (left = left.filter((steps) => steps.length > 0)).length > 0; ) {
    // Only forged logs can make every leg wait.
    const { message } = (left.find((steps) => canRun(steps[0])) ?? left[0]).shift();
    sent.set(message.key, { ...message, ...sent.get(message.key) });
  }
  return [...sent.values()];
}

function interpret(message, contracts, all) {
  const callOf = (each) => (isBetween(each, contracts?.router) ? asCall(each, contracts) : null);
  const { data } = message;
  if (isBetween(message, contracts?.router) && data.startsWith('0x01') && data.length >= RETURN_HEAD) {
    const number = BigInt(`0x${data.slice(4, RETURN_HEAD)}`);
    const asked = all.find((each) =>
      each.source === message.destination && each.destination === message.source &&
      each.sessionId % 256n === number && callOf(each));
    const call = asked && callOf(asked);
    if (call) {
      const result = `0x${data.slice(RETURN_HEAD)}`;
      const ends = { sender: call.receiver, receiver: call.sender };
      return openReturn({ ...message, ...ends, kind: 'return', selector: call.selector, data: result }, call);
    }
  }
  const minimum = isBetween(message, contracts?.orders) && decode(MINIMUM, data.slice(2));
  if (minimum) return { ...message, kind: 'minimum', ...valuesOf(minimum) };
  return callOf(message) ?? { ...message, kind: 'message' };
}

function asCall(message, contracts) {
  const { data } = message;
  // A Post is a call without a return.
  if (!/^0x0[02]/.test(data) || data.length < CALL_HEAD) return null;
  const input = `0x${data.slice(CALL_HEAD)}`;
  const [sender, receiver] = [`0x${data.slice(4, 44)}`, `0x${data.slice(44, CALL_HEAD)}`];
  return openCall({ ...message, kind: 'call', sender, receiver, selector: selectorIn(input), data: input }, contracts);
}
