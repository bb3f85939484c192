// Shows what a search has found, or goes straight to its only hit.

import { byId, el } from '../../dom.js';
import { chainsOf, find, MOST_ROLLUPS } from '../find.js';
import { pathOf, termOf } from '../paths.js';
import { hint, link, mono, notice, pager, panel, show, title } from './parts.js';

export async function search({ network, query }) {
  const typed = query.get('q') ?? '';
  byId('search-text').value = typed;
  const term = termOf(typed);
  if (!term) {
    return show(title('Search'), notice('Enter an address, a full hash, or the number of a block, a slot or a superblock. '
      + 'A hash may be that of an xT, its binding, an on-chain order, a transaction, a block, a superblock '
      + 'or its L1 transaction.'));
  }
  if (term.kind === 'address') return location.replace(pathOf('address', term.value));
  const { hits, failures, next } = await find(term, network, query.get('cursor'));
  if (hits.length === 1 && failures.length === 0 && !query.has('cursor')) return location.replace(hits[0].path);
  const skippedRollups = hits.length === 0 && term.kind === 'hash' && chainsOf(network).length > MOST_ROLLUPS;
  show(
    title('Search', term.value),
    panel('hits', null,
      hits.length === 0 && failures.length === 0
        ? el('p', { class: 'empty' }, 'Nothing was found. The network deletes old records after a while.')
        : null,
      el('ul', { class: 'hashes' }, hits.map((hit) => el('li', {},
        link(hit.path, hit.title), hit.hash ? el('p', { class: 'quiet' }, mono(hit.hash)) : null))),
      skippedRollups ? hint(`Only the first ${MOST_ROLLUPS} rollups were asked for transactions outside xTs.`) : null,
      failures.map((failure) => hint(`This search is not complete. ${failure}`)),
      pager(query, next)));
}
