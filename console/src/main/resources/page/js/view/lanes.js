// Renders each rollup's row on the current slot's timeline, and the previous slots.

import { byId, el, hidden, keyed, set, text } from '../dom.js';
import { statusOf } from '../state/services.js';
import { positionIn } from '../state/slots.js';
import { clockTime, count, plural, sequencerState, short, wholeSeconds } from '../text.js';

const MARKS = {
  start: 'xT starts',
  'vote-commit': 'votes for',
  'vote-abort': 'votes against',
  withdrawn: 'withdraws its vote',
  commit: 'xT commits',
  abort: 'xT aborts',
  block: 'block',
  'block-xt': 'block with xT',
  rejected: 'block rejected',
};

const UNSEEN = { lost: 'sequencer unreachable', unknown: 'unknown' };

export function drawLanes(state) {
  const { slots, lanes } = state;
  const slot = slots.latest === null ? null : slots.byNumber[slots.latest];
  const all = Object.values(lanes).sort((a, b) => a.chain - b.chain);
  keyed(byId('lanes'), all, (lane) => lane.chain, create, (row, lane) => fill(row, lane, slot, state));
}

function create() {
  return el('li', { class: 'row lane' },
    el('div', { class: 'lane-name' },
      el('span', { class: 'chain-id' }), el('span', { class: 'lane-state quiet' })),
    el('div', { class: 'track' },
      el('span', { class: 'playhead', 'aria-hidden': 'true' }),
      el('ol', { class: 'marks' })));
}

function fill(row, lane, slot, state) {
  const status = statusOf(state, `sequencer-${lane.chain}`);
  set(row, 'data-lost', ['lost', 'held', 'unknown'].includes(status));
  const [name, statusText] = row.firstElementChild.children;
  text(name, lane.chain);
  text(statusText, UNSEEN[status] ?? statusTextOf(lane, slot, Date.now() + state.slots.offset, status === 'held'));
  const marks = slot ? lane.marks.filter((mark) => Date.parse(mark.at) >= Date.parse(slot.startedAt)) : [];
  keyed(row.querySelector('.marks'), marks, (mark) => mark.key, createMark, (mark, each) => position(mark, each, slot));
}

/** @param now the network's time, in milliseconds */
export function statusTextOf({ chain, report }, slot, now, isHeldUp) {
  if (!report) return 'no response yet';
  const words = [isHeldUp ? 'held up' : sequencerState(report.state)];
  if (report.head) words.push(`block #${count(report.head.number)}`);
  if (report.headAt) words.push(`${wholeSeconds(now - Date.parse(report.headAt))} old`);
  words.push(`every ${report.blockTime} s`);
  if (report.outstandingXts?.length > 0) words.push(`${plural(report.outstandingXts.length, 'xT')} outstanding`);
  if (report.blocksWithheld > 0) words.push(`${plural(report.blocksWithheld, 'block')} withheld`);
  if (slot && slot.rollups.length > 0 && !slot.rollups.includes(chain)) words.push('not in this slot');
  else if (report.outOfSync) words.push(report.outOfSync);
  // Truncate the status, so that a third-party sequencer cannot flood the page.
  return words.join(', ').slice(0, 400);
}

function createMark(mark) {
  const words = [MARKS[mark.kind], mark.xt ? short(mark.xt) : null, `at ${clockTime(mark.at)}`].filter(Boolean).join(' ');
  return el('li', { class: `m m-${mark.kind}`, title: words }, hidden(words));
}

function position(element, mark, slot) {
  element.style.setProperty('--at', positionIn(slot, mark.at).toFixed(4));
}

export function drawPast(slots) {
  const past = Object.values(slots.byNumber)
    .filter((slot) => slot.slot !== slots.latest)
    .sort((a, b) => b.slot - a.slot)
    .slice(0, 10);
  keyed(byId('past'), past, (slot) => slot.slot, () => el('li', { class: 'past-slot' }), fillPast);
}

function fillPast(item, slot) {
  const { superblock, leftOut } = slot.closing ?? {};
  const words = [superblock ? `superblock #${count(superblock.number)}` : slot.closing ? 'nothing to settle' : 'settles'];
  // Show the xT count only if it is non-zero, so that slots with xTs stand out.
  if (superblock?.xts.length) words.push(plural(superblock.xts.length, 'xT'));
  if (leftOut?.length) words.push(`without ${leftOut.join(', ')}`);
  set(item, 'data-outcome', leftOut?.length ? 'left-out' : superblock ? 'built' : 'none');
  const line = words.join(', ');
  if (item.dataset.line === line) return;
  item.dataset.line = line;
  item.replaceChildren(el('span', { class: 'past-number' }, count(slot.slot)), el('span', { class: 'past-words' }, line));
}
