// Wires the services' streams to the state and the state to the page.

import { fetchJson } from './http.js';
import { byId, text } from './dom.js';
import { feedsOf } from './feeds.js';
import { announcement, servicesOf } from './state/services.js';
import { storeOf } from './state/store.js';
import { follow } from './stream.js';
import { drawClock } from './view/clock.js';
import { drawLanes, drawPast } from './view/lanes.js';
import { drawLog, drawPeers, drawServices } from './view/network.js';
import { offerDemos } from './view/demo.js';
import { offerSearch } from './view/search.js';
import { drawSuperblocks } from './view/superblocks.js';
import { followTheme } from './view/theme.js';
import { drawXts } from './view/xts.js';

const WITH_PROGRESS = ['slots', 'xts', 'superblocks', 'sequencer'];

// This document is both the live page and the operators' page. `data-page` marks a part that only one of them shows.
for (const part of document.querySelectorAll('[data-page]')) part.hidden = part.dataset.page !== location.pathname;
followTheme();
offerSearch();
start().catch((failure) => stop(`The console cannot start: ${failure.message}`));

async function start() {
  if (!('EventSource' in window))
    return stop(
      'This page needs server-sent events (EventSource), which your browser does not support. Use a current ' +
        'Firefox, Chrome, Edge or Safari, or watch on the command line: ./superblock tail slot --follow');
  const network = await fetchJson('/api/v1/network');
  text(byId('network'), network.name);
  document.title = `${network.name} – Superblock console`;
  const store = storeOf(draw());
  let services = servicesOf(network);
  let watching = watch(services, store, checkNetwork);
  repeat(10_000, checkNetwork);
  addEventListener('offline', () => store.dispatch({ type: 'connection', isLost: true }));
  addEventListener('online', checkNetwork);
  if (network.demos) offerDemos(store);
  tick(store);

  /** Notices a lost connection, a rollup that has joined or left, and another network at the same address. */
  async function checkNetwork() {
    const latest = await fetchJson('/api/v1/network').catch((failure) => {
      if (!failure.status) store.dispatch({ type: 'connection', isLost: true });
    });
    if (!latest) return;
    if (latest.name !== network.name) return location.reload();
    if (JSON.stringify(servicesOf(latest)) === JSON.stringify(services) && !store.state.isOffline) return;
    watching.abort();
    services = servicesOf(latest);
    watching = watch(services, store, checkNetwork);
  }
}

/** Subscribes to the services' events and health. Returns an AbortController that stops it. */
function watch(services, store, onReconnect) {
  const watching = new AbortController();
  const { signal } = watching;
  const dispatch = (action) => signal.aborted || store.dispatch(action);
  dispatch({ type: 'configured', at: Date.now(), services, chains: services.flatMap((each) => each.chain ?? []) });
  const listeners = new Map();
  for (const service of services) {
    const listener = listen(service, dispatch, signal);
    const check = (name) => fetchJson(`/shared/${service.id}/actuator/health/${name}`);
    // The relayer has no event stream, so poll its readiness instead.
    if (service.kind !== 'relayer') listeners.set(service.id, listener);
    else repeat(3000, async () => {
      const type = await check('readiness').then(() => 'connected', () => 'unreachable');
      if (!store.state.isOffline) listener({ type });
    }, signal);
    if (!WITH_PROGRESS.includes(service.kind)) continue;
    // Poll the health checks: an event stream stays connected even when its service stalls.
    repeat(3000, async () => {
      // A failing health check returns 503, with the same JSON format.
      const { json: health, status } = await check('progress').then((json) => ({ json, status: 200 }), (failure) => failure);
      // Without a response from the console, nothing is known about the service.
      if (status) dispatch({ type: 'progress', id: service.id, health });
    }, signal);
  }
  signal.onabort = follow((event) => {
    if (store.state.isOffline) {
      dispatch({ type: 'connection', isLost: false });
      void onReconnect();
    }
    listeners.get(event.service)?.(event);
  }, () => dispatch({ type: 'connection', isLost: true }));
  return watching;
}

/** Runs an action every `period` milliseconds, without overlap. Pauses while the page is hidden. */
async function repeat(period, action, signal) {
  while (!signal?.aborted) {
    if (document.hidden) await new Promise((resume) => document.addEventListener('visibilitychange', resume, { once: true }));
    await Promise.all([action(), new Promise((resume) => setTimeout(resume, period))]);
  }
}

/** Returns a store listener that redraws changes at most once per animation frame. */
function draw() {
  let frame = null;
  let drawn = null;
  let newest = null;
  return (state, before) => {
    const announced = announcement(before.services, state.services);
    if (announced) text(byId('announcer'), announced);
    drawn ??= before;
    newest = state;
    frame ??= requestAnimationFrame(() => {
      const last = drawn;
      frame = drawn = null;
      paint(newest, last);
    });
  };
}

function paint(state, before) {
  const changed = (...parts) => parts.some((part) => state[part] !== before[part]);
  if (changed('slots', 'lanes', 'services', 'progress', 'isOffline')) drawLanes(state);
  if (changed('slots')) {
    drawPast(state.slots);
    drawClock(state);
  }
  if (changed('xts')) drawXts(state.xts);
  if (changed('superblocks')) drawSuperblocks(state.superblocks);
  if (changed('peers', 'services')) drawPeers(state);
  if (changed('log')) drawLog(state.log);
  if (changed('services', 'progress', 'isOffline')) drawServices(state);
}

function listen(service, dispatch, signal) {
  const feed = feedsOf(service, dispatch);
  let known = 'connecting';
  let lostOnce = false;
  const report = (status) => {
    if (known === status) return;
    known = status;
    dispatch({ type: 'service/state', id: service.id, label: service.label, status, at: Date.now(), again: lostOnce });
    if (status === 'lost') lostOnce = true;
  };
  const refresh = () => feed.refresh().catch(() => {
    // Ignore the failure: the event stream reports outages, and the next connect refreshes again.
  });
  if (feed.every) repeat(feed.every, () => known === 'live' && refresh(), signal);
  return ({ type, data }) => {
    if (type === 'unreachable') report('lost');
    else if (type === 'connected') {
      report('live');
      refresh();
    } else if (feed.types.includes(type)) feed.onEvent(type, data);
  };
}

function tick(store) {
  const calm = matchMedia('(prefers-reduced-motion: reduce)');
  let last = 0;
  const step = (at) => {
    if (at - last >= (calm.matches ? 1000 : 50)) {
      last = at;
      drawClock(store.state);
    }
    requestAnimationFrame(step);
  };
  requestAnimationFrame(step);
}

function stop(why) {
  const banner = byId('banner');
  banner.hidden = false;
  text(banner, why);
  byId('connection').dataset.tone = 'bad';
  text(byId('connection-text'), 'not running');
}
