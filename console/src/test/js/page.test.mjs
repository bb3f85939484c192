// Settings, streams, words, and what no script of the page may do.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { fetchJson } from '../../main/resources/page/js/http.js';
import { feedsOf } from '../../main/resources/page/js/feeds.js';
import { follow, pauseBefore } from '../../main/resources/page/js/stream.js';
import { plural, reasonText, seconds, short } from '../../main/resources/page/js/text.js';
import { statusTextOf } from '../../main/resources/page/js/view/lanes.js';

const PAGE = fileURLToPath(new URL('../../main/resources/page/', import.meta.url));

test('a stream leaves coming back to the browser, and opens anew where that gives up', () => {
  const made = [];
  const timers = [];
  class EventSource {
    constructor(url) {
      Object.assign(this, { url, readyState: 0 });
      made.push(this);
    }
  }
  let lost = 0;
  const events = [];
  follow((event) => events.push(event), () => lost++,
    { EventSource, setTimeout: (action, pause) => timers.push([action, pause]) });
  made[0].onopen();
  made[0].onmessage({ data: '{"x":1}' });
  made[0].onerror();
  assert.deepEqual([made.length, timers.length], [1, 0]);
  made[0].readyState = 2;
  made[0].onerror();
  assert.equal(timers[0][1], 1000);
  timers[0][0]();
  made[1].readyState = 2;
  made[1].onerror();
  assert.equal(timers[1][1], 2000);
  timers[1][0]();
  made[2].onopen();
  assert.equal(lost, 3);
  assert.deepEqual(events, [{ x: 1 }]);
  assert.equal(pauseBefore(50), 15_000);
});

test('the rows have one read under way, and one more follows for all that happened meanwhile', async (t) => {
  const fetch = t.mock.method(globalThis, 'fetch', async () => Response.json({ xts: [], tokens: [] }));
  const { refresh } = feedsOf({ id: 'xt-queue-service', kind: 'xts' }, () => {});
  await Promise.all(Array.from({ length: 100 }, refresh));
  assert.deepEqual(fetch.mock.calls.map((call) => call.arguments[0]), Array(2).fill('/shared/xt-queue-service/rows'));
});

test('numbers and reasons in words', () => {
  assert.equal(plural(1, 'xT'), '1 xT');
  assert.equal(plural(1200, 'block'), '1,200 blocks');
  assert.equal(seconds(-5), '0.0 s');
  assert.equal(short(`0x${'12'.repeat(32)}`), '0x121212…1212');
  assert.equal(short('0x12'), '0x12');
  assert.equal(reasonText(undefined), '');
  assert.equal(reasonText({ kind: 'CUTOVER', summary: 'The slot was sealed.' }), 'The slot was sealed.');
});

test('no script makes markup or code of text, and no markup holds a script or a style', () => {
  const files = readdirSync(PAGE, { recursive: true }).map(String);
  const scripts = files.filter((name) => name.endsWith('.js'));
  assert.ok(scripts.length > 10);
  for (const name of scripts)
    assert.doesNotMatch(readFileSync(join(PAGE, name), 'utf8'),
      /innerHTML|outerHTML|insertAdjacentHTML|document\.write|\beval\(|new Function|srcdoc|setAttribute\('on/, name);
  for (const name of ['index.html', 'explorer.html'])
    assert.doesNotMatch(readFileSync(join(PAGE, name), 'utf8'), /<script(?![^>]*\bsrc=)|\son[a-z]+=|\sstyle=|<style/);
});

test('a lane names outstanding xTs and blocks that are withheld, if there are any', () => {
  const report = { state: 'BUILDING_FREE', head: { number: 7 }, blockTime: 1, outstandingXts: [], blocksWithheld: 0 };
  const words = (facts) => statusTextOf({ chain: 77777, report: { ...report, ...facts } }, null);
  assert.match(words({}), /, block #7, every 1 s$/);
  assert.equal(words({ outstandingXts: ['0x01', '0x02'] }), `${words({})}, 2 xTs outstanding`);
  assert.equal(words({ blocksWithheld: 1 }), `${words({})}, 1 block withheld`);
});

test('a lane gives the age of its last block, and does not call a frozen rollup building', () => {
  const headAt = '2026-01-01T00:00:00Z';
  const report = { state: 'BUILDING_FREE', head: { number: 7 }, headAt, blockTime: 1, outstandingXts: [] };
  assert.equal(statusTextOf({ chain: 77777, report }, null, Date.parse(headAt) + 720_000, true),
    'held up, block #7, 720 s old, every 1 s');
});

test('the page asks an overloaded network again, until Retry-After is beyond its timeout', async (t) => {
  const pauses = ['1', '3600'];
  t.mock.method(globalThis, 'fetch', async () => Response.json(
    { type: 'urn:superblock:problem:overloaded', detail: 'later' },
    { status: 503, headers: { 'Retry-After': pauses.shift() } }));
  await assert.rejects(fetchJson('/api/v1/xts', {}), { message: 'later', retryAfter: 3600 });
});
