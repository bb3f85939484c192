// Finds the remote account that a user already has. Only its owner's route deploys one, so no stranger can select it.
import { type Address, BaseError, type Client, erc20Abi, zeroAddress } from 'viem';
import { request } from './http.js';
import * as check from './input.js';
import { type Network, rollupClient } from './network.js';
import { type Contracts, accountOf, allVersions, contractsOf, deployedOn, hasCode, isDeployed } from './versions.js';
import { absent } from './wallet.js';

/** An address, and the rollup from which it commands its remote accounts. */
export type Owner = { home: number; owner: Address };

const checkParameters = check.fields({ chainId: check.optional(check.chainId) });

export async function getRemoteAccount(client: Client, network: Network, parameters: { chainId?: number } = {}) {
  checkParameters(parameters, '');
  const user = ownerOf(client);
  const given = parameters.chainId === undefined ? undefined : [parameters.chainId];
  const older = network.version ? [] : allVersions(network).slice(0, -1);
  const hasOlder = (await Promise.all(older.map((it) => isDeployed(network, user.home, it)))).includes(true);
  const peers = hasOlder ? given ?? await peersOf(network, user.home) : [];
  const used = await Promise.all(peers.map((chainId) => accountVersion(network, user, chainId)));
  const contracts = older.find(({ version }) => used.some((it) => it?.version === version))
    ?? await deployedOn(network, [user.home, ...given ?? []]);
  return accountOf(contracts, user.home, user.owner);
}

/**
 * Returns the oldest version in which the owner has an account on a rollup, unless that is the newest version.
 *
 * @param withdrawn returns the token that a route withdraws. An older account is skipped if only the newest holds it.
 */
export async function accountVersion(
  network: Network,
  { home, owner }: Owner,
  chainId: number,
  withdrawn?: (contracts: Contracts) => Address,
): Promise<Contracts | undefined> {
  const newest = contractsOf({ mailbox: network.mailbox });
  for (const contracts of allVersions(network).slice(0, -1)) {
    if (!await hasCode(network, chainId, accountOf(contracts, home, owner))) continue;
    if (!withdrawn) return contracts;
    const holds = async (it: Contracts) =>
      await balanceOf(network, chainId, accountOf(it, home, owner), withdrawn(it)) > 0n;
    if (await holds(contracts) || !await holds(newest)) return contracts;
  }
  return undefined;
}

/** Returns the client's rollup, and the given sender or else the client's account. */
export function ownerOf({ account, chain }: Client, owner = account?.address): Owner {
  if (!owner || !chain) throw new BaseError('This action needs a client with an account and a chain.');
  return { home: chain.id, owner };
}

/** Lists the other rollups that are active. */
async function peersOf(network: Network, home: number): Promise<number[]> {
  const { rollups } = await request(network, 'rollups');
  return rollups.filter(({ chainId, active }) => active && chainId !== home).map(({ chainId }) => chainId);
}

/** Returns an account's balance of a token or of ether, which is zero if the token is not deployed. */
export async function balanceOf(network: Network, chainId: number, account: Address, token: Address): Promise<bigint> {
  const rollup = rollupClient(network, chainId);
  if (token === zeroAddress) return rollup.getBalance({ address: account });
  const call = { address: token, abi: erc20Abi, functionName: 'balanceOf', args: [account] } as const;
  return await rollup.readContract(call).catch(absent) ?? 0n;
}
