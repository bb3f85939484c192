// Keeps orders in the network's storage, so that they outlast a reload of the page, and all its tabs see them.
import { type Address, type Client, isHash, keccak256, stringToHex, stringify } from 'viem';
import { ownerOf } from './account.js';
import type { Network } from './network.js';
import type { OpenOrder } from './open.js';
import type { SignedOrder } from './order.js';

/**
 * The part of the Web Storage API that the SDK uses. With the optional members, each order gets a key of its own, so
 * that tabs or processes can share the storage.
 */
export type OrderStorage = {
  getItem: (key: string) => string | null;
  setItem: (key: string, value: string) => void;
  removeItem?: (key: string) => void;
  key?: (index: number) => string | null;
  readonly length?: number;
};

/** An order that may still run. Only a signed one has a `signature`, and only an on-chain one has an `orderId`. */
export type PendingOrder = SignedOrder | Omit<OpenOrder, 'abi'>;

export type User = { chainId: number; user: Address };

/** A stored order. A refused one has been reported, so only its nonce matters. */
type Entry = { signed: PendingOrder; isRefused: boolean; storedAt?: number };

/** The number of a user's orders beyond which those that can no longer run are dropped. */
const MAX_ENTRIES = 32;

const BIGINT_FIELDS = ['amount', 'nonce', 'deadline', 'receiveAtLeast', 'fee', 'refundFee', 'value', 'daiNonce'];

/** The entries that no storage has taken, by their user's key. All of a program's clients share them. */
const unstored = new Map<string, Entry[]>();

export function getPendingOrders(client: Client, network: Network): PendingOrder[] {
  const { home: chainId, owner: user } = ownerOf(client);
  return read(network, { chainId, user }).filter(({ isRefused }) => !isRefused).map(({ signed }) => signed);
}

/** Lists a user's refused orders whose nonces no pending order has taken over. */
export function refusedOrders(network: Network, user: User): SignedOrder[] {
  const entries = read(network, user);
  const taken = new Set(entries.map(({ signed, isRefused }) => (isRefused ? undefined : nonceOf(signed))));
  return entries.flatMap(({ signed, isRefused }) => (
    isRefused && 'permit' in signed && !taken.has(nonceOf(signed)) ? [signed] : []
  ));
}

/** Stores an order. A pending one replaces the refused orders with its nonce. */
export function record(network: Network, signed: PendingOrder, state: 'pending' | 'refused') {
  const isRefused = state === 'refused';
  const entries = read(network, signed);
  const old = entries.find((it) => idOf(it.signed) === idOf(signed));
  const storedAt = old?.storedAt ?? Math.max(Date.now(), (entries.at(-1)?.storedAt ?? 0) + 1);
  const replaced = (it: Entry) =>
    !isRefused && it !== old && it.isRefused && nonceOf(it.signed) === nonceOf(signed);
  // Without a storage nothing outlasts the program, so only a refusal is worth the memory.
  const entry = isRefused || storageOf(network) ? { signed, isRefused, storedAt } : undefined;
  change(network, signed, [...entries.filter(replaced).map((it) => it.signed), signed], entry);
}

/** Removes an order whose outcome has been reported. */
export function forget(network: Network, order: User & (SignedOrder | Pick<OpenOrder, 'orderId'>)) {
  const ended = read(network, order).filter(({ signed }) => idOf(signed) === idOf(order));
  change(network, order, ended.map(({ signed }) => signed));
}

/** Removes an order that has used its nonce or has found it used, and the refused orders with that nonce. */
export function forgetNonce(network: Network, order: SignedOrder) {
  const refused = read(network, order).filter((it) => it.isRefused && nonceOf(it.signed) === nonceOf(order));
  change(network, order, [order, ...refused.map(({ signed }) => signed)]);
}

/** Removes a user's expired orders if they were refused, or if newer ones crowd them. `now` is the rollup's time. */
export function forgetExpired(network: Network, user: User, now: number) {
  const entries = read(network, user);
  const expired = entries.filter(({ signed, isRefused }, index) => (isRefused || index < entries.length - MAX_ENTRIES)
    && ('permit' in signed ? signed.permit.deadline : signed.fillDeadline) < now);
  if (expired.length > 0) change(network, user, expired.map(({ signed }) => signed));
}

/** Removes orders, and adds an entry. A shared storage has no lock, so this touches no key of another order. */
function change(network: Network, user: User, removed: PendingOrder[], added?: Entry) {
  const storage = storageOf(network);
  const key = keyOf(network, user);
  const ids = removed.map(idOf);
  const isKept = ({ signed }: Entry) => !ids.includes(idOf(signed));
  let inMemory = added ? [added] : [];
  try {
    const list = parsed(storage?.getItem(key));
    if (isEnumerable(storage)) {
      const ownKey = added && `${key} ${idOf(added.signed)}`;
      if (ownKey) storage.setItem(ownKey, stringify([added]));
      for (const other of ids.map((id) => `${key} ${id}`)) if (other !== ownKey) storage.removeItem(other);
      if (!list.every(isKept)) storage.setItem(key, stringify(list.filter(isKept)));
    } else {
      storage?.setItem(key, stringify([...list.filter(isKept), ...inMemory]));
    }
    if (storage) inMemory = [];
  } catch {
    // A full storage must not fail an order that is signed, because its user would sign another.
  }
  inMemory = [...(unstored.get(key) ?? []).filter(isKept), ...inMemory];
  if (inMemory.length > 0) unstored.set(key, inMemory);
  else unstored.delete(key);
}

/** Returns a user's entries, the oldest first. */
function read(network: Network, user: User): Entry[] {
  const storage = storageOf(network);
  const key = keyOf(network, user);
  const all = isEnumerable(storage) ? Array.from({ length: storage.length }, (_, index) => storage.key(index)) : [];
  const keys = [key, ...all.filter((it): it is string => !!it?.startsWith(`${key} `))];
  const entries = [...keys.flatMap((it) => parsed(storage?.getItem(it))), ...unstored.get(key) ?? []];
  return [...new Map(entries.map((entry) => [idOf(entry.signed), entry])).values()]
    .sort((one, other) => (one.storedAt ?? 0) - (other.storedAt ?? 0));
}

/** Reads a list of entries, and skips it if it is damaged. An order's quote is left out, because it is outdated. */
function parsed(text: string | null | undefined): Entry[] {
  try {
    const entries: Entry[] = JSON.parse(text ?? '[]', (name, value) =>
      (name === 'quote' ? undefined : BIGINT_FIELDS.includes(name) ? BigInt(value) : value));
    return entries.filter(({ signed }) => (
      'permit' in signed ? typeof signed.permit.nonce === 'bigint' : isHash(signed.orderId)
    ));
  } catch {
    return [];
  }
}

function storageOf({ storage }: Network): OrderStorage | undefined {
  if (storage !== undefined) return storage ?? undefined;
  // Node hides its `localStorage` from enumeration unless that has a file, and warns when it is read.
  const property = Object.getOwnPropertyDescriptor(globalThis, 'localStorage');
  if (property?.get && !property.enumerable && 'process' in globalThis && !('document' in globalThis)) return undefined;
  try {
    return globalThis.localStorage ?? undefined;
  } catch {
    // A browser may deny a page its storage.
    return undefined;
  }
}

function isEnumerable(storage?: OrderStorage): storage is Required<OrderStorage> {
  return !!storage?.key && !!storage.removeItem && storage.length !== undefined;
}

function nonceOf(order: PendingOrder): bigint | undefined {
  return 'permit' in order ? BigInt(order.permit.nonce) : undefined;
}

/** Identifies an order. The nonce does not, because two tabs may take over the same refused order's nonce. */
function idOf(order: SignedOrder | Pick<OpenOrder, 'orderId'>): string {
  if (!('permit' in order)) return order.orderId.toLowerCase();
  return keccak256(stringToHex([nonceOf(order), order.permit.deadline, order.signature].join()));
}

function keyOf({ url, mailbox }: Network, { chainId, user }: User): string {
  return `superblock orders ${url} ${mailbox} ${chainId} ${user}`.toLowerCase();
}
