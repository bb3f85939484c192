// State of the page's log of recent events.

import { plural, reasonText, short } from '../text.js';
import { isFor } from './lanes.js';
import { WORDS, STATUS_OF } from './superblocks.js';

const KEPT = 60;

export function log(state, action) {
  const line = lineOf(action);
  if (!line || state.some((each) => each.key === line.key)) return state;
  const lines = [line, ...state];
  // Sort by timestamp, because events from different services arrive out of order.
  lines.sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
  return lines.slice(0, KEPT);
}

function lineOf(action) {
  switch (action.type) {
    case 'slot/event':
      return slotLine(action.kind, action.news);
    case 'sequencer/event':
      return sequencerLine(action.chain, action.kind, action.news);
    case 'xt/event':
      return xtLine(action.news);
    case 'superblock/event':
      return superblockLine(action.kind, action.news);
    case 'block/event':
      return blockLine(action.news);
    case 'service/state':
      return serviceLine(action);
    default:
      return null;
  }
}

const said = (at, key, text, tone = 'plain') => ({ at, key: `${key}@${at}`, text, tone });

const bundleName = (xts) => (xts.length === 1 ? `xT ${short(xts[0])}` : `a bundle of ${xts.length} xTs`);

function slotLine(kind, news) {
  const slot = `slot ${news.slot}`;
  switch (kind) {
    case 'StartSlot':
      return said(news.at, `${slot} starts`, `${slot} starts, ${news.detail}`, 'slot');
    case 'RollBackAndStartSlot':
      return said(news.at, `${slot} starts`, `${slot} starts after a rollback, ${news.detail}`, 'bad');
    case 'StartSc':
      return said(news.at, `start ${news.xts[0]}`, `${bundleName(news.xts)} starts on ${news.chains.join(', ')}`);
    case 'Decided':
      return said(news.at, `decided ${news.xts[0]}`, `${bundleName(news.xts)} ${news.detail}`,
        news.decision === 'COMMITTED' ? 'good' : 'bad');
    case 'RequestSeal':
      return said(news.at, `${slot} seals`, `${slot} seals ${plural(news.xts.length, 'xT')}`, 'slot');
    case 'SlotClosed':
      return said(news.at, `${slot} closes`, `${slot} closes: ${news.detail}`, 'slot');
    case 'XtsOverdue':
      return said(news.at, news.detail, news.detail, 'bad');
    default:
      return null;
  }
}

function sequencerLine(chain, kind, news) {
  if (kind === 'vote')
    return said(news.at, `vote ${chain} ${news.xts[0]}`,
      `${chain} votes ${isFor(news) ? 'for' : 'against'} xT ${short(news.xts[0])}`, isFor(news) ? 'plain' : 'bad');
  if (kind === 'withdrawal') return said(news.at, `withdrawal ${chain}`, `${chain} ${news.detail}`);
  // Log only blocks that contain an xT: a rollup produces a block every second.
  if (kind === 'block' && news.xts.length > 0)
    return said(news.at, `block ${chain}`, `${chain} makes a block with ${plural(news.xts.length, 'xT')}`, 'good');
  if (kind === 'alarm') return said(news.at, `alarm ${chain}`, `${chain} raises an alarm: ${news.detail}`, 'bad');
  return null;
}

// Log texts for events that return an xT to an earlier status or lose one of its legs.
const BACK = { REQUEUED: 'is queued again', DEFERRED: 'will run again', REORGED: 'has lost its L1 block',
  ROLLED_BACK: 'must settle again',
  REWOUND: 'must be restored', BROKEN: 'is broken, and its rollups stop trading' };

function xtLine(news) {
  if (news.event === 'QUEUED') return said(news.at, `queued ${news.xtId}`, `xT ${short(news.xtId)} is queued`);
  if (!BACK[news.event]) return null;
  return said(news.at, `again ${news.xtId}`, `xT ${short(news.xtId)} ${BACK[news.event]}${news.reason ? `: ${reasonText(news.reason)}` : ''}`, 'bad');
}

function superblockLine(kind, news) {
  if (kind === 'superblock-queued' || !STATUS_OF[kind]) return null;
  const status = STATUS_OF[kind];
  const bad = status === 'ROLLED_BACK' || status === 'REFUSED' || kind === 'superblock-reorged';
  const words = kind === 'superblock-reorged' ? 'reorged out of L1' : WORDS[status];
  return said(news.at, `${kind} ${news.slot}`, `superblock ${news.number} ${words}`, bad ? 'bad' : status === 'FINALIZED' ? 'good' : 'plain');
}

const blockLine = (news) => news.kind === 'DROPPED'
  ? said(news.at, `dropped ${news.chainId}`, `${news.chainId} rewinds and drops its blocks from #${news.number} on`, 'bad')
  : said(news.at, `rejected ${news.hash}`, `block ${news.chainId} #${news.number} rejected: ${news.detail ?? news.reason}`, 'bad');

function serviceLine({ label, status, at, again }) {
  const iso = new Date(at).toISOString();
  if (status === 'lost') return said(iso, `lost ${label}`, `${label} is unreachable`, 'bad');
  return status === 'live' && again ? said(iso, `back ${label}`, `${label} is back`, 'good') : null;
}
