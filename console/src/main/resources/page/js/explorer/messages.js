// Extracts the messages between an xT's rollups from the mailbox's logs.

import { hexOfNumber, keccak256, parseParameters } from '../../lib/ox.js';
import { decode, selectorIn, valuesOf } from './abi.js';
import { openCall, openReturn } from './carried.js';
import { decodeLog } from './signatures.js';
import { isVersionOf } from './versions.js';

// Orders encodes this message itself, so its ABI does not declare it.
const MINIMUM = parseParameters('address account, address token, uint256 atLeast');
const CALL_HEAD = 2 + 2 * 41;
const RETURN_HEAD = 2 + 2 * 33;
const VIEW_REQUEST_HEAD = 2 + 2 * 48;
const VIEW_LABEL = '0x76696577';

const isBetween = (each, contract, label = '0x') => each.sender === contract && each.receiver === contract && each.label === label;
const isOfOrders = (each, contracts) => isVersionOf('orders', each.sender, contracts) && isBetween(each, each.sender);
const contractsOf = (legs) => new Map(legs.map((leg) => [String(leg.chainId), leg.contracts]));
const sessionOf = (message) => hexOfNumber(message.sessionId, { size: 32 });

/**
 * Returns an xT's messages in causal order. Each has the `kind` call, return, view, minimum or message, and the
 * `logsBefore` its write and `logsAfter` its read within those transactions. `writtenIn` is the writing transaction's
 * index in its leg. `log` is the log of its write, or else that of its read, which is `readLog`.
 * @param results the results in the xT's report
 * @param legs the response of /calls, which lists each rollup's contracts
 */
export function messagesOf(results, legs) {
  const contracts = contractsOf(legs);
  const sent = new Map();
  for (const { message } of inOrder(results, contracts)) {
    if (message) sent.set(message.key, { ...message, ...sent.get(message.key) });
  }
  // Hide the empty message that only marks the end of an order's calls.
  const endsOrder = (message) => isOfOrders(message, contracts.get(message.source)) && message.data === '0x';
  const ordered = [...sent.values()].filter((message) => !endsOrder(message));
  // Index the router's Call messages by hash, which is how a Return message refers to its Call.
  const calls = new Map(ordered.filter(({ data }) => data.startsWith('0x00'))
    .filter((each) => isBetween(each, contracts.get(each.source)?.router))
    .map((each) => [`${each.source}>${each.destination}:${keccak256(sessionOf(each) + each.data.slice(2))}`, each]));
  const viewRequests =
    new Map(results.flatMap((leg) => viewRequestsOf(leg, contracts)).map((each) => [keccak256(each), each]));
  return ordered.map((message) => interpret(message, contracts.get(message.source), calls, viewRequests));
}

/** Numbers an xT's logs in causal order. A transaction's list of logs stands for the start of that transaction. */
export const positionsOf = (results, legs) =>
  new Map(inOrder(results, contractsOf(legs)).map(({ mark }, position) => [mark, position]));

/** Lists the view requests that a leg's router served. A view response contains only its request's hash. */
function viewRequestsOf({ chainId, transactions }, contracts) {
  return transactions.flatMap(({ logs }) => logs).filter((log) => log.address === contracts.get(String(chainId))?.router)
    .map(decodeLog).filter((event) => event?.name === 'ViewExecuted').map((event) => valuesOf(event.fields).request);
}

/** Lists a leg's transactions and logs. Only a log of the real mailbox has a `message`. */
function stepsOf(leg, contracts) {
  const own = String(leg.chainId);
  return leg.transactions.flatMap(({ logs }, index) => [{ mark: logs }, ...logs.map((log, logIndex) => {
    const event = log.address === contracts.get(own)?.mailbox ? decodeLog(log) : null;
    const writes = event?.name === 'MessageWritten';
    if (!writes && event?.name !== 'MessageConsumed') return { mark: log };
    const { key, chainMessageSender, chainMessageRecipient, ...message } = valuesOf(event.fields);
    const other = String(writes ? chainMessageRecipient : chainMessageSender);
    if (other === own || !contracts.has(other)) return { mark: log };
    const [source, destination] = writes ? [own, other] : [other, own];
    const around =
      writes ? { logsBefore: logs.slice(0, logIndex), writtenIn: index } : { logsAfter: logs.slice(logIndex + 1), readLog: log };
    return { mark: log, writes, message: { ...message, ...around, log, source, destination, key: `${source}>${destination}:${key}` } };
  })]);
}

/** Merges the legs' steps. Each read of a message comes after its write. */
function inOrder(results, contracts) {
  const legs = results.map((leg) => stepsOf(leg, contracts));
  const unwritten = new Set(legs.flat().filter((step) => step.writes).map((step) => step.message.key));
  // If the sender's logs were truncated, a message's read event substitutes for its write event.
  const canRun = ({ writes, message }) => writes || !unwritten.has(message?.key);
  const ordered = [];
  for (let left = legs; (left = left.filter((steps) => steps.length > 0)).length > 0; ) {
    // Fall back to the first leg if all legs are blocked, which only forged logs can cause.
    const step = (left.find((steps) => canRun(steps[0])) ?? left[0]).shift();
    unwritten.delete(step.message?.key);
    ordered.push(step);
  }
  return ordered;
}

function interpret(message, contracts, calls, viewRequests) {
  const callOf = (each) => (isBetween(each, contracts?.router) ? asCall(each, contracts) : null);
  const { data } = message;
  if (isBetween(message, contracts?.router) && data.startsWith('0x01') && data.length >= RETURN_HEAD) {
    const callMessage = calls.get(`${message.destination}>${message.source}:0x${data.slice(4, RETURN_HEAD)}`);
    const call = callMessage && callOf(callMessage);
    if (call) {
      const result = `0x${data.slice(RETURN_HEAD)}`;
      const ends = { sender: call.receiver, receiver: call.sender };
      return openReturn({ ...message, ...ends, kind: 'return', selector: call.selector, data: result }, call);
    }
  }
  const viewRequest =
    isBetween(message, contracts?.router, VIEW_LABEL) ? viewRequests.get(sessionOf(message)) : undefined;
  if (viewRequest?.length >= VIEW_REQUEST_HEAD) {
    const [caller, target] = [`0x${viewRequest.slice(18, 58)}`, `0x${viewRequest.slice(58, VIEW_REQUEST_HEAD)}`];
    const callData = `0x${viewRequest.slice(VIEW_REQUEST_HEAD)}`;
    return { ...message, kind: 'view', sender: target, receiver: caller, selector: selectorIn(callData), callData };
  }
  const minimum = isOfOrders(message, contracts) && decode(MINIMUM, data.slice(2));
  if (minimum) return { ...message, kind: 'minimum', ...valuesOf(minimum) };
  return callOf(message) ?? { ...message, kind: 'message' };
}

function asCall(message, contracts) {
  const { data } = message;
  // Accept the message types Call (0x00) and Post (0x02), a one-way call.
  if (!/^0x0[02]/.test(data) || data.length < CALL_HEAD) return null;
  const input = `0x${data.slice(CALL_HEAD)}`;
  const [sender, receiver] = [`0x${data.slice(4, 44)}`, `0x${data.slice(44, CALL_HEAD)}`];
  return openCall({ ...message, kind: 'call', sender, receiver, selector: selectorIn(input), data: input }, contracts);
}
