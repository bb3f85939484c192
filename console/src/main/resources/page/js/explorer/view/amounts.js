// Shows amounts in ether or in tokens. A token's symbol and decimals come from its rollup, after the page is drawn.

import { callRollup } from '../../http.js';
import { el, text } from '../../dom.js';
import { count, short } from '../../text.js';
import { describe, ETHER, exactly, tokenAt } from '../tokens.js';

/** @typedef {{ chain?: string, contracts?: import('../versions.js').Contracts }} Rollup */

/** The most tokens that one page looks up, because an xT's logs may name any number of them. */
const MOST_TOKENS = 24;

/** @type {Map<string, Promise<unknown>>} */
const responses = new Map();

/** @type {Map<string, Promise<{ symbol?: string, decimals?: number }>>} */
const tokens = new Map();

/**
 * Calls a rollup's JSON-RPC, and caches every non-null result.
 * @param {[chain: string, method: string, ...params: unknown[]]} request
 */
export async function rpc(...request) {
  const key = JSON.stringify(request);
  if (!responses.has(key)) responses.set(key, callRollup(...request).catch(() => null));
  const response = await responses.get(key);
  if (response === null) responses.delete(key);
  return response;
}

/** @type {(chain: string, to: string, data: string) => Promise<unknown>} */
const call = (chain, to, data) => rpc(chain, 'eth_call', { to, data }, 'latest');

/** @param {bigint} wei */
export const inEther = (wei) => `${exactly(wei, 18)} ETH`;

/**
 * Shows an amount in base units until its token is known, and then in that token.
 * @param {bigint} amount
 * @param {string | undefined} address the token's address on the rollup, if it is known
 * @param {Rollup} rollup
 */
export function inTokens(amount, address, { chain, contracts }) {
  if (address === ETHER) return inEther(amount);
  const units = `${count(amount)} base ${amount === 1n ? 'unit' : 'units'}`;
  if (!address) return units;
  const shown = el('span', { title: `${units} of ${address}` }, `${units} of ${short(address)}`);
  const key = `${chain} ${address}`;
  if (chain && !tokens.has(key) && tokens.size < MOST_TOKENS) {
    tokens.set(key, tokenAt(address, chain, contracts, call).then((token) => describe(call, token), () => ({})));
  }
  tokens.get(key)?.then(({ symbol, decimals }) => symbol && text(shown, `${exactly(amount, decimals)} ${symbol}`));
  return shown;
}
