// UI components shared by the explorer's views.

import { byId, el, set } from '../../dom.js';
import { count, short } from '../../text.js';
import { isIdentifier, wordOf } from '../abi.js';
import { ownExplorerUrl, pathOf, queryOf, sliceOf } from '../paths.js';
import { argumentsOf, decodeLog, functionName } from '../signatures.js';
import { withTokens } from '../tokens.js';
import { isVersionOf } from '../versions.js';
import { inTokens } from './amounts.js';

export const PAGE_SIZE = 25;
const MOST_DIGITS = 8192;
const DATE = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });

/** Renders the sections. Unchanged sections are reused, which preserves focus and selection. */
export function show(...sections) {
  const main = byId('main');
  const open = new Set([...main.querySelectorAll('details[open]')].map((each) => each.dataset.key));
  const wanted = sections.flat().filter(Boolean).map((section) => {
    for (const each of section.querySelectorAll('details')) each.open = open.has(each.dataset.key);
    return [...main.children].find((shown) => shown.isEqualNode(section)) ?? section;
  });
  for (const shown of [...main.children]) if (!wanted.includes(shown)) shown.remove();
  wanted.forEach((section, index) => {
    if (main.children[index] !== section) main.insertBefore(section, main.children[index] ?? null);
  });
  set(main, 'aria-busy', null);
}

/** Makes the page's heading, and names the browser's tab after it. */
export function title(words, name, ...beside) {
  document.title = `${words}${name ? ` ${short(name)}` : ''} – Superblock explorer`;
  return el('header', { class: 'title' },
    el('div', { class: 'title-line' }, el('h2', {}, words), beside), name ? el('p', { class: 'mono quiet' }, name) : null);
}

export const panel = (id, heading, ...content) =>
  el('section', { class: 'panel', id }, heading ? el('h3', {}, heading) : null, content.flat());

export const notice = (words, tone) => el('p', { class: 'panel message', 'data-tone': tone }, words);
export const hint = (...words) => el('p', { class: 'hint' }, words);
export const badge = (words, tone) => el('span', { class: 'badge', 'data-tone': tone }, words);
export const mono = (value) => el('span', { class: 'mono' }, value);
export const link = (path, ...words) => el('a', { href: path }, words);
export const spaced = (...items) => el('span', { class: 'spaced' }, items.flat());
export const details = (key, summary, ...content) =>
  el('details', { 'data-key': key }, el('summary', {}, summary), content.flat());

export const hashLink = (path, hash) => el('a', { class: 'mono', href: path, title: hash }, short(hash));
export const xtLink = (id) => hashLink(pathOf('xt', id), id);
export const blockLink = (chain, number) => link(pathOf('block', chain, number), count(number));
export const rollupLink = (chain) => link(pathOf('blocks', chain), chain);
export const superblockLink = (number) => link(pathOf('superblock', number), `#${count(number)}`);

export const functionWords = (selector) => (selector ? mono(functionName(selector)) : 'the fallback function');

const CONTRACT_NAMES = {
  mailbox: 'Mailbox', router: 'CallRouter', adapter: 'Erc7786Adapter', orders: 'Orders', bridge: 'TokenBridge',
};

/** Links to an address. The network's own contracts show their names. */
export function addressLink(address, contracts = {}) {
  const role = Object.keys(CONTRACT_NAMES).find((each) => contracts[each] === address || isVersionOf(each, address, contracts));
  const path = pathOf('address', address);
  return role ? el('a', { href: path, title: address }, CONTRACT_NAMES[role]) : hashLink(path, address);
}

/** Links to a rollup's own explorer; null if it has none. */
export function ownExplorer(network, chain, kind, name) {
  const url = ownExplorerUrl(network, chain, kind, name);
  return url && el('a', { class: 'outside', href: url, rel: 'noopener noreferrer' }, `Explorer of ${chain} ↗`);
}

export function time(iso) {
  const date = new Date(iso);
  return Number.isNaN(date.getTime()) ? null : el('time', { datetime: iso }, DATE.format(date));
}

/** Lists pairs of a name and a value, without those that have no value. */
export function facts(pairs) {
  const known = pairs.filter(([, value]) => value !== null && value !== undefined && value !== false);
  return el('dl', { class: 'pairs' }, known.flatMap(([name, value]) => [el('dt', {}, name), el('dd', {}, value)]));
}

/** Makes a table whose rows become cards on a phone. */
export function table(columns, rows, empty) {
  if (rows.length === 0) return el('p', { class: 'empty' }, empty);
  const cell = (value, index) => el('td', { 'data-name': columns[index] }, el('span', {}, value));
  return el('table', { class: 'rows' },
    el('thead', {}, el('tr', {}, columns.map((name) => el('th', { scope: 'col' }, name)))),
    el('tbody', {}, rows.map((row) => el('tr', {}, row.map(cell)))));
}

/** Links to the current view with changed query parameters. */
export function linkWith(query, changes, words, attributes = {}) {
  const href = location.pathname + queryOf({ ...Object.fromEntries(query), ...changes });
  return el('a', { href, ...attributes }, words);
}

/** Links to the first and the next page of a list that has cursors. */
export function pager(query, next) {
  const links = [
    query.has('cursor') ? linkWith(query, { cursor: null }, '« First page') : null,
    next ? linkWith(query, { cursor: next }, 'Next page ›', { rel: 'next' }) : null,
  ];
  return links.some(Boolean) ? el('nav', { class: 'pager', 'aria-label': 'Pages' }, links) : null;
}

/** Shows one page of an in-memory list. The query parameter `name` holds the page number. */
export function paged(query, name, all, draw) {
  const { items, number, pages } = sliceOf(all, query.get(name), PAGE_SIZE);
  const links = el('nav', { class: 'pager', 'aria-label': 'Pages' },
    number > 1 ? linkWith(query, { [name]: number - 1 }, '‹ Previous') : null,
    el('span', { class: 'quiet' }, `Page ${count(number)} of ${count(pages)}`),
    number < pages ? linkWith(query, { [name]: number + 1 }, 'Next ›', { rel: 'next' }) : null);
  return [draw(items), pages > 1 ? links : null];
}

export const xtList = (query, ids) => paged(query, 'xts', ids, (shown) =>
  el('ul', { class: 'hashes' }, shown.map((id) => el('li', {}, link(pathOf('xt', id), mono(id))))));

/** Shows bytes in hex, and also as text if they are printable. */
export function bytes(hex) {
  const digits = String(hex);
  if (digits === '0x') return el('span', { class: 'quiet' }, 'empty');
  const word = wordOf(digits);
  const shown = digits.length > MOST_DIGITS ? `${digits.slice(0, MOST_DIGITS)}…` : digits;
  return el('span', { class: 'bytes mono' }, word === null ? shown : `“${word}” (${shown})`);
}

/**
 * Converts a decoded event, call or error to name-value pairs for display.
 * @param rollup its `chain` and the network's `contracts` there, as far as they are known
 * @param contract the address that emitted the event or was called
 */
export const pairsOf = (decoded, rollup = {}, contract) =>
  withTokens(decoded?.fields ?? [], decoded?.name, contract).map((field) => [field.name, valueOf(field, rollup)]);

/** Returns the `rollup` for `pairsOf`, from a leg in the response of /calls. */
export const rollupOf = ({ chainId, contracts }) => ({ chain: String(chainId), contracts });

export const pairsOfCall = (to, input, rollup) =>
  pairsOf({ name: functionName(input.slice(0, 10)), fields: argumentsOf(input) }, rollup, to);

function valueOf({ name, type, value, isAmount, token }, rollup) {
  if (isAmount) return inTokens(value, token, rollup);
  if (type === 'address') return addressLink(value, rollup.contracts);
  if (name === 'xtId') return xtLink(value);
  if (type === 'string' || type === 'bool' || isIdentifier(name)) return String(value);
  return typeof value === 'bigint' ? count(value) : bytes(value);
}

/** Lists logs, each under the contract that has emitted it. */
export function logList(logs, rollup) {
  return el('ol', { class: 'logs' }, logs.map((log) => {
    const event = decodeLog(log);
    const raw = () => [...log.topics.slice(0, 4).map((topic, index) => [`topic ${index}`, bytes(topic)]), ['data', bytes(log.data)]];
    return el('li', {},
      el('p', {}, el('strong', {}, event?.name ?? 'Log'), ' from ', addressLink(log.address, rollup.contracts)),
      facts(event ? pairsOf(event, rollup, String(log.address)) : raw()));
  }));
}
