// Parses and builds the explorer's URLs.

const HASH = '0x[0-9a-f]{64}';
const ADDRESS = '0x[0-9a-f]{40}';
const NUMBER = '\\d{1,18}';
const CHAIN = '[1-9]\\d{0,18}';

const ROUTES = Object.entries({
  search: '/search',
  xts: '/xts',
  xt: `/xt/(${HASH})`,
  address: `/address/(${ADDRESS})`,
  transaction: `/tx/(${CHAIN})/(${HASH})`,
  rollups: '/blocks',
  blocks: `/blocks/(${CHAIN})`,
  block: `/block/(${CHAIN})/(${NUMBER}|${HASH})`,
  superblocks: '/superblocks',
  superblock: `/superblock/(${NUMBER}|${HASH})`,
});

/** Returns a path's `view` and parameters (`names`), or null. The parameters are safe to embed in API paths. */
export function routeOf(path) {
  for (const [view, pattern] of ROUTES) {
    const found = path.toLowerCase().match(`^${pattern}$`);
    if (found) return { view, names: found.slice(1) };
  }
  return null;
}

/** Builds a same-origin path, escaping each segment. */
export const pathOf = (view, ...names) => `/${[view, ...names].map(encodeURIComponent).join('/')}`;

/** Parses search input into its `kind` and `value`, or returns null. */
export function termOf(typed) {
  const text = typed.trim().toLowerCase();
  const hex = text.startsWith('0x') ? text : `0x${text}`;
  const number = text.replace(/^#|,/g, '');
  if (hex.match(`^${HASH}$`)) return { kind: 'hash', value: hex };
  if (hex.match(`^${ADDRESS}$`)) return { kind: 'address', value: hex };
  return number.match(`^${NUMBER}$`) ? { kind: 'number', value: String(BigInt(number)) } : null;
}

/** Returns the page of a `tx`, a `block` or an `address` in a rollup's own explorer (EIP-3091), or null. */
export function ownExplorerUrl(network, chainId, kind, name) {
  const base = Object.hasOwn(network.explorers, chainId) ? network.explorers[chainId] : null;
  return base && base.replace(/\/+$/, '') + pathOf(kind, name);
}

/** Returns a query string without the parameters that have no value. */
export function queryOf(parameters) {
  const query = String(new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)));
  return query && `?${query}`;
}

/** Returns one page of an in-memory list. An out-of-range page number is clamped. */
export function sliceOf(items, page, size) {
  const pages = Math.max(1, Math.ceil(items.length / size));
  const number = Math.min(pages, Math.max(1, Math.trunc(Number(page)) || 1));
  return { items: items.slice((number - 1) * size, number * size), number, pages };
}
