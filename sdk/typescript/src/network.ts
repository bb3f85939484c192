import {
  type Address, type Hex, type PublicClient, concat, createPublicClient, defineChain, getAddress, getCreate2Address,
  http, pad, zeroHash,
} from 'viem';
import { deployer, devnetMailbox, etherReserve, gold, initCode } from './generated.js';
import * as check from './input.js';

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
};

/** The network that `./superblock devnet` starts. */
export const devnet: Network = { url: 'http://127.0.0.1:8080', mailbox: devnetMailbox };

/** The devnet's test token GOLD. Each rollup issues its own at this address. */
export const devnetGold: Address = gold;

/** The devnet's ether reserve on rollups 77777 and 88888. It swaps bridged and native ether for a 0.05 % fee. */
export const devnetEtherReserve: Address = etherReserve;

/** Creation code of `Reserve`. Arguments: the wrapped token, the local token, the fee in millionths, the funder. */
export const reserveBytecode: Hex = initCode.reserve;

/** The contracts that every rollup of a network has. */
export type Addresses = Record<'mailbox' | 'router' | 'adapter' | 'orders' | 'bridge' | 'permit2', Address>;

/**
 * Computes the addresses that are the same on every rollup of a network. It makes no request.
 *
 * @returns the addresses of the network's contracts.
 * @example
 * const { router, bridge } = getAddresses(devnet);
 */
export function getAddresses({ mailbox }: Pick<Network, 'mailbox'>): Addresses {
  check.address(mailbox, 'mailbox');
  if (latest?.mailbox !== getAddress(mailbox)) latest = addressesOf(mailbox);
  return { ...latest };
}

/** The addresses that were computed last. Computing them hashes the contracts' code, which takes milliseconds. */
let latest: Addresses | undefined;

function addressesOf(mailbox: Address): Addresses {
  const router = created(initCode.router, mailbox);
  const [adapter, orders] = [created(initCode.adapter, router), created(initCode.orders, router)];
  return {
    mailbox: getAddress(mailbox),
    router,
    adapter,
    orders,
    bridge: created(initCode.bridge, orders, adapter),
    permit2: '0x000000000022D473030F116dDEE9F6B43aC78BA3',
  };
}

function created(code: Hex, ...args: Address[]): Address {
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
