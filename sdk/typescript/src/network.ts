import {
  type Address, type Hex, type PublicClient, concat, createPublicClient, defineChain, getAddress, getCreate2Address,
  http, pad, zeroHash,
} from 'viem';
import { bridgeV2CodeHash, deployer, devnetMailbox, etherReserve, gold, initCode } from './generated.js';
import * as check from './input.js';
import type { OrderStorage } from './pending.js';

/** A version of Orders and the bridge. Each has its own wrappers, remote accounts and reserves. */
export type Version = 1 | 2;

/** All versions, the oldest first. */
export const VERSIONS: readonly Version[] = [1, 2];

/** A Superblock network, as its operator publishes it. */
export type Network = {
  /** The network's base URL, which serves the API, each rollup's JSON-RPC and the explorer. */
  url: string;
  /** The mailbox's address. All contract addresses derive from it, so never take it from a network response. */
  mailbox: Address;
  /** The URL of a relayer to use instead of the network's own. */
  relayerUrl?: string;
  /** An API key with the role `submit`, if the network requires one. It is never sent to a relayer. */
  apiKey?: string;
  /**
   * Pins the version of Orders and the bridge. Without it, the actions use the newest one, unless the user's funds are
   * in an older one.
   */
  version?: Version;
  /**
   * Where to keep orders until they end; by default `localStorage`, if there is one. With `null`, nothing is stored.
   * See `getPendingOrders`.
   */
  storage?: OrderStorage | null;
};

/** The network that `./superblock devnet` starts. */
export const devnet: Network = { url: 'http://127.0.0.1:8080', mailbox: devnetMailbox };

/** The devnet's test token GOLD. Each rollup issues its own at this address. */
export const devnetGold: Address = gold;

/** The devnet's ether reserve on rollups 77777 and 88888. It swaps bridged and native ether for a 0.05 % fee. */
export const devnetEtherReserve: Address = etherReserve;

/**
 * Creation code of the newest version's reserve. Arguments: the wrapped token, the local token, the fee in millionths,
 * the funder.
 */
export const reserveBytecode: Hex = initCode.reserveV2;

/**
 * Returns the creation code of a reserve for the wrappers of the pinned version, or else of the newest.
 *
 * @returns code that takes the same arguments as `reserveBytecode`.
 * @example
 * const bytecode = getReserveBytecode({ version: 1 });
 */
export function getReserveBytecode(network: Pick<Network, 'version'>): Hex {
  return { 1: initCode.reserve, 2: initCode.reserveV2 }[versionOf(network)];
}

/** The contracts that every rollup of a network has. */
export type Addresses = Record<'mailbox' | 'router' | 'adapter' | 'orders' | 'bridge' | 'permit2', Address>;

/**
 * Computes the addresses that are the same on every rollup of a network. It makes no request, so `orders` and `bridge`
 * are those of the pinned version, or else of the newest.
 *
 * @returns the addresses of the network's contracts.
 * @example
 * const { router, bridge } = getAddresses(devnet);
 */
export function getAddresses(network: Pick<Network, 'mailbox' | 'version'>): Addresses {
  const { mailbox } = network;
  check.address(mailbox, 'mailbox');
  if (latest?.[1].mailbox !== getAddress(mailbox)) latest = addressesOf(mailbox);
  return { ...latest[versionOf(network)] };
}

/** The addresses that were computed last. Computing them hashes the contracts' code, which takes milliseconds. */
let latest: Record<Version, Addresses> | undefined;

/** Returns the pinned version, or else the newest. */
export function versionOf({ version = VERSIONS.at(-1)! }: Pick<Network, 'version'>): Version {
  check.rule((it) => VERSIONS.includes(it as Version), `one of ${VERSIONS.join(', ')}`)(version, 'version');
  return version;
}

function addressesOf(mailbox: Address): Record<Version, Addresses> {
  const router = created(initCode.router, mailbox);
  const [adapter, orders] = [created(initCode.adapter, router), created(initCode.orders, router)];
  const bridge = created(initCode.bridge, orders, adapter);
  const ordersV2 = created(initCode.ordersV2, router, adapter, orders, bridge, bridgeV2CodeHash);
  const bridgeV2 = getCreate2Address({ from: ordersV2, salt: zeroHash, bytecodeHash: bridgeV2CodeHash });
  const permit2 = '0x000000000022D473030F116dDEE9F6B43aC78BA3';
  const shared = { mailbox: getAddress(mailbox), router, adapter, permit2 } as const;
  return { 1: { ...shared, orders, bridge }, 2: { ...shared, orders: ordersV2, bridge: bridgeV2 } };
}

function created(code: Hex, ...args: Hex[]): Address {
  return getCreate2Address({ from: deployer, salt: zeroHash, bytecode: concat([code, ...args.map((it) => pad(it))]) });
}

/**
 * Describes one of the network's rollups to viem, wagmi and wallets.
 *
 * @param network The network, such as `devnet`.
 * @param id The rollup's chain ID.
 * @returns a viem chain whose JSON-RPC is at the network's address.
 * @example
 * const chain = defineRollup(devnet, 77777);
 */
export function defineRollup<const id extends number>(network: Network, id: id) {
  return defineChain({
    id,
    name: `Rollup ${id}`,
    nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 },
    rpcUrls: { default: { http: [at(network.url, `/rpc/${id}`)] } },
    blockTime: 1000,
  });
}

/** Creates a client that reads a rollup directly, so that the wallet only has to sign. */
export function rollupClient(network: Network, chainId: number): PublicClient {
  return createPublicClient({ chain: defineRollup(network, chainId), transport: http(), ccipRead: false });
}

/** Returns a rollup's time in Unix seconds. Deadlines are checked against it, and a device's clock may be wrong. */
export async function timeOf(network: Network, chainId: number): Promise<number> {
  return Number((await rollupClient(network, chainId).getBlock()).timestamp);
}

/**
 * Returns the explorer's page of an xT or of an account.
 *
 * @param network The network, such as `devnet`.
 * @param subject What the page shows.
 * @returns the page's URL.
 * @example
 * const url = explorerUrl(devnet, { xtId });
 */
export function explorerUrl(network: Network, subject: { xtId: Hex } | { address: Address }): string {
  return at(network.url, 'xtId' in subject ? `/xt/${subject.xtId}` : `/address/${subject.address}`);
}

export function at(base: string, path: string): string {
  return base.replace(/\/$/, '') + path;
}
