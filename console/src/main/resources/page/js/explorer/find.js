// Queries the services for the term in the search box.

import { fetchJson, callRollup } from '../http.js';
import { count } from '../text.js';
import { pathOf } from './paths.js';
import { wasCommitted } from './view/xts.js';

/** The maximum number of rollups searched for a transaction that belongs to no xT. */
export const MOST_ROLLUPS = 32;

export const chainsOf = (network) => network.services.flatMap((service) => service.chainId ?? []);

/**
 * Returns the `hits`, the `failures` of the services that did not respond, and the cursor of the `next` blocks.
 *
 * @param term a hash or a number
 */
export async function find(term, network, cursor) {
  const failures = [];
  const collect = async (searches) => {
    const responses = await Promise.all(searches.map(([source, hits]) => hits.catch((failure) => {
      if (failure.status !== 404) failures.push(`${source}: ${failure.message}`);
      return [];
    })));
    return responses.flat();
  };
  let next;
  const blocksUrl = `/api/v1/blocks/${term.value}${cursor ? `?cursor=${encodeURIComponent(cursor)}` : ''}`;
  const blocks = fetchJson(blocksUrl).then((page) => {
    next = page.next;
    return page.items.map((block) => ({
      title: `Block ${count(block.number)} of rollup ${block.chainId}`, hash: block.hash, path: pathOf('block', block.chainId, block.number),
    }));
  });
  const hits = await collect([
    ...(term.kind === 'hash' ? [['xTs', xts(term.value)]] : []),
    ...(cursor ? [] : [['Superblocks', superblocks(term.value)]]),
    ['Blocks', blocks],
  ]);
  // Anybody can wrap another user's transaction in a failing xT, so list such xTs only if there is no other hit.
  let found = hits.filter((hit) => !hit.isAttempt);
  if (found.length === 0 && term.kind === 'hash') {
    const relayed =
      findSponsoredTx(network, term.value).then((known) => (known ? [transactionHit(known.chainId, term.value)] : []));
    found = await collect([['Relayer', relayed]]);
    if (found.length === 0 && hits.every((hit) => hit.hasEnded)) {
      const queried = chainsOf(network).slice(0, MOST_ROLLUPS);
      found = await collect(queried.map((chain) => [`Rollup ${chain}`, transactions(chain, term.value)]));
    }
  }
  return { hits: found.length > 0 ? found : hits, failures, next };
}

/** Returns the relayer's report on a sponsored transaction; null if it is unknown or the network has no relayer. */
export async function findSponsoredTx(network, hash) {
  if (!network.relayer) return null;
  return fetchJson(`/api/v1/relayer/transactions/${hash}`).catch((failure) => {
    if (failure.status !== 404) throw failure;
    return null;
  });
}

async function xts(hash) {
  const page = await fetchJson(`/api/v1/xts?hash=${hash}`);
  return page.items.map((xt) => ({
    title: 'Cross-rollup transaction', hash: xt.xtId, path: pathOf('xt', xt.xtId),
    isAttempt: !wasCommitted(xt.status) && ![xt.xtId, xt.bindingHash].includes(hash), hasEnded: xt.final,
  }));
}

async function superblocks(name) {
  const { number, hash } = await fetchJson(`/api/v1/superblocks/${name}`);
  return [{ title: `Superblock #${count(number)}`, hash, path: pathOf('superblock', name) }];
}

async function transactions(chain, hash) {
  const found = await callRollup(chain, 'eth_getTransactionByHash', hash);
  return found ? [transactionHit(chain, hash)] : [];
}

const transactionHit = (chain, hash) => ({ title: `Transaction on rollup ${chain}`, hash, path: pathOf('tx', chain, hash) });
