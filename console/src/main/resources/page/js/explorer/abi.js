// Decodes errors, events and calls. The bytes are untrusted, so data that does not match its ABI counts as unknown.

import { bytesOfHex, decodeParameters, hexOfNumber } from '../../lib/ox.js';

export const isHex = (value) => typeof value === 'string' && /^0x[0-9a-f]*$/i.test(value) && value.length % 2 === 0;

/**
 * Returns the inputs with their values, or null. Stops at the first tuple or array: array items can all point to the
 * same bytes, so a small input could exhaust memory.
 * @param inputs the inputs of an ABI entry
 * @param digits the encoded values in hex, without 0x
 * @param topics a log's topics, without the first
 */
export function decode(inputs, digits, topics = []) {
  if (topics.length !== inputs.filter((input) => input.indexed).length) return null;
  const end = inputs.findIndex(({ type }) => /tuple|\[/.test(type));
  const shown = end < 0 ? inputs : inputs.slice(0, end);
  try {
    const inData = read(shown.filter((input) => !input.indexed), digits);
    const inTopics = read(shown.filter((input) => input.indexed), topics.map((topic) => topic.slice(2)).join(''));
    return shown.map(({ name, type, indexed }, index) => (
      { name: name || `#${index}`, type, value: valueOf(type, (indexed ? inTopics : inData).shift()) }));
  } catch {
    return null;
  }
}

// Decode these as raw types: the ox library would drop an address's padding and a string's leading zero bytes.
const READ_AS = { address: 'uint256', string: 'bytes' };

const read = (inputs, digits) => decodeParameters(inputs.map(({ type }) => ({ type: READ_AS[type] ?? type })), `0x${digits}`);

function valueOf(type, value) {
  if (type === 'address') return hexOfNumber(value, { size: 20 });
  if (type === 'string') return textOf(value);
  return typeof value === 'number' ? BigInt(value) : value;
}

/** Returns whether a numeric field is an identifier, which is shown without thousands separators. */
export const isIdentifier = (name) => /Id$|^chain|Chain$|^partner$|^nonce$/.test(name);

export const selectorIn = (input) => (input.length >= 10 ? input.slice(0, 10) : null);

export const valuesOf = (fields) => Object.fromEntries(fields.map(({ name, value }) => [name, value]));

/** Reads bytes as UTF-8. A request mark replaces each character that could hide or reverse the text around it. */
export function textOf(hex) {
  return new TextDecoder().decode(bytesOfHex(hex)).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '?');
}

/** Returns the bytes as text if they are printable ASCII, and null otherwise. */
export const wordOf = (hex) => (/^0x([2-6][0-9a-f]|7[0-9a-e]){1,64}$/i.test(hex) ? textOf(hex) : null);
