// Reads a token's symbol and decimals from its rollup. The token and the node may both lie.

import { count } from '../text.js';
import { decode, isHex, wordOf } from './abi.js';

export const ETHER = `0x${'0'.repeat(40)}`;
const [SYMBOL, DECIMALS] = ['0x95d89b41', '0x313ce567'];
const MOST_DECIMALS = 36n;

/** Returns the token as held on this rollup: wrapped, unless this is its home rollup. */
export const heldOn = (chain, token) => ({ ...token, isWrapper: chain !== token.home });

export const isEther = ({ address, isWrapper }) => address === ETHER && !isWrapper;

/**
 * Fetches a token's symbol and decimals from its home rollup.
 * @param call makes an `eth_call`, and returns null on failure
 */
export async function describe(call, token) {
  const selectors = token.address === ETHER ? [] : [SYMBOL, DECIMALS];
  return nameOf(token, ...await Promise.all(selectors.map((data) => call(token.home, token.address, data))));
}

/** Returns `symbol` and `decimals`, or neither. A wrapped token's symbol ends with its home chain ID. */
export function nameOf({ home, address, isWrapper }, symbolResult, decimalsResult) {
  const [symbol, decimals] =
    address === ETHER ? ['ETH', 18n] : [symbolIn(symbolResult), ...decodeResult(decimalsResult, 'uint256')];
  return symbol && decimals <= MOST_DECIMALS ? { symbol: isWrapper ? `${symbol}.${home}` : symbol, decimals: Number(decimals) } : {};
}

/** ABI-decodes a short `eth_call` result. Returns no values if it does not match the types. */
export function decodeResult(hex, ...types) {
  const fields = hex?.length <= 1024 && isHex(hex) && decode(types.map((type) => ({ type })), hex.slice(2));
  return fields ? fields.map(({ value }) => value) : [];
}

/** Decodes a token symbol. Accepts only one short word that cannot spoof prose, ether or a wrapped token. */
function symbolIn(response) {
  // Some old tokens return bytes32 instead of a string.
  const symbol =
    decodeResult(response, 'string')[0] ?? wordOf(decodeResult(response, 'bytes32')[0]?.replace(/(00)+$/, '')) ?? '';
  return /^\d?[a-z][\w.+-]{0,10}$/i.test(symbol) && !/^\d?(eth|ethers?|ethereum|g?wei)(?![a-z])|\.\d/i.test(symbol) ? symbol : null;
}

/** Formats a token amount at full precision. */
export function exactly(amount, decimals) {
  const unit = 10n ** BigInt(decimals);
  return `${count(amount / unit)}.${String(amount % unit).padStart(decimals, '0')}`.replace(/\.?0*$/, '');
}

/** Truncates an amount to four decimals, or to four significant digits if it is below 1. */
export const roughly = (amount, decimals) => exactly(amount, decimals)
  .replace(/(^0\.0*|\.)(\d{1,4})\d*$/, (_, point, digits) => (point + digits).replace(/\.?0*$/, ''));
