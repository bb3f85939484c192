// Shows one xT, and polls it until its status can no longer change.

import { fetchJson } from '../../http.js';
import { el } from '../../dom.js';
import { progressOf } from '../../state/xts.js';
import { clockTime, count, plural, reasonText, short } from '../../text.js';
import { drawSteps } from '../../view/xts.js';
import { explainReason, explainRevert, isBareRevert, servedCalls } from '../errors.js';
import { messagesOf } from '../messages.js';
import { pathOf } from '../paths.js';
import { sponsoredTxOf, onlyCarries } from '../summary.js';
import { inEther } from './amounts.js';
import { arrows } from './arrows.js';
import {
  addressLink, badge, blockLink, bytes, details, facts, functionWords, hashLink, hint, logList, mono, notice, ownExplorer,
  pairsOf, panel, rollupOf, show, spaced, superblockLink, time, title, xtLink,
} from './parts.js';
import { fullSummary, shortSummary, withoutResults } from './summary.js';
import { failedCallWords, fetchTrace, tracePanel } from './trace.js';
import { statusBadge, wasCommitted } from './xts.js';

const MOST_EVENTS = 100;

const EVENT_WORDS = {
  QUEUED: 'Entered the queue',
  REQUEUED: 'Returned to the queue',
  DEFERRED: 'Deferred',
  STARTED: 'Voting started',
  COMMITTED: 'Committed',
  CORRECTED: 'Results corrected',
  INCLUDED: 'In a block of each rollup',
  SETTLED: 'In a superblock',
  PUBLISHED: 'Published on L1',
  FINALIZED: 'Final on L1',
  REORGED: 'L1 dropped its block',
  ROLLED_BACK: 'Settlement rolled back',
  REWOUND: 'A rollup dropped its block',
  CANCELLING: 'Cancellation requested',
};

export async function xt({ network }, id) {
  let sections = [];
  let report = null;
  let summary = null;
  let trace;
  const load = async () => {
    const next = await fetchJson(`/api/v1/xts/${id}`);
    if (JSON.stringify(next) !== JSON.stringify(report)) {
      const legs = await fetchJson(`/api/v1/xts/${id}/calls`);
      const words = withoutResults(next);
      // Render early: the summary queries the rollups, and a slow rollup must not delay the whole page.
      if (!words) show(draw(network, next, legs, summary ?? shortSummary('This xT has committed.'), trace));
      summary = words ? null : await fullSummary(next, legs);
      const drawn = () => draw(network, next, legs, summary ?? shortSummary(words), trace);
      // A trace is expensive, so fetch it once: when the xT has aborted, or is in its blocks.
      const isInBlocks = wasCommitted(next.status) && next.status !== 'COMMITTED';
      if (isInBlocks ? trace === undefined || trace?.simulated : next.status === 'ABORTED' && trace === undefined) {
        show(drawn());
        trace = await fetchTrace(id);
      }
      sections = drawn();
      report = next;
    }
    show(sections);
  };
  await load();
  for (let pause; (pause = pauseOf(report)) !== null; ) {
    await new Promise((resume) => setTimeout(resume, pause));
    if (document.hidden) continue;
    await load().catch((failure) => show(notice(`This page may be out of date: ${failure.message}`, 'bad'), sections));
  }
}

/** Returns the milliseconds until the xT's next poll, or null if its status can no longer change. */
export function pauseOf(report) {
  if (report.final) return null;
  return ['QUEUED', 'STARTED', 'COMMITTED'].includes(report.status) ? 1000 : 3000;
}

function draw(network, report, legs, summary, trace) {
  const progress = progressOf(report);
  return [
    title('Cross-rollup transaction', report.xtId, statusBadge(report.status)),
    summary,
    progress.failed ? failure(report, legs, trace) : null,
    overview(report, legs, progress),
    wasCommitted(report.status) ? [traffic(report, legs), results(network, report, legs)] : null,
    wasCommitted(report.status) || trace?.calls ? null : secret(report),
    trace ? tracePanel(trace, report.status === 'ABORTED' ? report.reason : undefined) : null,
    timeline(report.timeline),
  ].flat();
}

function overview(report, legs, progress) {
  const sponsoredTx = sponsoredTxOf(report, legs.flatMap(({ calls }) => calls));
  const role = report.users ? 'Relayed by' : 'Signed by';
  const others = report.bundles.find((each) => each.slot === report.slot && each.sequence === report.sequence)?.ranWith;
  return panel('overview', null,
    drawSteps(el('ol', { class: 'steps', 'aria-label': 'Progress' }), progress),
    facts([
      ['Status', report.heldBack ? 'queued, and held back by a nonce or a balance' : progress.label],
      ['Rollups', report.chains.join(', ')],
      ['Order of', !sponsoredTx && report.users && spaced(report.users.map((user) => addressLink(user)))],
      ['Transaction of', sponsoredTx && addressLink(sponsoredTx.from)],
      [sponsoredTx ? 'Sponsored by' : role, spaced(report.signers.map((signer) => addressLink(signer)))],
      ['Submitted', time(report.queuedAt)],
      ['Deadline', !wasCommitted(report.status) && time(report.deadline)],
      ['Superblock', report.superblock !== undefined && superblockLink(report.superblock)],
      ['L1 transaction', report.l1Transaction && mono(report.l1Transaction)],
      ['Binding hash', mono(report.bindingHash)],
      ['Bundled with', others && details('bundle', plural(others.length, 'other xT'), spaced(others.map(xtLink)))],
    ]));
}

function failure(report, legs, trace) {
  const reason = ['ABORTED', 'BROKEN'].includes(report.status) ? report.reason : undefined;
  const revert = reason?.revertData ? explainRevert(reason.revertData) : null;
  const leg = reason?.transaction && legs.find((each) => each.chainId === reason.chains[0]);
  const call = leg?.calls.find((each) => each.index === reason.transaction.index);
  const words = {
    EXPIRED: 'It did not commit before its deadline.',
    CANCELLED: 'A signer or an operator cancelled it.',
    REPLACED: 'An xT with a higher tip took one of its nonces.',
  }[report.status];
  const bare = call?.to && isBareRevert(reason) ? bareWords(reason, call, leg) : null;
  // The page's own sentence about a known error says more than the decoded error does.
  const traced = revert?.name && !bare ? null : failedCallWords(trace, reason);
  return panel('failure', null,
    el('p', { class: 'failure-words' }, traced ?? bare ?? revert?.words ?? words ?? reasonText(reason)),
    facts([
      ['Replaced by', report.replacedBy && xtLink(report.replacedBy)],
      [reason?.chains?.length > 1 ? 'Rollups' : 'Rollup', reason?.chains?.join(', ')],
      [traced ? 'Outer call' : 'Failed call',
        call && el('span', { id: 'failed-call' }, callWords(call, leg.contracts))],
      ['Transaction', call && mono(call.hash)],
      ['Error', revert?.name && mono(revert.name)],
      ...pairsOf(revert, leg && rollupOf(leg)),
      ['Revert data', revert && details('revert', 'Show', bytes(reason.revertData), hint(reasonText(reason)))],
    ]),
    missingMessage(reason?.missingMessage, legs));
}

/** Describes a revert without a reason by naming the call that failed. */
function bareWords(reason, call, { chainId, contracts }) {
  const served = onlyCarries(call, contracts) ? servedCalls(reason) : [];
  const calls = (served.length > 0 ? served : [call])
    .flatMap(({ selector, to }) => [' or of ', functionWords(selector), ' on ', addressLink(to, contracts)]);
  return ['The call to ', ...calls.slice(1), ` reverted on rollup ${chainId} without a reason.`];
}

function missingMessage(header, legs) {
  const [source, destination] = [header?.source, header?.destination].map(String);
  const takesPart = (chain) => legs.some((leg) => String(leg.chainId) === chain);
  if (source === destination || !takesPart(source) || !takesPart(destination)) return null;
  return arrows(legs, [{ ...header, source, destination, kind: 'missing' }]);
}

function callWords(call, contracts) {
  const from = addressLink(call.from, contracts);
  if (!call.to) return [from, ' creates a contract'];
  const to = addressLink(call.to, contracts);
  return call.selector ? [from, ' calls ', functionWords(call.selector), ' on ', to] : [from, ' sends to ', to];
}

const secret = (report) => panel('legs', 'Legs', el('p', { class: 'empty' }, report.final
  ? 'The legs are hidden because the xT did not commit, and they may contain signatures that are still valid.'
  : 'The legs are hidden until the xT commits.'));

function traffic(report, legs) {
  if (!report.results) return panel('messages', 'Calls and messages', hint('The results have not arrived yet.'));
  const messages = messagesOf(report.results, legs);
  const isCut = report.results.some((leg) => leg.transactions.some((transaction) => transaction.logsCut));
  return panel('messages', 'Calls and messages',
    messages.length > 0 ? arrows(legs, messages) : el('p', { class: 'empty' }, 'The logs show no message between the legs.'),
    isCut ? hint('Some logs were too large to keep here, so messages may be missing.') : null);
}

function results(network, report, legs) {
  return el('div', { class: 'legs', id: 'legs' }, legs.map((leg) => {
    const onChain = (each) => each.chainId === leg.chainId;
    const block = report.blocks?.find(onChain);
    const receipts = report.results?.find(onChain)?.transactions ?? [];
    const isBroken = report.status === 'BROKEN' && report.reason.chains.includes(leg.chainId);
    const inclusion = block ? ['In block ', blockLink(leg.chainId, block.number)] : 'Not in a block yet';
    return el('section', { class: 'panel leg' },
      el('div', { class: 'panel-head' },
        el('h3', {}, `Leg on rollup ${leg.chainId}`),
          isBroken ? badge('Lost', 'bad') : el('p', { class: 'quiet' }, inclusion)),
      leg.calls.map((call) => legCall(network, leg, call, receipts[call.index], block)));
  }));
}

function legCall(network, leg, call, receipt, block) {
  const hash = block ? hashLink(pathOf('tx', leg.chainId, call.hash), call.hash) : mono(short(call.hash));
  return el('div', { class: 'call' },
    el('p', {}, callWords(call, leg.contracts)),
    facts([
      ['Result', receipt && badge('Success', 'good')],
      ['Transaction', spaced(hash, block && ownExplorer(network, leg.chainId, 'tx', call.hash))],
      ['Value', call.value && call.value !== '0' ? inEther(BigInt(call.value)) : null],
      ['Gas used', receipt && count(receipt.gasUsed)],
    ]),
    receipt?.logs.length > 0
      ? details(`logs-${leg.chainId}-${call.index}`, plural(receipt.logs.length, 'log'), logList(receipt.logs, rollupOf(leg)))
      : null,
    receipt?.logsCut ? hint('Some logs are omitted. The transaction’s page shows all of them once it is in a block.') : null);
}

function timeline(events) {
  const begin = Date.parse(events[0].at);
  const rows = events.slice(-MOST_EVENTS).map((event) => {
    const name = EVENT_WORDS[event.event] ?? event.event[0] + event.event.slice(1).toLowerCase();
    const where = event.event === 'SETTLED' ? superblockLink(event.superblock) : null;
    const slot = event.event === 'STARTED' ? `slot ${count(event.slot)}` : null;
    const after = Math.max(0, Date.parse(event.at) - begin);
    return el('li', {},
      el('time', { datetime: event.at, class: 'mono quiet' }, clockTime(event.at)),
      el('span', {}, el('strong', {}, name), ' ', el('span', { class: 'quiet' }, where, slot, explainReason(event.reason))),
      el('span', { class: 'quiet after' }, `+${(after / 1000).toFixed(after < 10_000 ? 2 : 0)} s`));
  });
  return panel('timeline', 'Timeline',
    events.length > MOST_EVENTS ? hint(`These are the last ${MOST_EVENTS} events.`) : null, el('ol', { class: 'timeline' }, rows));
}
