// Reads a token's symbol and decimals from its rollup. The token and the node may both lie.

import { count } from '../text.js';
import { decode, isHex, wordOf } from './abi.js';

export const ETHER = `0x${'0'.repeat(40)}`;
const [SYMBOL, DECIMALS] = ['0x95d89b41', '0x313ce567'];
const MOST_DECIMALS = 36n;

/**
 * Returns the `symbol` and the `decimals`, or neither.
 *
 * @param call makes an `eth_call`, and gives null for a failure
 */
export async function describe(call, { home, address }) {
  if (address === ETHER) return { symbol: 'ETH', decimals: 18 };
  const answers = await Promise.all([call(home, address, SYMBOL), call(home, address, DECIMALS)]);
  const [symbol, [decimals]] = [symbolIn(answers[0]), answerOf(answers[1], 'uint256')];
  return symbol && decimals <= MOST_DECIMALS ? { symbol, decimals: Number(decimals) } : {};
}

/** Returns the values of a short answer; none if they do not fit the types. */
export function answerOf(hex, ...types) {
  const fields = hex?.length <= 1024 && isHex(hex) && decode(types.map((type) => ({ type })), hex.slice(2));
  return fields ? fields.map(({ value }) => value) : [];
}

/** A symbol is one short word, so that it can pass neither for a part of the sentence nor for ether. */
function symbolIn(answer) {
  // Some old tokens answer with a word instead of a string.
  const symbol = answerOf(answer, 'string')[0] ?? wordOf(answerOf(answer, 'bytes32')[0]?.replace(/(00)+$/, '')) ?? '';
  return /^\d?[a-z][\w.+-]{0,10}$/i.test(symbol) && !/^(eth|ether|g?wei)\W*$/i.test(symbol) ? symbol : null;
}

/** Writes an amount with all its digits. */
export function exactly(amount, decimals) {
  const unit = 10n ** BigInt(decimals);
  return `${count(amount / unit)}.${String(amount % unit).padStart(decimals, '0')}`.replace(/\.?0*$/, '');
}

/** Cuts an amount after four decimals. One below 1 keeps its first four digits behind the zeros. */
export const roughly = (amount, decimals) => exactly(amount, decimals)
  .replace(/(^0\.0*|\.)(\d{1,4})\d*$/, (_, point, digits) => (point + digits).replace(/\.?0*$/, ''));
