// Formats numbers, times and hashes.

const grouped = new Intl.NumberFormat('en', { useGrouping: true });

export const count = (number) => grouped.format(number);

/** Formats a count with its noun: 1 xT, 2 xTs. */
export const plural = (number, one, many = `${one}s`) => `${count(number)} ${number === 1 ? one : many}`;

/** Abbreviates a long hash or address to its first and last digits. */
export function short(hex) {
  const text = String(hex ?? '');
  return text.length > 14 ? `${text.slice(0, 8)}…${text.slice(-4)}` : text;
}

/** Abbreviates a peer ID to its suffix, since all IDs share a prefix. */
export const shortPeer = (id) => (id.length > 12 ? `…${id.slice(-10)}` : id);

export function clockTime(iso) {
  const date = new Date(iso);
  if (Number.isNaN(date.getTime())) return '';
  const part = (value) => String(value).padStart(2, '0');
  return `${part(date.getHours())}:${part(date.getMinutes())}:${part(date.getSeconds())}`;
}

/** Formats milliseconds as seconds, never negative: 3.4 s. */
export const seconds = (ms) => `${(Math.max(0, ms) / 1000).toFixed(1)} s`;

/** Formats a duration: 0.42 s, 63 s, 10 min. */
export const duration = (ms) =>
  (ms < 120_000 ? `${(Math.max(0, ms) / 1000).toFixed(ms < 10_000 ? 2 : 0)} s` : `${count(Math.round(ms / 60_000))} min`);

export const wholeSeconds = (ms) => `${Math.ceil(Math.max(0, ms) / 1000)} s`;

const STATES = {
  BUILDING_FREE: 'building',
  BUILDING_LOCKED: 'voting on an xT',
  SUBMISSION: 'building, must still include an xT',
  WAITING: 'building, not accepting xTs',
};

export const sequencerState = (name) => STATES[name] ?? String(name ?? '').toLowerCase().replaceAll('_', ' ');

/** Why an xT was aborted or queued again; empty for no reason. */
export const reasonText = (reason) => reason?.summary ?? '';
