// Keeps signed orders in the network's `storage`, so that they outlast a reload of the page.
import { type Address, type Client, stringify } from 'viem';
import { ownerOf } from './account.js';
import type { Network } from './network.js';
import { releaseNonce } from './nonce.js';
import type { SignedOrder } from './order.js';

/** The part of the Web Storage API that the SDK uses. */
export type OrderStorage = {
  getItem: (key: string) => string | null;
  setItem: (key: string, value: string) => void;
};

type User = { chainId: number; user: Address };

/** An order that may still run. A refused one has been reported as failed, so only its nonce matters. */
type Entry = { signed: SignedOrder; isRefused: boolean };

/** Bounds the orders that are stored for one user. The oldest go first. */
const MAX_ENTRIES = 32;

const BIGINT_FIELDS = ['amount', 'nonce', 'deadline', 'receiveAtLeast', 'fee', 'value', 'daiNonce'];

/** The storage keys whose refused orders this program has already taken over. */
const restored = new WeakMap<OrderStorage, Set<string>>();

export function getPendingOrders(client: Client, network: Network): SignedOrder[] {
  const { home: chainId, owner: user } = ownerOf(client);
  return read(network, { chainId, user }).filter(({ isRefused }) => !isRefused).map(({ signed }) => signed);
}

/** Records what has become of an order. It replaces any stored order with the same nonce. */
export function record(network: Network, signed: SignedOrder, state: 'sent' | 'refused' | 'ended') {
  const others = read(network, signed).filter((entry) => entry.signed.permit.nonce !== BigInt(signed.permit.nonce));
  const entries = state === 'ended' ? others : [...others, { signed, isRefused: state === 'refused' }];
  try {
    network.storage?.setItem(keyOf(network, signed), stringify(entries.slice(-MAX_ENTRIES)));
  } catch {
    // A full storage must not fail an order that is signed, because its user would sign another.
  }
}

/** Offers the nonces of orders that were refused before this program started to the user's next orders. */
export function restoreRefused(network: Network, user: User) {
  if (!network.storage) return;
  const keys = restored.get(network.storage) ?? new Set();
  if (keys.has(keyOf(network, user))) return;
  restored.set(network.storage, keys.add(keyOf(network, user)));
  for (const { signed, isRefused } of read(network, user)) {
    if (isRefused) releaseNonce(network, signed);
  }
}

function read(network: Network, user: User): Entry[] {
  try {
    const entries: Entry[] = JSON.parse(network.storage?.getItem(keyOf(network, user)) ?? '[]');
    return entries.map(({ signed: { quote, ...signed }, isRefused }) => ({ signed: revived(signed), isRefused }));
  } catch {
    return [];
  }
}

/** Restores an order's bigints. Its quote is left out, because it is outdated. */
function revived(signed: SignedOrder): SignedOrder {
  const order: SignedOrder = JSON.parse(JSON.stringify(signed), (name, value) =>
    (BIGINT_FIELDS.includes(name) ? BigInt(value) : value));
  if (typeof order.permit.nonce !== 'bigint') throw new TypeError('A stored order has no nonce.');
  return order;
}

function keyOf({ url, mailbox }: Network, { chainId, user }: User): string {
  return `superblock orders ${url} ${mailbox} ${chainId} ${user}`.toLowerCase();
}
