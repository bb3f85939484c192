// Reads a token's symbol and decimals from its rollup. The token and the node may both lie.

import { count } from '../text.js';
import { decode, isHex, wordOf } from './abi.js';

export const ETHER = `0x${'0'.repeat(40)}`;
const [SYMBOL, DECIMALS] = ['0x95d89b41', '0x313ce567'];
const MOST_DECIMALS = 36n;

/** Returns the token as this rollup has it: away from its home it is a wrapper. */
export const heldOn = (chain, token) => ({ ...token, isWrapper: chain !== token.home });

export const isEther = ({ address, isWrapper }) => address === ETHER && !isWrapper;

/**
 * Asks a token at its home for its name.
 *
 * @param call makes an `eth_call`, and gives null for a failure
 */
export async function describe(call, token) {
  const questions = token.address === ETHER ? [] : [SYMBOL, DECIMALS];
  return nameOf(token, ...await Promise.all(questions.map((data) => call(token.home, token.address, data))));
}

/** Returns the `symbol` and the `decimals`, or neither. A wrapper's symbol ends with its home, as in a wallet. */
export function nameOf({ home, address, isWrapper }, symbolAnswer, decimalsAnswer) {
  const [symbol, decimals] = address === ETHER ? ['ETH', 18n] : [symbolIn(symbolAnswer), ...answerOf(decimalsAnswer, 'uint256')];
  return symbol && decimals <= MOST_DECIMALS ? { symbol: isWrapper ? `${symbol}.${home}` : symbol, decimals: Number(decimals) } : {};
}

/** Returns the values of a short answer; none if they do not fit the types. */
export function answerOf(hex, ...types) {
  const fields = hex?.length <= 1024 && isHex(hex) && decode(types.map((type) => ({ type })), hex.slice(2));
  return fields ? fields.map(({ value }) => value) : [];
}

/** A symbol is one short word, and must not pass for a part of the sentence, for ether or for a wrapper. */
function symbolIn(answer) {
  // Some old tokens answer with a word instead of a string.
  const symbol = answerOf(answer, 'string')[0] ?? wordOf(answerOf(answer, 'bytes32')[0]?.replace(/(00)+$/, '')) ?? '';
  return /^\d?[a-z][\w.+-]{0,10}$/i.test(symbol) && !/^\d?(eth|ethers?|ethereum|g?wei)(?![a-z])|\.\d/i.test(symbol) ? symbol : null;
}

/** Writes an amount with all its digits. */
export function exactly(amount, decimals) {
  const unit = 10n ** BigInt(decimals);
  return `${count(amount / unit)}.${String(amount % unit).padStart(decimals, '0')}`.replace(/\.?0*$/, '');
}

/** Cuts an amount after four decimals. One below 1 keeps its first four digits behind the zeros. */
export const roughly = (amount, decimals) => exactly(amount, decimals)
  .replace(/(^0\.0*|\.)(\d{1,4})\d*$/, (_, point, digits) => (point + digits).replace(/\.?0*$/, ''));
