// Finds out which version of Orders and the bridge a token, an account or a call belongs to. The addresses come from
// pinned code. Anybody can deploy an older version, so only what the user holds or names ever selects one.
import {
  type Address, type Hex, concat, decodeFunctionData, encodeAbiParameters, getCreate2Address,
  getCreateAddress, isAddressEqual, keccak256, parseAbiParameters, zeroAddress,
} from 'viem';
import { requireFullPayout, requireSoundDeposit } from './deposits.js';
import { VersionError } from './errors.js';
import { bridgeAbi, reserveAbi } from './generated.js';
import { type Network, VERSIONS, type Version, getAddresses, rollupClient, versionOf } from './network.js';
import { absent } from './wallet.js';

/** One version of Orders and the bridge. */
export type Contracts = { version: Version; orders: Address; bridge: Address };

/** A wrapped token: the bridge that mints it, and the token that it stands for. */
export type Wrapper = { contracts: Contracts; home: number; atHome: Address };

/** The nonces with which a bridge has created the code of its wrappers and of its remote accounts. */
const [WRAPPER_CODE, ACCOUNT_CODE] = [1n, 2n];
const MAX_REMEMBERED = 1000;

/** Caches facts that cannot change, for as long as the program keeps its `Network`. */
const facts = new WeakMap<Network, Map<string, unknown>>();

/** Lists all versions, the oldest first. */
export function allVersions({ mailbox }: Network): Contracts[] {
  return VERSIONS.map((version) => contractsOf({ mailbox, version }));
}

/** Returns the pinned version, or else the newest. */
export function contractsOf(network: Pick<Network, 'mailbox' | 'version'>): Contracts {
  const { orders, bridge } = getAddresses(network);
  return { version: versionOf(network), orders, bridge };
}

/** Returns the version whose bridge has this address, if any. */
export function withBridge(network: Network, address: Address): Contracts | undefined {
  return allVersions(network).find(({ bridge }) => isAddressEqual(bridge, address));
}

/** Returns the pinned version, or else the newest that all these rollups have. Throws if one of them lacks it. */
export async function deployedOn(network: Network, chainIds: number[]): Promise<Contracts> {
  for (const contracts of network.version ? [] : allVersions(network).reverse()) {
    const deployed = await Promise.all(chainIds.map((chainId) => isDeployed(network, chainId, contracts)));
    if (deployed.every(Boolean)) return contracts;
  }
  return requireDeployed(network, chainIds, contractsOf(network));
}

/** Returns the given version, or throws an error that names the first rollup that lacks it. */
export async function requireDeployed(network: Network, chainIds: number[], contracts: Contracts): Promise<Contracts> {
  const deployed = await Promise.all(chainIds.map((chainId) => isDeployed(network, chainId, contracts)));
  if (deployed.includes(false)) throw lacking(chainIds[deployed.indexOf(false)], contracts);
  return contracts;
}

/** Asks for the bridge alone, because it cannot be deployed without its Orders. */
export function isDeployed(network: Network, chainId: number, { bridge }: Contracts): Promise<boolean> {
  return hasCode(network, chainId, bridge);
}

/** Returns whether a rollup has a contract at an address that never loses its code. */
export async function hasCode(network: Network, chainId: number, address: Address): Promise<boolean> {
  return await remembered(network, ['code', chainId, address], async () =>
    (await rollupClient(network, chainId).getCode({ address }) ? true : undefined)) ?? false;
}

/** Describes a token if a bridge of any version has minted it. */
export async function wrapperAt(network: Network, chainId: number, token: Address): Promise<Wrapper | undefined> {
  if (token === zeroAddress) return undefined;
  const rollup = rollupClient(network, chainId);
  return await remembered(network, ['wrapper', chainId, token], async () => {
    const code = await rollup.getCode({ address: token });
    if (!code) return undefined;
    const contracts = allVersions(network).find(({ bridge }) => code === cloneCode(bridge, WRAPPER_CODE));
    if (!contracts || !await isDeployed(network, chainId, contracts)) return false;
    const [home, atHome] = await rollup.readContract({
      address: contracts.bridge, abi: bridgeAbi, functionName: 'originOf', args: [token],
    });
    return home !== 0n && { contracts, home: Number(home), atHome };
  }) || undefined;
}

/** Describes the wrapper that a reserve exchanges. It returns undefined for any other contract. */
export async function wrapperIn(network: Network, chainId: number, address: Address): Promise<Wrapper | undefined> {
  const token = await remembered(network, ['reserve', chainId, address], () =>
    rollupClient(network, chainId).readContract({ address, abi: reserveAbi, functionName: 'wrapper' }).catch(absent));
  return token && wrapperAt(network, chainId, token);
}

/** Computes the address of a token's wrapper on all other rollups. */
export function wrapperOf({ bridge }: Contracts, home: number, token: Address): Address {
  return cloneOf(bridge, WRAPPER_CODE, home, token);
}

/** Computes the address of an owner's remote account on all other rollups. */
export function accountOf({ bridge }: Contracts, home: number, owner: Address): Address {
  return cloneOf(bridge, ACCOUNT_CODE, home, owner);
}

/**
 * Checks that the rollups have the bridge or the Orders that a call goes to, that it names no other's wrapper, and that
 * its transfer causes no loss.
 *
 * @param hasMinimum whether the call is part of an order that has a minimum output
 */
export async function checkTarget(
  network: Network,
  call: { chainId: number; to: Address; data: Hex },
  hasMinimum = false,
): Promise<void> {
  const { chainId, to, data } = call;
  const called = allVersions(network).find((it) => isAddressEqual(it.bridge, to) || isAddressEqual(it.orders, to));
  if (!called) return;
  const transfer = isAddressEqual(called.bridge, to) ? transferIn(data) : undefined;
  const wrapper = transfer && await wrapperAt(network, chainId, transfer.token);
  if (wrapper && wrapper.contracts.version !== called.version) throw otherVersion(wrapper, called);
  const [, peerHasIt] = await Promise.all([
    requireDeployed(network, [chainId], called),
    // If the peer is unknown or down, the simulation says so more clearly.
    !transfer || isDeployed(network, transfer.peer, called).catch(() => true),
  ]);
  if (transfer && !peerHasIt) throw lacking(transfer.peer, called);
  if (!transfer?.amount) return;
  const { token, peer, minimum } = transfer;
  if (!wrapper) await requireSoundDeposit(network, called, { home: chainId, atHome: token, peer });
  else if (!hasMinimum && !minimum) await requireFullPayout(network, wrapper, chainId);
}

/** Creates the error for a wrapper, or its reserve, that is used with another version than its own. */
export function otherVersion({ contracts: own, home, atHome }: Wrapper, used: Contracts): VersionError {
  return new VersionError(`This call uses version ${used.version} of the bridge, but names version ${own.version}'s `
    + `wrapper ${wrapperOf(own, home, atHome)} or a reserve of it.`, own.version);
}

/** Returns a cached fact, or looks it up. A result of undefined may still change, and is not cached. */
export async function remembered<T>(network: Network, subject: unknown[], lookUp: () => Promise<T>): Promise<T> {
  const known = facts.get(network) ?? new Map<string, unknown>();
  facts.set(network, known);
  const key = [network.url, ...subject].join().toLowerCase();
  if (known.has(key)) return known.get(key) as T;
  const fact = await lookUp();
  if (fact !== undefined) known.set(key, fact);
  if (known.size > MAX_REMEMBERED) known.clear();
  return fact;
}

function lacking(chainId: number, { version }: Contracts): VersionError {
  return new VersionError(`Rollup ${chainId} does not have version ${version} of Orders and the bridge. `
    + 'Check your `mailbox`, or ask its admin to deploy them.', version, chainId);
}

function transferIn(data: Hex): { peer: number; token: Address; amount?: bigint; minimum?: bigint } | undefined {
  try {
    const { functionName, args } = decodeFunctionData({ abi: bridgeAbi, data });
    if (functionName === 'sendAndCall') return { ...args[0], peer: Number(args[0].chainId) };
    if (functionName === 'introduce') return { peer: Number(args[0]), token: zeroAddress };
    return functionName === 'send' ? { peer: Number(args[0]), token: args[1], amount: args[2] } : undefined;
  } catch {
    return undefined;
  }
}

function cloneOf(bridge: Address, nonce: bigint, home: number, address: Address): Address {
  return getCreate2Address({
    from: bridge,
    salt: keccak256(encodeAbiParameters(parseAbiParameters('uint256, address'), [BigInt(home), address])),
    bytecode: concat(['0x3d602d80600a3d3981f3', cloneCode(bridge, nonce)]),
  });
}

/** Returns the code of an ERC-1167 clone of a contract that the bridge has created. */
function cloneCode(bridge: Address, nonce: bigint): Hex {
  const original = getCreateAddress({ from: bridge, nonce }).toLowerCase() as Hex;
  return concat(['0x363d3d373d3d3d363d73', original, '0x5af43d82803e903d91602b57fd5bf3']);
}
