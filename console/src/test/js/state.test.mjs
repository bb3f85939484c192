// What the page makes of the services' responses and events.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nothing, reduce } from '../../main/resources/page/js/state/store.js';
import { clockOf, positionIn } from '../../main/resources/page/js/state/slots.js';
import { progressOf, timeTaken } from '../../main/resources/page/js/state/xts.js';
import { brokenXts, troubles } from '../../main/resources/page/js/state/progress.js';
import { newestFirst } from '../../main/resources/page/js/state/superblocks.js';
import { announcement, servicesOf, statusOf, summary } from '../../main/resources/page/js/state/services.js';

const XT = `0x${'ab'.repeat(32)}`;
const BEGIN = Date.parse('2026-01-01T00:00:00Z');
const at = (seconds) => new Date(BEGIN + seconds * 1000).toISOString();

// In the log a slot lasts from the seal of the one before to its own.
const slot = (number, facts = {}) => ({
  slot: number, state: 'FREE', rollups: [77777, 88888], startedAt: at(12 * number - 4), sealsAt: at(12 * number + 8), instances: [], ...facts,
});
const news = (facts) => ({ slot: 1, state: 'FREE', at: at(13), xts: [], chains: [], detail: '', ...facts });
const play = (...actions) => actions.reduce(reduce, nothing);
const slotEvent = (kind, facts) => ({ type: 'slot/event', kind, news: news(facts) });
const current = (report) => ({ type: 'slot/current',
  report: { now: at(13), leader: 'one', term: 3, slot: report },
  requestedAt: BEGIN + 13_900, respondedAt: BEGIN + 14_100 });
const configured = {
  type: 'configured', at: 0, chains: [77777, 88888],
  services: [{ id: 'slots', label: 'slot-service', kind: 'slots' }, { id: 'xts', label: 'xt-queue-service', kind: 'xts' }],
};

test('the clock runs by the network, not by the reader', () => {
  const state = play(current(slot(1)));
  assert.equal(state.slots.offset, -1000);
  const clock = clockOf(state.slots, BEGIN + 11_000);
  assert.equal(clock.fraction, 0.25);
  assert.equal(clock.untilSeal, 9000);
  assert.equal(clock.overdue, false);
  assert.equal(clockOf(state.slots, BEGIN + 24_000).overdue, true);
  assert.equal(clockOf(nothing.slots, BEGIN), null);
});

test('a slot that starts gets its seal from the one before until its report comes', () => {
  const state = play(current(slot(1)), slotEvent('StartSlot', { slot: 3, at: at(32) }));
  assert.equal(state.slots.latest, 3);
  const opened = state.slots.byNumber[3];
  assert.deepEqual([opened.startedAt, opened.sealsAt], [at(32), at(44)]);
  assert.equal(positionIn(opened, at(38)), 0.5);
});

test('an xT locks the slot and frees it, and told twice it is still one', () => {
  const start = slotEvent('StartSc', { state: 'LOCKED', xts: [XT], chains: [77777, 88888] });
  const decided = slotEvent('Decided', { xts: [XT], decision: 'COMMITTED', detail: 'committed' });
  const locked = play(configured, current(slot(1)), start, start);
  assert.equal(clockOf(locked.slots, BEGIN).phase, 'LOCKED');
  assert.equal(locked.slots.byNumber[1].instances.length, 1);
  const free = [decided, decided].reduce(reduce, locked);
  assert.equal(clockOf(free.slots, BEGIN).phase, 'FREE');
  assert.equal(free.slots.byNumber[1].instances[0].decision, 'COMMITTED');
  assert.deepEqual(free.lanes[88888].marks.map((mark) => mark.kind), ['start', 'commit']);
});

test('an xT that runs again in its slot is another instance', () => {
  const start = (second) => slotEvent('StartSc', { xts: [XT], chains: [77777], at: at(second) });
  const decided = (second, decision) => slotEvent('Decided', { xts: [XT], decision, at: at(second) });
  const state = play(current(slot(1)), start(9), decided(10, 'ABORTED'), start(11), decided(12, 'COMMITTED'));
  assert.deepEqual(state.slots.byNumber[1].instances.map((each) => each.decision), ['ABORTED', 'COMMITTED']);
  assert.deepEqual(state.lanes[77777].marks.map((mark) => mark.kind), ['start', 'abort', 'start', 'commit']);
});

const sequencerEvent = (kind, facts) => ({ type: 'sequencer/event', chain: 77777, kind, news: { at: at(13), xts: [], detail: '', ...facts } });

test('votes and blocks are marks of their lane', () => {
  const state = play(configured,
    sequencerEvent('vote', { xts: [XT], detail: 'votes execution_failed' }), sequencerEvent('vote', { xts: [XT], detail: 'votes execution_failed' }),
    sequencerEvent('vote', { xts: [XT], detail: 'votes commit', at: at(14) }), sequencerEvent('withdrawal'),
    sequencerEvent('block'), sequencerEvent('block', { xts: [XT], at: at(14) }), sequencerEvent('alarm', { detail: 'odd' }),
    { type: 'block/event', news: { kind: 'REJECTED', at: at(21), chainId: 77777, slot: 1, number: 5, hash: XT, reason: 'wrong_parent' } });
  assert.deepEqual(state.lanes[77777].marks.map((mark) => mark.kind),
    ['vote-abort', 'vote-commit', 'withdrawn', 'block', 'block-xt', 'rejected']);
  assert.deepEqual(state.lanes[88888].marks, []);
  assert.equal(state.log[0].text, 'block 77777 #5 rejected: wrong_parent');
});

test('a lane shows what its sequencer said last', () => {
  const report = { state: 'BUILDING_FREE', head: { number: 7 }, blocksWithheld: 0, outstandingXts: [], alarms: [] };
  const state = play(configured, { type: 'sequencer/report', chain: 77777, report });
  assert.equal(state.lanes[77777].report, report);
  assert.equal(state.lanes[88888].report, null);
});

test('marks and slots are forgotten in time', () => {
  let state = play(configured, current(slot(1)));
  for (let number = 1; number <= 200; number++) {
    const facts = { slot: number, at: at(12 * number - 4) };
    state = reduce(state, slotEvent('StartSlot', facts));
    state = reduce(state, slotEvent('StartSc', { ...facts, xts: [`0x${number}`], chains: [77777] }));
  }
  assert.equal(Object.keys(state.slots.byNumber).length, 24);
  assert.equal(state.lanes[77777].marks.length, 160);
  assert.equal(state.log.length, 60);
});

/** Makes the report of an xT that has taken one of these steps each second. */
const after = (...steps) => ({ status: steps.at(-1), timeline: steps.map((status, id) => ({ id, at: at(id), event: status, status })) });
const stepStates = (report) => progressOf(report).steps.map((step) => step.stepState).join(' ');

test('an xT walks from queued to final, or shows where it stopped', () => {
  assert.equal(stepStates(after('QUEUED', 'STARTED', 'COMMITTED')), 'done done now next next next next');
  assert.equal(stepStates(after('PUBLISHED', 'FINALIZED')), 'done done done done done done done');
  assert.equal(stepStates(after('FINALIZED', 'INCLUDED')), 'done done done now next next next');
  assert.equal(stepStates(after('QUEUED', 'STARTED', 'EXPIRED')), 'done done failed');
  assert.equal(stepStates(after('SETTLED', 'BROKEN')), 'done done done failed');
  assert.deepEqual([1, 2].map((attempts) => progressOf({ status: 'STARTED', attempts }).requeues), [0, 1]);
});

test('a failed xT shows no step that it never reached', () => {
  const names = (report) => progressOf(report).steps.map((step) => step.name).join(' ');
  assert.equal(names(after('QUEUED', 'STARTED', 'ABORTED')), 'QUEUED STARTED ABORTED');
  assert.equal(names(after('QUEUED', 'ABORTED')), 'QUEUED ABORTED');
  assert.equal(names(after('QUEUED', 'STARTED', 'ABORTED', 'QUEUED', 'CANCELLED')), 'QUEUED CANCELLED');
  assert.equal(names({ status: 'ABORTED' }), 'QUEUED ABORTED');
});

test('an xT’s time runs from its last submission to its first commit, or to its end', () => {
  assert.equal(timeTaken(after('QUEUED', 'STARTED', 'COMMITTED', 'INCLUDED', 'COMMITTED')), 'committed in 2.00 s');
  assert.equal(timeTaken(after('QUEUED', 'ABORTED', 'QUEUED', 'STARTED', 'COMMITTED')), 'committed in 2.00 s');
  assert.equal(timeTaken(after('QUEUED', 'ABORTED')), 'ended after 1.00 s');
  for (const report of [after('QUEUED', 'ABORTED', 'QUEUED'), after('COMMITTED'), {}]) assert.equal(timeTaken(report), '');
});

test('a rewind and a broken xT are told', () => {
  const dropped = (number) => ({ type: 'block/event', news: { kind: 'DROPPED', at: at(21), chainId: 77777, number, hash: XT } });
  const state = play(dropped(5), dropped(6), { type: 'xt/event', news: { ...after('BROKEN').timeline[0], xtId: XT } });
  assert.equal(state.log.length, 2);
  assert.match(state.log.map((line) => line.text).join(), /drops its blocks from #5 on/);
});

test('the relayer is a service if the network has one, and a rollup that has left is forgotten', () => {
  const ids = (relayer) => servicesOf({ services: [{ name: 'slot-service', kind: 'SLOTS' }], relayer }).map(({ id }) => id);
  assert.deepEqual([ids(true), ids(false)], [['slot-service', 'relayer-service'], ['slot-service']]);
  const state = play(configured, { type: 'progress', id: 'sequencer-88888' }, { ...configured, chains: [77777] });
  assert.deepEqual([Object.keys(state.lanes), troubles(state.progress)], [['77777'], []]);
});

test('superblocks follow L1, also backwards', () => {
  const event = (kind, facts = {}) => ({ type: 'superblock/event', kind, news: { number: 7, slot: 9, at: at(1), ...facts } });
  let state = play(event('superblock-queued'), event('superblock-sent', { l1Transaction: XT }), event('superblock-included'));
  assert.equal(newestFirst(state.superblocks)[0].status, 'INCLUDED');
  state = reduce(state, event('superblock-reorged'));
  assert.equal(newestFirst(state.superblocks)[0].status, 'SENT');
  state = reduce(state, event('superblock-rolled-back'));
  assert.equal(newestFirst(state.superblocks)[0].status, 'ROLLED_BACK');
  // The number comes again in a later slot.
  state = reduce(state, event('superblock-queued', { slot: 11 }));
  assert.deepEqual(newestFirst(state.superblocks).map((each) => [each.number, each.slot]), [[7, 11], [7, 9]]);
  assert.equal(reduce(state, event('rollback-seen', { number: undefined, slot: undefined })).superblocks, state.superblocks);
});

test('a service that goes and comes back is said so', () => {
  const heard = (id, status, again) => ({ type: 'service/state', id, label: id, status, at: BEGIN, again });
  const live = play(configured, heard('slots', 'live'), heard('xts', 'live'));
  assert.deepEqual(summary(live.services), { tone: 'good', text: 'all 2 services live' });
  const lost = reduce(live, heard('xts', 'lost'));
  assert.deepEqual(summary(lost.services), { tone: 'bad', text: 'xt-queue-service unreachable' });
  assert.equal(announcement(live.services, lost.services), 'xt-queue-service is unreachable');
  assert.equal(reduce(lost, heard('xts', 'lost')).services, lost.services);
  const back = reduce(lost, heard('xts', 'live', true));
  assert.equal(announcement(lost.services, back.services), 'xt-queue-service is back');
  assert.equal(announcement(back.services, back.services), null);
  assert.equal(summary(play(configured).services).tone, 'wait');
});

test('a service whose health check fails is held up, and nothing is known without a connection', () => {
  const health = { components: { node: { status: 'DOWN', details: { reason: 'its node does not respond' } } } };
  const live = play(configured, { type: 'service/state', id: 'slots', label: 'slots', status: 'live', at: BEGIN });
  const frozen = reduce(live, { type: 'progress', id: 'slots', health });
  const offline = reduce(frozen, { type: 'connection', isLost: true });
  const online = reduce(offline, { type: 'connection', isLost: false });
  assert.deepEqual([live, frozen, offline, online].map((state) => statusOf(state, 'slots')), ['live', 'held', 'unknown', 'held']);
});

test('what happens is told in words, newest first', () => {
  const state = play(configured,
    slotEvent('StartSc', { xts: [XT], chains: [77777, 88888], at: at(14) }),
    slotEvent('Decided', { xts: [XT], decision: 'ABORTED', detail: 'aborted: timed out', at: at(17) }),
    sequencerEvent('vote', { xts: [XT], detail: 'votes commit', at: at(15) }));
  assert.deepEqual(state.log.map((line) => line.text), [
    'xT 0xababab…abab aborted: timed out', '77777 votes for xT 0xababab…abab', 'xT 0xababab…abab starts on 77777, 88888',
  ]);
  assert.equal(state.log[0].tone, 'bad');
});

test('live services are not good while a health check fails or is unresponsive', () => {
  const live = configured.services.map(({ id, label }) => ({ type: 'service/state', id, label, status: 'live', at: 0 }));
  const response = (id, components) => ({ type: 'progress', id, health: components && { components } });
  const tone = (state) => summary(state.services, troubles(state.progress)).tone;

  const suspended = play(configured, ...live,
    response('xt-queue-service', { brokenXts: { status: 'UP', details: { count: 2 } } }),
    response('slots', { pairs: { status: 'DOWN', details: { reason: '1 and 2' } } }));
  assert.deepEqual([tone(suspended), troubles(suspended.progress)], ['bad', ['slots: 1 and 2']]);
  const resumed = reduce(suspended, response('slots', { pairs: { status: 'UP' } }));
  assert.deepEqual([tone(resumed), brokenXts(resumed.progress)], ['good', 2]);
  assert.equal(tone(reduce(resumed, response('slots'))), 'bad');
});
