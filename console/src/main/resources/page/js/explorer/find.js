// Queries the services for the term in the search box.

import { fetchJson, callRollup } from '../http.js';
import { count } from '../text.js';
import { pathOf } from './paths.js';
import { decodeLog } from './signatures.js';
import { wasCommitted } from './view/xts.js';

/** The maximum number of rollups searched for a transaction that belongs to no xT. */
export const MOST_ROLLUPS = 32;

/** The maximum number of a transaction's on-chain orders that the relayer is asked about. */
export const MOST_ORDERS = 12;

/** The maximum number of a slot's xTs among the hits. Links lead to the rest. */
const MOST_XTS = 20;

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
    return [...new Map(responses.flat().map((hit) => [hit.path, hit])).values()];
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
    ...(cursor || term.kind === 'hash'
      ? []
      : [['Slots', superblockOfSlot(term.value)], ['xTs', xtsOfSlot(term.value)]]),
    ['Blocks', blocks],
  ]);
  // Anybody can wrap another user's transaction in a failing xT, so list such xTs only if there is no other hit.
  let found = hits.filter((hit) => !hit.isAttempt);
  if (found.length === 0 && term.kind === 'hash') {
    found = await collect([['Relayer', relayed(network, term.value)]]);
    if (found.length === 0 && hits.every((hit) => hit.hasEnded)) {
      const queried = chainsOf(network).slice(0, MOST_ROLLUPS);
      found = await collect(queried.map((chain) => [`Rollup ${chain}`, transactions(chain, term.value)]));
    }
  }
  return { hits: found.length > 0 ? found : hits, failures, next };
}

/** Returns the relayer's report on a sponsored transaction; null if it is unknown or the network has no relayer. */
export const findSponsoredTx = (network, hash) => askRelayer(network, `/api/v1/relayer/transactions/${hash}`);

/** Returns the relayer's reports on the orders that a transaction has opened. Any contract can imitate their event. */
export async function findOpenedOrders(network, chain, hash, logs) {
  const ids = logs.filter((log) => Array.isArray(log?.topics) && decodeLog(log)?.name === 'Open').map(({ topics }) => topics[1]);
  const orders = await Promise.all([...new Set(ids)].slice(0, MOST_ORDERS).map((id) => findOrder(network, id)));
  return orders.filter((order) => order?.transactionHash === hash && String(order.chainId) === chain);
}

const findOrder = (network, orderId) => askRelayer(network, `/api/v1/orders/${orderId}`);

async function askRelayer(network, path) {
  if (!network.relayer) return null;
  return fetchJson(path).catch((failure) => {
    if (failure.status !== 404) throw failure;
    return null;
  });
}

/** Finds a sponsored transaction, or an on-chain order: its xT once it is filled, and else its opening transaction. */
async function relayed(network, hash) {
  const sponsoredTx = await findSponsoredTx(network, hash);
  if (sponsoredTx) return [transactionHit(sponsoredTx.chainId, hash)];
  const order = await findOrder(network, hash);
  if (!order) return [];
  return [order.status === 'FILLED' && order.xtId ? xtHit(order.xtId) : transactionHit(order.chainId, order.transactionHash)];
}

async function xts(hash) {
  const page = await fetchJson(`/api/v1/xts?hash=${hash}`);
  return page.items.map((xt) => ({
    ...xtHit(xt.xtId),
    isAttempt: !wasCommitted(xt.status) && ![xt.xtId, xt.bindingHash].includes(hash), hasEnded: xt.final,
  }));
}

async function superblocks(name) {
  const { number, hash } = await fetchJson(`/api/v1/superblocks/${name}`);
  return [{ title: `Superblock #${count(number)}`, hash, path: pathOf('superblock', name) }];
}

const ofSlot = (number) => ` of slot ${count(BigInt(number))}`;
const slotHit = (number, xtId) => ({ ...xtHit(xtId), title: xtHit(xtId).title + ofSlot(number) });

/** Finds the xTs that were voted on in a slot. The aborted ones are in no superblock. */
async function xtsOfSlot(number) {
  const { items, next } = await fetchJson(`/api/v1/xts?slot=${number}&limit=${MOST_XTS}`);
  const all = { title: `All cross-rollup transactions${ofSlot(number)}`, path: `/xts?slot=${number}` };
  return [...items.map(({ xtId }) => slotHit(number, xtId)), ...(next ? [all] : [])];
}

/** Finds the superblock that a slot has ended with, and the xTs that it settles. */
async function superblockOfSlot(number) {
  const { items } = await fetchJson(`/api/v1/superblocks?slot=${number}`);
  if (items.length === 0) return [];
  const { hash, number: height, includedXts } = await fetchJson(`/api/v1/superblocks/${items[0].hash}`);
  return [
    { title: `Superblock #${count(height)}${ofSlot(number)}`, hash, path: pathOf('superblock', hash) },
    ...includedXts.slice(0, MOST_XTS).map((xtId) => slotHit(number, xtId)),
  ];
}

async function transactions(chain, hash) {
  const found = await callRollup(chain, 'eth_getTransactionByHash', hash);
  return found ? [transactionHit(chain, hash)] : [];
}

const xtHit = (xtId) => ({ title: 'Cross-rollup transaction', hash: xtId, path: pathOf('xt', xtId) });
const transactionHit = (chain, hash) => ({ title: `Transaction on rollup ${chain}`, hash, path: pathOf('tx', chain, hash) });
