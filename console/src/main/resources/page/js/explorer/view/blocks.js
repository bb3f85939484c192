// Shows the rollups' blocks and transactions. The block store has validated a block's header; the transactions come
// from the rollup's own node, which is untrusted.

import { fetchJson, callRollup } from '../../http.js';
import { el } from '../../dom.js';
import { count } from '../../text.js';
import { explainRevert } from '../errors.js';
import { findOpenedOrders, findSponsoredTx } from '../find.js';
import { pathOf, queryOf } from '../paths.js';
import { functionName } from '../signatures.js';
import { inEther } from './amounts.js';
import {
  addressLink, badge, blockLink, bytes, facts, hint, link, logList, mono, notice, ownExplorer, PAGE_SIZE, paged, pager,
  pairsOf, pairsOfCall, panel, rollupLink, show, spaced, superblockLink, table, time, title, xtLink, xtList,
} from './parts.js';
import { wasCommitted } from './xts.js';

const FINALITY = { ACCEPTED: ['Accepted', 'wait'], INCLUDED: ['In a superblock', 'good'], FINALIZED: ['Final', 'good'] };
const COLUMNS = ['Block', 'Status', 'Transactions', 'xTs', 'Time'];

const finality = (block) => badge(...FINALITY[block.finality]);
const rowOf = (block) =>
  [blockLink(block.chainId, block.number), finality(block), count(block.transactions), count(block.includedXts.length), time(block.timestamp)];
const pageOf = (path, query) => fetchJson(path + queryOf({ limit: PAGE_SIZE, cursor: query.get('cursor') }));

/** Parses a JSON-RPC quantity; returns null if it is malformed. */
const quantity = (hex) => (/^0x[0-9a-f]{1,64}$/i.test(hex) ? BigInt(hex) : null);

export async function rollups({ query }) {
  const page = await pageOf('/api/v1/blocks/latest', query);
  const rows = page.items.map((newest) => {
    const [number, status, ...rest] = rowOf(newest);
    return [link(pathOf('blocks', newest.chainId), `Rollup ${newest.chainId}`), status, number, ...rest];
  });
  const columns = ['Rollup', 'Status', 'Block', ...COLUMNS.slice(2)];
  show(
    title('Blocks'),
    panel('list', 'The latest block of each rollup', table(columns, rows, 'No rollup has a block yet.'), pager(query, page.next)));
}

export async function blocks({ query }, chain) {
  const page = await pageOf(`/api/v1/chains/${chain}/blocks`, query);
  show(
    title(`Blocks of rollup ${chain}`, null, link(`/xts?chain=${chain}`, 'Its xTs')),
    panel('list', null, table(COLUMNS, page.items.map(rowOf), 'There is no such block.'), pager(query, page.next)));
}

export async function block({ network, query }, chain, name) {
  const found = await fetchJson(`/api/v1/chains/${chain}/blocks/${name}`);
  const sections = [
    title(`Block ${count(found.number)}`, found.hash, finality(found), ownExplorer(network, chain, 'block', found.number)),
    panel('overview', null, facts([
      ['Rollup', rollupLink(chain)],
      ['Time', time(found.timestamp)],
      ['Slot', count(found.slot)],
      ['Superblock', found.superblock !== undefined && superblockLink(found.superblock)],
      ['Transactions', count(found.transactions)],
      ['Size', `${count(found.size)} bytes`],
      ['Parent', link(pathOf('block', chain, found.parentHash), mono(found.parentHash))],
      ['State root', mono(found.stateRoot)],
    ])),
    found.includedXts.length > 0 ? panel('block-xts', 'Cross-rollup transactions', xtList(query, found.includedXts)) : null,
  ];
  show(sections);
  if (found.transactions > 0) show(sections, panel('transactions', 'Transactions', await transactionsOf(found, chain, query)));
}

async function transactionsOf(found, chain, query) {
  const response = await callRollup(chain, 'eth_getBlockByHash', found.hash, false).catch(() => null);
  if (!Array.isArray(response?.transactions)) return hint('The rollup’s node did not return this block’s transactions.');
  return paged(query, 'transactions', response.transactions, (hashes) =>
    el('ul', { class: 'hashes' }, hashes.map((hash) => el('li', {}, link(pathOf('tx', chain, hash), mono(String(hash)))))));
}

export async function transaction({ network, query }, chain, hash) {
  const [sent, receipt, xts] = await Promise.all([
    callRollup(chain, 'eth_getTransactionByHash', hash),
    callRollup(chain, 'eth_getTransactionReceipt', hash),
    fetchJson(`/api/v1/xts?hash=${hash}`).then((page) => page.items, () => []),
  ]);
  const committed = xts.filter((xt) => wasCommitted(xt.status));
  const relayed = committed.length > 0 ? null : await findSponsoredTx(network, hash).then(
    (known) => (String(known?.chainId) === chain ? relayerPanel(known) : null),
    relayerFailed);
  if (!sent) {
    return show(title(relayed ? 'Transaction' : 'Not found', hash), relayed, notice(`Rollup ${chain} does not know this transaction.`));
  }
  const [number, value, gas, nonce] = [receipt?.blockNumber, sent.value, receipt?.gasUsed, sent.nonce].map(quantity);
  const result = receipt?.status === '0x1' ? badge('Success', 'good') : badge('Failed', 'bad');
  const input = String(sent.input);
  const legs = committed.length > 0 ? await fetchJson(`/api/v1/xts/${committed[0].xtId}/calls`).catch(() => []) : [];
  const rollup = { chain, contracts: legs.find((leg) => String(leg.chainId) === chain)?.contracts };
  const links = (all) => spaced(all.map((xt) => xtLink(xt.xtId)));
  const logs = Array.isArray(receipt?.logs) ? receipt.logs : [];
  const orders = await findOpenedOrders(network, chain, hash, logs).then((all) => all.map(orderPanel), relayerFailed);
  show(
    title('Transaction', hash, receipt ? result : badge('Pending', 'wait'), ownExplorer(network, chain, 'tx', hash)),
    relayed,
    orders,
    panel('overview', null,
      facts([
        committed.length > 0 ? ['Part of the xT', links(committed)] : ['Tried in the xT', xts.length > 0 && links(xts)],
        ['Rollup', rollupLink(chain)],
        ['Block', number !== null && blockLink(chain, number)],
        ['From', addressLink(String(sent.from))],
        ['To', sent.to ? addressLink(String(sent.to)) : 'a new contract'],
        ['Value', value !== null && inEther(value)],
        ['Nonce', nonce !== null && String(nonce)],
        ['Gas used', gas !== null && count(gas)],
        ['Function', sent.to && input.length >= 10 ? mono(functionName(input.slice(0, 10))) : null],
        ...(sent.to ? pairsOfCall(String(sent.to), input, rollup) : []),
        ['Input', bytes(input)],
      ]),
      hint('This data comes from the rollup’s own node.')),
    logs.length > 0 ? panel('logs', 'Logs', paged(query, 'logs', logs, (shown) => logList(shown, rollup))) : null);
}

const relayerFailed = (failure) => notice(`The relayer may know more, but the request failed: ${failure.message}`);

const ORDER_STATES = {
  OPEN: 'This transaction has opened an order, which waits to be filled or refunded.',
  FILLED: 'This transaction has opened an order, and an xT has filled it.',
  REFUNDED: 'This transaction has opened an order, which was refunded because it was not filled by its deadline.',
};

/** Shows the relayer's report on an on-chain order. */
function orderPanel({ orderId, user, fillDeadline, status, xtId, reason, revertData }, index) {
  const isFilled = status === 'FILLED';
  const revert = revertData && !isFilled ? explainRevert(revertData) : null;
  return panel(`order-${index}`, null,
    el('p', { class: 'sentence' }, ORDER_STATES[status] ?? status),
    facts([
      [isFilled ? 'Filled by the xT' : 'The relayer’s last xT', xtId && xtLink(xtId)],
      ['Order', mono(orderId)],
      ['User', addressLink(user)],
      ['Deadline', time(new Date(Number(fillDeadline) * 1000).toISOString())],
      ['Last problem', !isFilled && reason],
      ['Error', revert?.words],
      ...pairsOf(revert),
    ]));
}

/** Shows the relayer's report. If its xT fails, a sponsored transaction runs alone and its receipt hides the cause. */
function relayerPanel({ held, xtId, reason, revertData }) {
  const revert = revertData ? explainRevert(revertData) : null;
  const state = held
    ? 'The relayer is holding this transaction and has not sent it to the rollup yet.'
    : 'The relayer has forwarded this transaction.';
  const hasFailed = reason && !held;
  return panel(hasFailed ? 'failure' : 'relayer', null,
    hasFailed ? el('p', { class: 'failure-words' }, reason) : el('p', { class: 'sentence' }, state),
    facts([
      ['Last problem', held && reason],
      ['Error', revert?.words],
      ...pairsOf(revert),
      ['Revert data', revert && bytes(revertData)],
      ['The relayer’s last xT', xtId && xtLink(xtId)],
    ]));
}
