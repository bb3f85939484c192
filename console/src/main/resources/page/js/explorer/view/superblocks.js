// Shows the superblocks, and what each of them settles.

import { fetchJson } from '../../http.js';
import { WORDS } from '../../state/superblocks.js';
import { count } from '../../text.js';
import { pathOf, queryOf } from '../paths.js';
import {
  badge, facts, hashLink, link, mono, PAGE_SIZE, paged, pager, panel, show, table, time, title, xtList,
} from './parts.js';

const TONES = { QUEUED: 'wait', SENT: 'wait', INCLUDED: 'good', FINALIZED: 'good' };

const statusBadge = ({ status }) => badge(WORDS[status][0].toUpperCase() + WORDS[status].slice(1), TONES[status] ?? 'bad');

export async function superblocks({ query }) {
  const page = await fetchJson(`/api/v1/superblocks${queryOf({ limit: PAGE_SIZE, cursor: query.get('cursor') })}`);
  // Link by hash, because superblock numbers are reused after a rollback.
  const rows = page.items.map((each) => [
    link(pathOf('superblock', each.hash), `#${count(each.number)}`),
    statusBadge(each), count(each.blocks), count(each.includedXts), time(each.closedAt),
  ]);
  show(
    title('Superblocks'),
    panel('list', null, table(['Superblock', 'Status', 'Rollups', 'xTs', 'Closed'], rows, 'There is no superblock yet.'), pager(query, page.next)));
}

export async function superblock({ query }, name) {
  const found = await fetchJson(`/api/v1/superblocks/${name}`);
  const rowOf = ({ chainId, number, hash }) => {
    const path = pathOf('block', chainId, hash);
    return [link(pathOf('blocks', chainId), `Rollup ${chainId}`), link(path, `Block ${count(number)}`), hashLink(path, hash)];
  };
  show(
    title(`Superblock #${count(found.number)}`, found.hash, statusBadge(found)),
    panel('overview', null, facts([
      ['Refused because', found.refusal],
      ['Fault', found.fault],
      ['Slot', count(found.slot)],
      ['Closed', time(found.closedAt)],
      ['Published', found.includedAt && time(found.includedAt)],
      ['Final', found.finalizedAt && time(found.finalizedAt)],
      ['L1 block', found.l1?.blockNumber !== undefined && count(found.l1.blockNumber)],
      ['L1 transaction', found.l1 && mono(found.l1.transaction)],
      ['Parent', found.number > 1 && link(pathOf('superblock', found.parentHash), mono(found.parentHash))],
    ])),
    panel('superblock-blocks', 'The last block that it settles on each rollup',
      paged(query, 'blocks', found.blocks, (shown) => table(['Rollup', 'Block', 'Hash'], shown.map(rowOf), 'It settles no block.'))),
    found.includedXts.length > 0 ? panel('superblock-xts', 'Cross-rollup transactions', xtList(query, found.includedXts)) : null);
}
