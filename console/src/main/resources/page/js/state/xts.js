// The last xTs and how far each has come.

import { duration } from '../text.js';

export const STEPS = ['QUEUED', 'STARTED', 'COMMITTED', 'INCLUDED', 'SETTLED', 'PUBLISHED', 'FINALIZED'];
const FAILURES = new Set(['ABORTED', 'EXPIRED', 'CANCELLED', 'REPLACED', 'BROKEN']);

/** `rows` and `tokens` are the console's last response. `own` labels the xTs sent from this page. */
export const noXts = { rows: [], tokens: [], own: {} };

export function xts(state, action) {
  switch (action.type) {
    case 'xts/rows':
      return { ...state, rows: action.xts, tokens: action.tokens };
    case 'xt/own':
      return { ...state, own: { ...state.own, [action.xtId]: action.label } };
    default:
      return state;
  }
}

/** Formats the time from an xT's last submission to its commit or failure; empty until then. */
export function timeTaken({ timeline = [] }) {
  const events = timeline.slice(timeline.findLastIndex(({ event }) => event === 'QUEUED'));
  const end = events.find(({ status }) => status === 'COMMITTED') ?? events.findLast(({ status }) => FAILURES.has(status));
  if (!end || events[0].event !== 'QUEUED') return '';
  const time = duration(Date.parse(end.at) - Date.parse(events[0].at));
  return end.status === 'COMMITTED' ? `committed in ${time}` : `ended after ${time}`;
}

/** Returns an xT's progress: 'done', 'now', 'next' or 'failed' for each step, and an overall label. */
export function progressOf(xt) {
  const failed = FAILURES.has(xt.status);
  const reached = failed ? lastStep(xt) : STEPS.indexOf(xt.status === 'CANCELLING' ? 'QUEUED' : xt.status);
  return {
    failed,
    steps: STEPS.map((name, index) => ({ name, stepState: stepStateOf(index, reached, failed, xt.status) })),
    label: LABELS[xt.status] ?? xt.status.toLowerCase(),
    requeues: Math.max(0, (xt.attempts ?? 0) - (xt.status === 'QUEUED' ? 0 : 1)),
  };
}

function stepStateOf(index, reached, failed, status) {
  if (index < reached) return 'done';
  if (index > reached) return failed && index === reached + 1 ? 'failed' : 'next';
  return failed || status === 'FINALIZED' ? 'done' : 'now';
}

function lastStep(xt) {
  const indexes = (xt.timeline ?? []).map((each) => STEPS.indexOf(each.status));
  if (xt.status === 'BROKEN') return STEPS.indexOf('COMMITTED');
  // List entries have no timeline. An aborted xT failed at the vote, or in the queue's simulation.
  return Math.max(xt.status === 'ABORTED' ? 1 : 0, ...indexes);
}

const LABELS = {
  QUEUED: 'queued',
  CANCELLING: 'being cancelled',
  STARTED: 'being voted on',
  COMMITTED: 'committed',
  INCLUDED: 'in a block of each rollup',
  SETTLED: 'in a superblock',
  PUBLISHED: 'on L1',
  FINALIZED: 'final on L1',
  BROKEN: 'broken: a rollup could not restore it',
  ABORTED: 'aborted',
  EXPIRED: 'expired',
  CANCELLED: 'cancelled',
  REPLACED: 'replaced by an xT with a higher tip',
};
