// Renders each xT as a row with its summary and progress, which expands to show its history.

import { byId, el, hidden, keyed, set, text } from '../dom.js';
import { explainReason } from '../explorer/errors.js';
import { headlineOf } from '../explorer/headline.js';
import { pathOf } from '../explorer/paths.js';
import { drawSentence } from '../explorer/view/summary.js';
import { progressOf, timeTaken } from '../state/xts.js';
import { clockTime, count, short } from '../text.js';

const STEP_STATES = { done: 'done', now: 'now', next: 'to come', failed: 'failed' };

const MOST_EVENTS = 40;

export function drawXts(xts) {
  byId('xts-empty').hidden = xts.rows.length > 0;
  keyed(byId('xts'), xts.rows, (row) => row.report.xtId, create, (item, row) => fill(item, row, xts));
}

function create({ report: xt }) {
  return el('li', { class: 'xt' },
    el('p', { class: 'xt-story' }),
    el('details', {},
      el('summary', {},
        el('a', { class: 'xt-id mono', href: pathOf('xt', xt.xtId), title: xt.xtId }, short(xt.xtId)),
        el('span', { class: 'xt-own tag' }),
        el('span', { class: 'xt-time' }),
        el('span', { class: 'xt-label' })),
      el('div', { class: 'history' },
        el('p', { class: 'mono full-id' }, xt.xtId), el('ol', { class: 'events' }))),
    el('ol', { class: 'steps', 'aria-label': 'Progress' }),
    el('p', { class: 'xt-reason' }));
}

function fill(item, { report: xt, legs }, { tokens, own }) {
  const progress = progressOf(xt);
  set(item, 'data-status', xt.status.toLowerCase());
  set(item, 'data-failed', progress.failed);
  const find = (name) => item.querySelector(name);
  const story = el('p', { class: 'xt-story' }, drawSentence(headlineOf(xt, legs, tokens), legs));
  if (!story.isEqualNode(find('.xt-story'))) find('.xt-story').replaceWith(story);
  text(find('.xt-own'), own[xt.xtId] ?? '');
  text(find('.xt-time'), timeTaken(xt));
  text(find('.xt-label'), labelOf(xt, progress));
  drawSteps(find('.steps'), progress);
  const reason = explainReason(xt.reason);
  const line = reason && !progress.failed ? `before: ${reason}` : reason;
  text(find('.xt-reason'), line);
  find('.xt-reason').hidden = line === '';
  keyed(find('.events'), (xt.timeline ?? []).slice(-MOST_EVENTS), (each) => each.id, createEvent, () => {});
}

/** Fills a list with the steps of an xT's progress, and returns the list. */
export function drawSteps(list, { steps }) {
  const nameOf = (status) => (status === 'FINALIZED' ? 'Final' : status[0] + status.slice(1).toLowerCase());
  keyed(list, steps, (step) => step.name,
    ({ name }) => el('li', { class: 'step' }, el('span', { class: 'step-name' }, nameOf(name)), hidden('')),
    (item, { stepState }) => {
      set(item, 'data-progress', stepState);
      set(item, 'aria-current', stepState === 'now' ? 'step' : null);
      text(item.lastElementChild, STEP_STATES[stepState]);
    });
  return list;
}

function labelOf(xt, progress) {
  const words = [progress.label];
  if (progress.requeues > 0) words.push(`try ${progress.requeues + 1}`);
  if (xt.superblock !== undefined) words.push(`superblock #${count(xt.superblock)}`);
  else if (xt.slot !== undefined) words.push(`slot ${count(xt.slot)}`);
  return words.join(' · ');
}

function createEvent(news) {
  const facts = [];
  if (news.slot !== undefined) facts.push(`slot ${count(news.slot)}`);
  if (news.superblock !== undefined) facts.push(`superblock #${count(news.superblock)}`);
  if (news.l1Transaction) facts.push(`L1 ${short(news.l1Transaction)}`);
  const reason = explainReason(news.reason);
  if (reason) facts.push(reason);
  return el('li', {}, el('time', { datetime: news.at, class: 'mono quiet' }, clockTime(news.at)), ' ',
    el('strong', {}, news.event.toLowerCase()), facts.length > 0 ? ` ${facts.join(', ')}` : '');
}
