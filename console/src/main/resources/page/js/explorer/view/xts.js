// Lists all xTs, or those of an address.

import { fetchJson } from '../../http.js';
import { el } from '../../dom.js';
import { queryOf } from '../paths.js';
import {
  addressLink, badge, hint, linkWith, ownExplorer, PAGE_SIZE, pager, panel, show, spaced, table, time, title, xtLink,
} from './parts.js';

const COMMITTED = ['COMMITTED', 'INCLUDED', 'SETTLED', 'PUBLISHED', 'FINALIZED', 'BROKEN'];
const UNDECIDED = ['QUEUED', 'STARTED', 'CANCELLING'];
const FILTERS = [null, 'QUEUED', 'FINALIZED', 'ABORTED', 'EXPIRED'];

export const wasCommitted = (status) => COMMITTED.includes(status);

const nameOf = (status) => (status === 'FINALIZED' ? 'Final' : status[0] + status.slice(1).toLowerCase());

export function statusBadge(status) {
  if (UNDECIDED.includes(status)) return badge(nameOf(status), 'wait');
  return badge(nameOf(status), wasCommitted(status) && status !== 'BROKEN' ? 'good' : 'bad');
}

export async function xts({ query }) {
  const [chain, slot] = [query.get('chain'), query.get('slot')];
  const page = await pageOf(query, { chain, slot });
  const of = (name, number) => (/^\d+$/.test(number) ? ` ${name} ${number}` : '');
  const heading = `Cross-rollup transactions${of('of rollup', chain)}${of('in slot', slot)}`;
  show(title(heading), panel('list', null, list(query, page, senders, 'From')));
}

export async function address({ network, query }, account) {
  const page = await pageOf(query, { address: account });
  const elsewhere = Object.keys(network.explorers).map((chain) => ownExplorer(network, chain, 'address', account));
  const role = (xt) => {
    if (xt.users?.includes(account)) return 'User of a relayer';
    return xt.signers.includes(account) ? 'Signer' : ['Called in an xT of ', senders(xt)];
  };
  show(
    title('Address', account, spaced(elsewhere)),
    panel('list', 'Cross-rollup transactions', list(query, page, role, 'Role'),
      hint('This list shows the xTs that the address has signed, and the committed ones that call it or hold its orders. ',
        'An order that was refused or has failed moved no tokens, and is not listed.')));
}

const pageOf = (query, filter) =>
  fetchJson('/api/v1/xts'
    + queryOf({ ...filter, limit: PAGE_SIZE, status: query.get('status'), cursor: query.get('cursor') }));

/** Links to an xT's users if it has any, because the signer of an order's xT is only the relayer. */
function senders(xt) {
  const [first, ...others] = xt.users ?? xt.signers;
  return spaced(addressLink(first), others.length > 0 ? `and ${others.length} more` : null);
}

function list(query, page, who, whoName) {
  const filters = FILTERS.map((status) => linkWith(query, { status, cursor: null }, status ? nameOf(status) : 'All',
    { 'aria-current': status === query.get('status') ? 'true' : null }));
  const rows = page.items.map((xt) => [xtLink(xt.xtId), statusBadge(xt.status), xt.chains.join(', '), who(xt), time(xt.queuedAt)]);
  return [
    el('nav', { class: 'filters', 'aria-label': 'Status' }, filters),
    table(['xT', 'Status', 'Rollups', whoName, 'Submitted'], rows,
      page.next ? 'No xT matches on this page. An older one may match.' : 'There is no such xT.'),
    pager(query, page.next),
  ];
}
