// Names the events and functions of our contracts, of tokens and of some common apps. Any contract may use these names.

import { abi } from '../../lib/contracts.js';
import { getSelector, getSignatureHash, parseItem } from '../../lib/ox.js';
import { decode, isHex } from './abi.js';

const EVENTS = new Map(abi.filter(({ type }) => type === 'event').map((each) => [getSignatureHash(each), each]));
const FUNCTIONS = new Map(abi.filter(({ type }) => type === 'function').map((each) => [getSelector(each), each]));

export const selectorOf = (signature) => getSelector(parseItem(`function ${signature}`));

/** Encodes a call whose arguments are addresses or numbers. */
export const withArguments = (selector, ...values) =>
  selector + values.map((value) => BigInt(value).toString(16).padStart(64, '0')).join('');

// Function names of Uniswap's routers, WETH, ERC-4626 and Safe, by selector.
const COMMON = new Map([
  ...['exactInput', 'exactOutput'].flatMap((name) => ['', 'uint256,'].flatMap((deadline) => [
    `${name}Single((address,address,uint24,address,${deadline}uint256,uint256,uint160))`,
    `${name}((bytes,address,${deadline}uint256,uint256))`,
  ])),
  'swapExactTokensForTokens(uint256,uint256,address[],address,uint256)',
  'swapTokensForExactTokens(uint256,uint256,address[],address,uint256)',
  'swapExactTokensForETH(uint256,uint256,address[],address,uint256)',
  'swapTokensForExactETH(uint256,uint256,address[],address,uint256)',
  'swapExactETHForTokens(uint256,address[],address,uint256)',
  'swapETHForExactTokens(uint256,address[],address,uint256)',
  'multicall(bytes[])',
  'multicall(uint256,bytes[])',
  'deposit()',
  'withdraw(uint256)',
  'deposit(uint256,address)',
  'redeem(uint256,address,address)',
  'execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,bytes)',
].map((signature) => [selectorOf(signature), signature.split('(')[0]]));

/** Returns a log's `name` and `fields`, or null if it is unknown. */
export function decodeLog({ topics, data }) {
  const event = [...topics, data].every(isHex) ? EVENTS.get(topics[0]) : undefined;
  const fields = event && decode(event.inputs, data.slice(2), topics.slice(1));
  return fields ? { name: event.name, fields } : null;
}

/** Returns the name of the function with this selector, or else the selector. */
export const functionName = (selector) => FUNCTIONS.get(selector)?.name ?? COMMON.get(selector) ?? selector;

/** Returns the arguments of a call; none if its function is unknown. */
export function argumentsOf(data) {
  const known = isHex(data) ? FUNCTIONS.get(data.slice(0, 10)) : undefined;
  return (known && decode(known.inputs, data.slice(10))) ?? [];
}
