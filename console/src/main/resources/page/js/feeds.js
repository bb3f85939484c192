// Defines, per kind of service, the events to handle and the state to fetch on connect.

import { fetchJson } from './http.js';
import { STATUS_OF } from './state/superblocks.js';

const XT_EVENTS = ['QUEUED', 'REQUEUED', 'DEFERRED', 'REORGED', 'ROLLED_BACK', 'STARTED', 'COMMITTED', 'ABORTED',
  'INCLUDED', 'SETTLED', 'PUBLISHED', 'FINALIZED', 'EXPIRED', 'CANCELLED', 'REPLACED', 'CANCELLING', 'REWOUND',
  'BROKEN', 'CORRECTED'];
const SLOT_EVENTS = ['StartSlot', 'RollBackAndStartSlot', 'StartSc', 'Decided', 'RequestSeal', 'SlotClosed', 'XtsOverdue'];
const SEQUENCER_EVENTS = ['vote', 'withdrawal', 'block', 'alarm'];
const GATEWAY_EVENTS = ['SyncChanged', 'PeerBanned'];

/**
 * @param dispatch receives the store's actions @returns the service's feed; `every` is a polling interval in
 * milliseconds, for state that events do not cover
 */
export function feedsOf(service, dispatch) {
  const get = (path) => fetchJson(`/shared/${service.id}${path}`);
  switch (service.kind) {
    case 'slots':
      return slots(get, dispatch);
    case 'xts':
      return xts(get, dispatch);
    case 'blocks':
      return {
        // Successful blocks are reported by the sequencers' feeds instead.
        types: ['REJECTED', 'DROPPED'],
        onEvent: (_, news) => dispatch({ type: 'block/event', news }),
        refresh: async () => {},
      };
    case 'superblocks':
      return superblocks(get, dispatch);
    case 'sequencer':
      return sequencer(service.chain, get, dispatch);
    case 'gateway': {
      const refresh = async () => dispatch({ type: 'peers', gateway: service.id, peers: await get('/api/v1/peers') });
      return { types: GATEWAY_EVENTS, onEvent: () => void refresh().catch(() => {}), refresh, every: 5000 };
    }
    case 'relayer':
      return { types: [], refresh: async () => {} };
    default:
      throw new Error(`no feed of ${service.kind}`);
  }
}

function slots(get, dispatch) {
  const current = async () => {
    const requestedAt = Date.now();
    const report = await get('/api/v1/slots/current');
    dispatch({ type: 'slot/current', report, requestedAt, respondedAt: Date.now() });
  };
  const whole = async (slot) => dispatch({ type: 'slot/report', report: await get(`/api/v1/slots/${slot}`) });
  return {
    types: SLOT_EVENTS,
    onEvent: (kind, news) => {
      dispatch({ type: 'slot/event', kind, news });
      // Fetch the full slot report, because events lack the participants and the outcome.
      if (kind === 'SlotClosed') void whole(news.slot).catch(() => {});
      else if (kind === 'StartSlot' || kind === 'RollBackAndStartSlot') void current().catch(() => {});
    },
    refresh: async () => {
      dispatch({ type: 'slots/page', items: (await get('/api/v1/slots')).items });
      await current();
    },
  };
}

function xts(get, dispatch) {
  // Keep one request in flight. The console delays its response by a second, so it covers many events.
  let [isAsking, isStale] = [false, false];
  const refresh = async () => {
    isStale = true;
    if (isAsking) return;
    isAsking = true;
    try {
      while (isStale) {
        isStale = false;
        dispatch({ type: 'xts/rows', ...await get('/rows') });
      }
    } finally {
      isAsking = false;
    }
  };
  return {
    types: XT_EVENTS,
    onEvent: (_, news) => {
      dispatch({ type: 'xt/event', news });
      if (!document.hidden) void refresh().catch(() => {});
    },
    refresh,
    // Also poll, in case a read failed or token metadata arrived late.
    every: 10_000,
  };
}

function superblocks(get, dispatch) {
  const refresh = async () =>
    dispatch({ type: 'superblocks/page', items: (await get('/api/v1/superblocks')).items });
  return {
    types: [...Object.keys(STATUS_OF), 'rollback-seen', 'rollback-finalized', 'rollback-reorged-out'],
    onEvent: (kind, news) => {
      dispatch({ type: 'superblock/event', kind, news });
      // Reload the list: events omit a new superblock's size, and the superblocks that a rollback voided.
      if (kind === 'superblock-queued' || kind.startsWith('rollback')) void refresh().catch(() => {});
    },
    refresh,
  };
}

function sequencer(chain, get, dispatch) {
  return {
    types: SEQUENCER_EVENTS,
    onEvent: (kind, news) => dispatch({ type: 'sequencer/event', chain, kind, news }),
    refresh: async () => dispatch({ type: 'sequencer/report', chain, report: await get('/api/v1/sequencer') }),
    // Also poll: a sequencer's head advances even while it cannot publish events.
    every: 1000,
  };
}
