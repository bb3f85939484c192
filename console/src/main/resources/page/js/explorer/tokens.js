// Reads a token's symbol and decimals from its rollup. The token and the node may both lie.

import { count } from '../text.js';
import { decode, isHex, wordOf } from './abi.js';
import { selectorOf, withArguments } from './signatures.js';
import { versionsOf } from './versions.js';

export const ETHER = `0x${'0'.repeat(40)}`;
const [SYMBOL, DECIMALS] = ['0x95d89b41', '0x313ce567'];
const MOST_DECIMALS = 36n;
const ORIGIN_OF = selectorOf('originOf(address)');
const OF_ERC20 = ['Transfer', 'Approval', 'transfer', 'transferFrom', 'approve'];
const AMOUNTS = [
  'amount', 'fee', 'needed', 'stock', 'held', 'locked', 'received', 'atLeast', 'returned', 'balance', 'allowance', 'available',
];

/** Returns the token as held on this rollup: wrapped, unless this is its home rollup. */
export const heldOn = (chain, token) => ({ ...token, isWrapper: chain !== token.home });

export const isEther = ({ address, isWrapper }) => address === ETHER && !isWrapper;

/** Resolves a token address, asking the rollup's bridges whether it is a wrapped token. */
export async function tokenAt(local, chain, contracts, call) {
  const bridges = local === ETHER ? [] : versionsOf(contracts).map(({ bridge }) => bridge);
  const origins = await Promise.all(bridges.map((bridge) => call(chain, bridge, withArguments(ORIGIN_OF, local))));
  const [home, address] = origins.map((origin) => decodeResult(origin, 'uint64', 'address'))
    .find(([each]) => each && String(each) !== chain) ?? [];
  return heldOn(chain, home ? { home: String(home), address, chain } : { home: chain, address: local, chain });
}

/**
 * Marks each amount among decoded fields with `isAmount`, and with the address of its `token` if that is known.
 * @param name the name of the event, function or error
 * @param contract the address that emitted the event or was called
 */
export function withTokens(fields, name, contract) {
  const named = fields.find((field) => field.name === 'token' && field.type === 'address')?.value;
  const isOfErc20 = OF_ERC20.includes(name);
  const isAmount = (field) => field.type === 'uint256' && (isOfErc20 || AMOUNTS.includes(field.name));
  return fields.map((field) => (isAmount(field) ? { ...field, isAmount: true, token: isOfErc20 ? contract : named } : field));
}

/**
 * Fetches a token's symbol and decimals from its home rollup.
 * @param call makes an `eth_call`, and returns null on failure
 */
export async function describe(call, token) {
  const selectors = token.address === ETHER ? [] : [SYMBOL, ...(token.isNft ? [] : [DECIMALS])];
  return nameOf(token, ...await Promise.all(selectors.map((data) => call(token.home, token.address, data))));
}

/** Returns `symbol` and `decimals`, or neither. A wrapped token's symbol ends with its home chain ID. */
export function nameOf({ home, address, isWrapper, isNft }, symbolResult, decimalsResult) {
  const [symbol, decimals] =
    address === ETHER ? ['ETH', 18n] : [symbolIn(symbolResult), isNft ? 0n : decodeResult(decimalsResult, 'uint256')[0]];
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
