// Decodes errors, events and calls. Strangers choose the bytes, so anything that does not fit its
// declaration counts as unknown.

import { keccak } from './keccak.js';

const WORD = 64;

export const isHex = (value) => typeof value === 'string' && /^0x[0-9a-f]*$/i.test(value) && value.length % 2 === 0;

/** Reads a declaration such as `Transfer(address indexed from, uint256 value)`. Tuples have no names inside. */
export function declare(declaration) {
  const [, name, list] = declaration.match(/^(\w+)\((.*)\)$/);
  const inputs = (list === '' ? [] : list.split(', ')).map((input) => {
    const words = input.split(' ');
    return { type: words[0], indexed: words[1] === 'indexed', name: words.at(-1) };
  });
  const topic = keccak(`${name}(${inputs.map((input) => input.type).join(',')})`);
  return { name, inputs, topic, selector: topic.slice(0, 10) };
}

/**
 * Returns the inputs with their values, or null. It leaves out tuples and arrays, and all that follows them.
 *
 * @param digits the encoded values in hex, without 0x
 * @param topics those of a log, after the first
 */
export function decode(inputs, digits, topics = []) {
  if (topics.length !== inputs.filter((input) => input.indexed).length) return null;
  const fields = [];
  let place = 0;
  let topic = 0;
  for (const { type, name, indexed } of inputs) {
    if (/[[(]/.test(type)) break;
    const word = indexed ? topics[topic++].slice(2) : digits.slice(place, (place += WORD));
    const value = word.length === WORD ? valueOf(type, word, digits) : null;
    if (value === null) return null;
    fields.push({ name, type, value });
  }
  return fields;
}

function valueOf(type, word, digits) {
  const number = BigInt(`0x${word}`);
  if (type === 'address') return number >> 160n === 0n ? `0x${word.slice(24)}` : null;
  if (type.startsWith('uint')) return number;
  if (type === 'int256') return BigInt.asIntN(256, number);
  if (type === 'bytes') return bytesAt(2 * Number(number), digits);
  if (type === 'string') {
    const bytes = bytesAt(2 * Number(number), digits);
    return bytes === null ? null : textOf(bytes);
  }
  return `0x${word.slice(0, 2 * Number(type.slice('bytes'.length)))}`;
}

function bytesAt(offset, digits) {
  const start = offset + WORD;
  if (start > digits.length) return null;
  const end = start + 2 * Number(BigInt(`0x${digits.slice(offset, start)}`));
  return end > digits.length ? null : `0x${digits.slice(start, end)}`;
}

export const valuesOf = (fields) => Object.fromEntries(fields.map(({ name, value }) => [name, value]));

/** Reads bytes as UTF-8. A question mark replaces each character that could hide or reverse the text around it. */
export function textOf(hex) {
  const bytes = Uint8Array.from(hex.slice(2).match(/../g) ?? [], (pair) => parseInt(pair, 16));
  return new TextDecoder().decode(bytes).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, '?');
}

/** Returns the bytes as text if they are printable ASCII, and null otherwise. */
export const wordOf = (hex) => (/^0x([2-6][0-9a-f]|7[0-9a-e]){1,64}$/i.test(hex) ? textOf(hex) : null);
