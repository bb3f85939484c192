// Renders the slot's number, state and countdown, and the timeline's playhead.

import { byId, set, text } from '../dom.js';
import { clockOf } from '../state/slots.js';
import { count, plural, seconds, wholeSeconds } from '../text.js';

const WORDS = { FREE: 'Free', LOCKED: 'Locked', SEALING: 'Sealing', SEALED: 'Sealed', CLOSED: 'Closed' };
const MEANINGS = {
  FREE: 'no vote is open',
  LOCKED: 'rollups vote on an xT',
  SEALING: 'new xTs wait for the next slot',
  SEALED: 'the next slot is about to start',
  CLOSED: 'the next slot is about to start',
};

export function drawClock({ slots, isOffline }) {
  if (isOffline) {
    set(byId('slot-state'), 'data-state', 'none');
    text(byId('slot-state-text'), 'Unknown');
    text(byId('countdown'), 'the connection is lost');
    return;
  }
  const clock = clockOf(slots, Date.now() + slots.offset);
  if (!clock) return;
  const { slot, phase } = clock;
  text(byId('slot-number'), count(slot.slot));
  const state = byId('slot-state');
  set(state, 'data-state', phase.toLowerCase());
  text(byId('slot-state-text'), WORDS[phase] ?? phase);
  text(byId('countdown'), countdown(clock));
  text(byId('elapsed'), seconds(clock.elapsed));
  const score = byId('score');
  score.style.setProperty('--now', clock.fraction.toFixed(4));
  set(score, 'data-phase', phase.toLowerCase());
  set(byId('ruler'), 'aria-label',
    `Slot ${slot.slot}, ${WORDS[phase] ?? phase}: ${MEANINGS[phase] ?? ''}; sealed after ${wholeSeconds(clock.length)}`);
  text(byId('slot-xts'), xtsIn(slot));
  text(byId('leader'), slots.term === null ? '–' : `${slots.leader}, term ${slots.term}`);
}

function countdown(clock) {
  if (clock.overdue) return 'overdue: the publisher is late';
  return clock.untilSeal > 0 ? `sealed in ${wholeSeconds(clock.untilSeal)}` : 'sealed now';
}

function xtsIn(slot) {
  const outcomes = slot.instances
    .filter((each) => each.decision !== 'DEFERRED')
    .flatMap((each) => Array(each.xtCount).fill(each.decision));
  if (outcomes.length === 0) return 'none yet';
  const committed = outcomes.filter((each) => each === 'COMMITTED').length;
  return `${plural(outcomes.length, 'xT')}, ${committed} committed`;
}
