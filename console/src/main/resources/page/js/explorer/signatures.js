// Names the events and functions of our contracts and of tokens. Any contract may use the same names.

import { abi } from '../../lib/contracts.js';
import { getSelector, getSignatureHash } from '../../lib/ox.js';
import { decode, isHex } from './abi.js';

const EVENTS = new Map(abi.filter(({ type }) => type === 'event').map((each) => [getSignatureHash(each), each]));
const FUNCTIONS = new Map(abi.filter(({ type }) => type === 'function').map((each) => [getSelector(each), each]));

/** Returns a log's `name` and `fields`, or null if it is unknown. */
export function decodeLog({ topics, data }) {
  const event = [...topics, data].every(isHex) ? EVENTS.get(topics[0]) : undefined;
  const fields = event && decode(event.inputs, data.slice(2), topics.slice(1));
  return fields ? { name: event.name, fields } : null;
}

/** Returns the name of the function with this selector, or else the selector. */
export const functionName = (selector) => FUNCTIONS.get(selector)?.name ?? selector;

/** Returns the arguments of a call; none if its function is unknown. */
export function argumentsOf(data) {
  const known = isHex(data) ? FUNCTIONS.get(data.slice(0, 10)) : undefined;
  return (known && decode(known.inputs, data.slice(10))) ?? [];
}
