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
export function timeTaken(xt) {
  const events = lastSubmission(xt);
  const end = events.find(({ status }) => status === 'COMMITTED') ?? events.findLast(({ status }) => FAILURES.has(status));
  if (!end || events[0].event !== 'QUEUED') return '';
  const time = duration(Date.parse(end.at) - Date.parse(events[0].at));
  return end.status === 'COMMITTED' ? `committed in ${time}` : `ended after ${time}`;
}

/**
 * Returns an xT's progress: a label, and its steps as 'done', 'now' or 'next'. A failed xT has only the steps that it
 * reached, followed by its final status as 'failed'.
 */
export function progressOf(xt) {
  const failed = FAILURES.has(xt.status);
  return {
    failed,
    steps: failed ? stepsOfFailed(xt) : stepsUpTo(xt.status === 'CANCELLING' ? 'QUEUED' : xt.status),
    label: LABELS[xt.status] ?? xt.status.toLowerCase(),
    requeues: Math.max(0, (xt.attempts ?? 0) - (xt.status === 'QUEUED' ? 0 : 1)),
  };
}

function stepsUpTo(status) {
  const done = status === 'FINALIZED' ? STEPS.length : STEPS.indexOf(status);
  return STEPS.map((name, index) => ({ name, stepState: index < done ? 'done' : index === done ? 'now' : 'next' }));
}

function stepsOfFailed(xt) {
  // An xT that fails the queue's simulation never starts, and a list entry has no timeline to show whether it did.
  const started = lastSubmission(xt).some(({ status }) => status === 'STARTED');
  const reached = STEPS.slice(0, xt.status === 'BROKEN' ? 3 : started ? 2 : 1);
  return [...reached.map((name) => ({ name, stepState: 'done' })), { name: xt.status, stepState: 'failed' }];
}

function lastSubmission({ timeline = [] }) {
  return timeline.slice(Math.max(0, timeline.findLastIndex(({ event }) => event === 'QUEUED')));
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
