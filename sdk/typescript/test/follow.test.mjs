import assert from 'node:assert/strict';
import { test } from 'node:test';
import { A, abi, id, inSequence, problem, seatTaken, start, stream } from './network.mjs';

const xtId = id(1);
const results = (gasUsed) => [{ chainId: A, transactions: [{ gasUsed, logs: [] }] }];
const event = (number, status, more) => ({ id: number, event: status, status, ...more });
const queued = event(1, 'QUEUED');
const committed = event(2, 'COMMITTED', { results: results(1) });
const corrected = event(3, 'COMMITTED', { event: 'CORRECTED', results: results(2) });
const report = (...timeline) => ({ status: timeline.at(-1).status, timeline });
const following = (t, reports, streams) =>
  start(t, { [`xts/${xtId}`]: inSequence(...reports), [`xts/${xtId}/events`]: inSequence(...streams) });

test('waitForXt returns when the xT is included, or at the status that it is given', async (t) => {
  const { client } = await following(t, [report(queued)], [stream([queued, committed, corrected, event(4, 'INCLUDED')])]);
  const early = await client.waitForXt({ xtId, until: 'COMMITTED' });
  assert.deepEqual([early.status, early.results, early.corrected], ['COMMITTED', results(1), false]);
  const late = await client.waitForXt({ xtId });
  assert.deepEqual([late.status, late.results, late.corrected], ['INCLUDED', results(2), true]);
});

test('a stream that stalls is opened again', async (t) => {
  const real = setTimeout;
  t.mock.method(globalThis, 'setTimeout', (then, millis, ...rest) => real(then, millis === 25_000 ? 50 : millis, ...rest));
  const { client } = await following(t, [report(queued), report(queued, committed)], [stream([queued])]);
  assert.equal((await client.waitForXt({ xtId, until: 'COMMITTED', timeout: 20_000 })).status, 'COMMITTED');
});

test('the logs of a result are pending logs for viem', async (t) => {
  const log = { address: `0x${'11'.repeat(20)}`, topics: [], data: '0x' };
  const withLog = event(2, 'COMMITTED', { results: [{ chainId: A, transactions: [{ logs: [log] }] }] });
  const { client } = await following(t, [report(queued, withLog)], []);
  const [leg] = (await client.waitForXt({ xtId, until: 'COMMITTED' })).results;
  assert.deepEqual(leg.transactions[0].logs, [{
    ...log,
    blockHash: null, blockNumber: null, transactionHash: null, transactionIndex: null, logIndex: null, removed: false,
  }]);
});

test('a commit without results waits for the correction that brings them', async (t) => {
  const { client } = await following(t, [report(queued)], [stream([event(2, 'COMMITTED'), corrected])]);
  assert.deepEqual((await client.waitForXt({ xtId, until: 'COMMITTED' })).results, results(2));
});

test('a late caller hears that the xT has broken, and not that it has committed', async (t) => {
  const broken = event(3, 'BROKEN', { reason: { summary: 'Chain 77777 cannot restore it.' } });
  const { client } = await following(t, [report(queued, committed, broken)], [stream([queued, committed, broken])]);
  await assert.rejects(client.waitForXt({ xtId }), { name: 'XtBrokenError', shortMessage: /77777 cannot restore it/ });
});

test('an xT that is being cancelled may still commit, so the wait goes on', async (t) => {
  const ends = [event(3, 'COMMITTED', { results: results(1) }), event(3, 'CANCELLED')];
  const { client } = await following(t, [report(queued, event(2, 'CANCELLING'))], ends.map((end) => stream([end])));
  assert.equal((await client.waitForXt({ xtId, until: 'COMMITTED' })).status, 'COMMITTED');
  await assert.rejects(client.waitForXt({ xtId }), { status: 'CANCELLED' });
});

test('an abort is decoded, and has the id', async (t) => {
  const { client } = await following(t, [report(queued)], [stream([event(2, 'ABORTED', { reason: seatTaken })])]);
  await assert.rejects(client.waitForXt({ xtId, abi }), { xtId, status: 'ABORTED', message: /88888 refused: seat taken/ });
});

test('watchXt reports each change once, through an outage and a broken stream', async (t) => {
  const { client } = await following(
    t,
    [problem(503, 'unavailable'), report(queued), report(queued, committed)],
    [stream([queued, committed], { end: true }), stream([queued, committed, corrected, event(4, 'FINALIZED')])],
  );
  const seen = [];
  await new Promise((done, onError) => {
    const onChange = ({ status, results }) => {
      seen.push([status, results?.[0].transactions[0].gasUsed]);
      if (status === 'FINALIZED') done();
    };
    client.watchXt({ xtId, onChange, onError });
  });
  assert.deepEqual(seen, [['QUEUED', undefined], ['COMMITTED', 1], ['COMMITTED', 2], ['FINALIZED', 2]]);
});

test('an unresponsive network ends the wait at the timeout or at the signal, and an unknown xT at once', async (t) => {
  const { client } = await following(t, [report(queued)], [stream([])]);
  await assert.rejects(client.waitForXt({ xtId, timeout: 50 }), { name: 'WaitTimeoutError' });
  await assert.rejects(client.waitForXt({ xtId, signal: AbortSignal.abort() }), { name: 'AbortError' });
  await assert.rejects(client.waitForXt({ xtId: id(2) }), { status: 404 });
});

const xt = { transactions: [{ chainId: A, rawTransactions: ['0xdead'] }] };
const waited = (...timeline) => ({ xtId, ...report(...timeline) });

test('sendXtSync submits and waits in one request', async (t) => {
  const { client, sentTo } = await start(t, {
    'xts?wait=COMMITTED': () => waited(queued, committed),
    'xts?wait=INCLUDED': inSequence(
      waited(queued, committed, corrected, event(4, 'INCLUDED')),
      waited(queued, event(2, 'ABORTED', { reason: seatTaken })),
    ),
  });
  assert.deepEqual((await client.sendXtSync({ xt, until: 'COMMITTED' })).results, results(1));
  const late = await client.sendXtSync({ xt });
  assert.deepEqual([late.xtId, late.status, late.results, late.corrected], [xtId, 'INCLUDED', results(2), true]);
  await assert.rejects(client.sendXtSync({ xt, abi }), { xtId, xt, status: 'ABORTED', message: /seat taken/ });
  assert.deepEqual(sentTo(`xts/${xtId}`), []);
});

for (const [when, early] of Object.entries({
  'the queue does not wait': { xtId, status: 'QUEUED' },
  'the wait is over': waited(queued),
  'the results are late': waited(queued, event(2, 'COMMITTED')),
  'the response is lost': (response) => response.socket.destroy(),
})) {
  test(`sendXtSync follows the event stream if ${when}`, async (t) => {
    t.mock.method(Math, 'random', () => 0);
    const { client } = await start(t, {
      'xts?wait=COMMITTED': () => early,
      xts: () => ({ xtId, status: 'QUEUED' }),
      [`xts/${xtId}`]: () => report(queued),
      [`xts/${xtId}/events`]: () => stream([queued, committed]),
    });
    assert.deepEqual((await client.sendXtSync({ xt, until: 'COMMITTED' })).results, results(1));
  });
}

test('the timeout of sendXtSync covers the request and the stream, and its error resumes', async (t) => {
  const { client } = await start(t, {
    'xts?wait=INCLUDED': inSequence(waited(queued), () => {}),
    [`xts/${xtId}`]: () => report(queued),
    [`xts/${xtId}/events`]: () => stream([queued]),
  });
  for (const _ of ['stream', 'request']) {
    await assert.rejects(client.sendXtSync({ xt, timeout: 200 }), { name: 'WaitTimeoutError', xt });
  }
  await assert.rejects(client.sendXtSync({ xt, until: 'final' }), { name: 'InvalidInputError', field: 'until' });
});
