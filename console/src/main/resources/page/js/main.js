// Wires the services' streams to the state and the state to the page.

import { ask } from './ask.js';
import { byId, text } from './dom.js';
import { feedsOf } from './feeds.js';
import { announcement } from './state/services.js';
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

followTheme();
offerSearch();
start().catch((failure) => stop(`The console cannot start: ${failure.message}`));

async function start() {
  if (!('EventSource' in window))
    return stop(
      'This page needs server-sent events (EventSource), and your browser lacks them. Use a current ' +
        'Firefox, Chrome, Edge or Safari, or watch on the command line: ./superblock tail slot --follow');
  const network = await ask('/api/v1/network');
  const services = network.services.map(({ name, kind, chainId }) =>
    ({ id: name, label: name, kind: kind.toLowerCase(), chain: chainId }));
  text(byId('network'), network.name);
  document.title = `${network.name} – Superblock console`;
  const store = storeOf(draw());
  store.dispatch({
    type: 'configured',
    at: Date.now(),
    services,
    chains: services.filter((each) => each.kind === 'sequencer').map((each) => each.chain),
  });
  const listeners = new Map(services.map((service) => [service.id, listen(service, store)]));
  follow((event) => listeners.get(event.service)?.(event),
    () => listeners.forEach((listener) => listener({ type: 'unreachable' })));
  services.filter(({ kind }) => WITH_PROGRESS.includes(kind)).forEach(({ id }) => watchProgress(id, store));
  if (network.demos) offerDemos(store);
  tick(store);
}

/** Draws what has changed, once a frame. */
function draw() {
  let frame = null;
  let drawn = null;
  let newest = null;
  return (state, before) => {
    const heard = announcement(before.services, state.services);
    if (heard) text(byId('announcer'), heard);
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
  if (changed('slots', 'lanes', 'progress')) drawLanes(state);
  if (changed('slots')) {
    drawPast(state.slots);
    drawClock(state.slots);
  }
  if (changed('xts')) drawXts(state.xts);
  if (changed('superblocks')) drawSuperblocks(state.superblocks);
  if (changed('peers', 'services')) drawPeers(state);
  if (changed('log')) drawLog(state.log);
  if (changed('services', 'progress')) drawServices(state);
}

function listen(service, store) {
  const feed = feedsOf(service, store.dispatch);
  let lostOnce = false;
  const report = (status) => {
    if (store.state.services[service.id].status === status) return;
    store.dispatch({ type: 'service/state', id: service.id, label: service.label, status, at: Date.now(), again: lostOnce });
    if (status === 'lost') lostOnce = true;
  };
  const refresh = () => feed.refresh().catch(() => {
    // The stream says whether the service is there; the next connection asks again.
  });
  if (feed.every)
    setInterval(() => {
      if (!document.hidden && store.state.services[service.id].status === 'live') refresh();
    }, feed.every);
  return ({ type, data }) => {
    if (type === 'unreachable') report('lost');
    else if (type === 'connected') {
      report('live');
      refresh();
    } else if (feed.types.includes(type)) feed.onEvent(type, data);
  };
}

/** A stream stays connected while nothing moves, so only the health checks tell of a standstill. */
async function watchProgress(id, store) {
  if (!document.hidden) {
    // A failing check answers 503, with the same JSON.
    const health = await ask(`/shared/${id}/actuator/health/progress`).catch((failure) => failure.json);
    store.dispatch({ type: 'progress', id, health });
  }
  setTimeout(() => watchProgress(id, store), 3000);
}

function tick(store) {
  const calm = matchMedia('(prefers-reduced-motion: reduce)');
  let last = 0;
  const step = (at) => {
    if (at - last >= (calm.matches ? 1000 : 50)) {
      last = at;
      drawClock(store.state.slots);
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
