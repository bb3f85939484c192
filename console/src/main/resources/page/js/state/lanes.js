// State of the timeline's row (lane) for each rollup: its sequencer's status and event markers.

const MARKS_KEPT = 160;

const empty = (chain) => ({ chain, report: null, marks: [] });

export function lanes(state, action) {
  switch (action.type) {
    case 'configured':
      return Object.fromEntries(action.chains.map((chain) => [chain, state[chain] ?? empty(chain)]));
    case 'slot/current':
      return (action.report.slot?.rollups ?? []).reduce((all, chain) => change(all, chain, {}), state);
    case 'sequencer/report':
      return change(state, action.chain, { report: action.report });
    case 'sequencer/event': {
      const kind = markOf(action.kind, action.news);
      return kind ? mark(state, action.chain, action.news, kind) : state;
    }
    case 'slot/event':
      return publisher(state, action.kind, action.news);
    case 'block/event':
      if (action.news.kind === 'DROPPED') return state;
      return mark(state, action.news.chainId, { at: action.news.at, xts: [] }, 'rejected');
    default:
      return state;
  }
}

function change(state, chain, facts) {
  return { ...state, [chain]: { ...(state[chain] ?? empty(chain)), ...facts } };
}

function markOf(kind, news) {
  switch (kind) {
    case 'vote':
      return isFor(news) ? 'vote-commit' : 'vote-abort';
    case 'withdrawal':
      return 'withdrawn';
    case 'block':
      return news.xts.length > 0 ? 'block-xt' : 'block';
    default:
      return null;
  }
}

/** Returns whether a sequencer voted to commit. */
export const isFor = (news) => news.detail === 'votes commit';

// Marks the publisher's starts and decisions on each participant's row, even if its sequencer is unresponsive.
function publisher(state, kind, news) {
  if (kind === 'StartSc') return news.chains.reduce((all, chain) => mark(all, chain, news, 'start'), state);
  if (kind !== 'Decided') return state;
  const outcome = news.decision === 'COMMITTED' ? 'commit' : 'abort';
  return Object.values(state)
    .filter((lane) => lane.marks.some((each) => each.kind === 'start' && each.xt === news.xts[0]))
    .reduce((all, lane) => mark(all, lane.chain, news, outcome), state);
}

function mark(state, chain, { at, xts }, kind) {
  const lane = state[chain] ?? empty(chain);
  const xt = xts[0] ?? null;
  const key = `${at}:${kind}:${xt}`;
  if (lane.marks.some((each) => each.key === key)) return state;
  return change(state, chain, { marks: [...lane.marks, { key, kind, at, xt }].slice(-MARKS_KEPT) });
}
