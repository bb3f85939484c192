// Decodes errors, events and calls. Strangers choose the bytes, so anything that does not fit its
// declaration counts as unknown.

import { bytesOfHex, decodeParameters, hexOfNumber } from '../../lib/ox.js';

export const isHex = (value) => typeof value === 'string' && /^0x[0-9a-f]*$/i.test(value) && value.length % 2 === 0;

/**
 * Returns the inputs with their values, or null. It leaves out tuples and arrays, and all that follows them: the items
 * of an array can all point to the same bytes, so a small input could fill the memory.
 *
 * @param inputs those of an entry of an ABI
 * @param digits the encoded values in hex, without 0x
 * @param topics those of a log, after the first
 */
export function decode(inputs, digits, topics = []) {
  if (topics.length !== inputs.filter((input) => input.indexed).length) return null;
  const end = inputs.findIndex(({ type }) => /tuple|\[/.test(type));
  const shown = end < 0 ? inputs : inputs.slice(0, end);
  try {
    const inData = read(shown.filter((input) => !input.indexed), digits);
    const inTopics = read(shown.filter((input) => input.indexed), topics.map((topic) => topic.slice(2)).join(''));
    return shown.map(({ name, type, indexed }, place) => (
      { name: name || `#${place}`, type, value: valueOf(type, (indexed ? inTopics : inData).shift()) }));
  } catch {
    return null;
  }
}

// ox would drop the bytes in front of an address, and the zeros in front of a text.
const READ_AS = { address: 'uint256', string: 'bytes' };

const read = (inputs, digits) => decodeParameters(inputs.map(({ type }) => ({ type: READ_AS[type] ?? type })), `0x${digits}`);

function valueOf(type, value) {
  if (type === 'address') return hexOfNumber(value, { size: 20 });
  if (type === 'string') return textOf(value);
  return typeof value === 'number' ? BigInt(value) : value;
}

/** Says whether the number with this name identifies something, so that its digits are not grouped. */
export const isIdentifier = (name) => /Id$|^chain|Chain$|^partner$|^nonce$/.test(name);

export const selectorIn = (input) => (input.length >= 10 ? input.slice(0, 10) : null);

export const valuesOf = (fields) => Object.fromEntries(fields.map(({ name, value }) => [name, value]));

/** Reads bytes as UTF-8. A question mark replaces each character that could hide or reverse the text around it. */
export function textOf(hex) {
  return new TextDecoder().decode(bytesOfHex(hex)).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '?');
}

/** Returns the bytes as text if they are printable ASCII, and null otherwise. */
export const wordOf = (hex) => (/^0x([2-6][0-9a-f]|7[0-9a-e]){1,64}$/i.test(hex) ? textOf(hex) : null);
