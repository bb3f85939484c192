// The page's state store. Reducers compute the next state from each action.

import { lanes } from './lanes.js';
import { log } from './log.js';
import { progress } from './progress.js';
import { services } from './services.js';
import { noSlots, slots } from './slots.js';
import { superblocks } from './superblocks.js';
import { noXts, xts } from './xts.js';

export const nothing = {
  services: {}, progress: {}, slots: noSlots, lanes: {}, xts: noXts, superblocks: {}, peers: {}, log: [],
  isOffline: false,
};

export function reduce(state, action) {
  return {
    services: services(state.services, action),
    progress: progress(state.progress, action),
    slots: slots(state.slots, action),
    lanes: lanes(state.lanes, action),
    xts: xts(state.xts, action),
    superblocks: superblocks(state.superblocks, action),
    peers: peers(state.peers, action),
    log: log(state.log, action),
    // While the page cannot reach the console, the rest of the state is only the last that it saw.
    isOffline: action.type === 'connection' ? action.isLost : state.isOffline,
  };
}

function peers(state, action) {
  return action.type === 'peers' ? { ...state, [action.gateway]: action.peers } : state;
}

/** Holds the state and notifies the views. */
export function storeOf(draw) {
  let state = nothing;
  return {
    get state() {
      return state;
    },
    dispatch(action) {
      const before = state;
      state = reduce(state, action);
      draw(state, before);
    },
  };
}
