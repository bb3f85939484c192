// State of the recent slots and the current slot. Applying an event is idempotent.

const KEPT = 24;
const OPENINGS = new Set(['StartSlot', 'RollBackAndStartSlot']);

export const noSlots = { byNumber: {}, latest: null, leader: null, term: null, offset: 0 };

export function slots(state, action) {
  switch (action.type) {
    case 'slot/current':
      return current(state, action);
    case 'slots/page':
      return action.items.reduce(put, state);
    case 'slot/report':
      return put(state, action.report);
    case 'slot/event':
      return event(state, action.kind, action.news);
    default:
      return state;
  }
}

function current(state, { report, requestedAt, respondedAt }) {
  // Estimate the clock offset, assuming the server responded halfway through the round trip.
  const offset = Date.parse(report.now) - (requestedAt + respondedAt) / 2;
  const next = { ...state, offset, leader: report.leader, term: report.term };
  return report.slot ? put(next, report.slot) : next;
}

function put(state, report) {
  const byNumber = { ...state.byNumber, [report.slot]: report };
  const numbers = Object.keys(byNumber).map(Number).sort((a, b) => b - a);
  for (const old of numbers.slice(KEPT)) delete byNumber[old];
  return { ...state, byNumber, latest: numbers[0] };
}

function event(state, kind, news) {
  const known = state.byNumber[news.slot];
  if (OPENINGS.has(kind)) return known ? state : put(state, opened(state, news));
  if (!known) return state;
  return put(state, { ...known, state: news.state, instances: instances(known.instances, kind, news) });
}

// Creates a placeholder until the slot's report arrives, extrapolating its seal time from the previous slot.
function opened(state, news) {
  const before = state.byNumber[state.latest];
  const apart = before ? (news.slot - before.slot) * (Date.parse(before.sealsAt) - Date.parse(before.startedAt)) : 0;
  return {
    slot: news.slot,
    state: news.state,
    rollups: before?.rollups ?? [],
    startedAt: news.at,
    sealsAt: before ? new Date(Date.parse(before.sealsAt) + apart).toISOString() : news.at,
    instances: [],
  };
}

function instances(known, kind, news) {
  const xt = news.xts[0];
  const isVoting = (each) => each.xtId === xt && each.decision === 'VOTING';
  // An xT may run again in the same slot.
  if (kind === 'StartSc' && !known.some(isVoting))
    return [...known, { xtId: xt, xtCount: news.xts.length, chains: news.chains, startedAt: news.at, decision: 'VOTING' }];
  if (kind === 'Decided')
    return known.map((each) =>
      isVoting(each) ? { ...each, decision: news.decision, reason: news.detail, decidedAt: news.at } : each);
  return known;
}

/** Returns the latest slot's progress at `now`, the network's time in milliseconds. */
export function clockOf(state, now) {
  const slot = state.latest === null ? null : state.byNumber[state.latest];
  if (!slot) return null;
  const [begins, seals] = [slot.startedAt, slot.sealsAt].map((iso) => Date.parse(iso));
  const length = Math.max(1, seals - begins);
  return {
    slot,
    phase: slot.state,
    length,
    elapsed: Math.min(length, Math.max(0, now - begins)),
    fraction: Math.min(1, Math.max(0, (now - begins) / length)),
    untilSeal: seals - now,
    // Flag a slot whose scheduled seal is more than a quarter of a slot ago.
    overdue: now > seals + length / 4,
  };
}

/** Returns a timestamp's relative position within a slot, from 0 to 1. */
export function positionIn(slot, at) {
  const begins = Date.parse(slot.startedAt);
  const length = Math.max(1, Date.parse(slot.sealsAt) - begins);
  return Math.min(1, Math.max(0, (Date.parse(at) - begins) / length));
}
