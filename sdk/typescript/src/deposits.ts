// Refuses the transfers that a bridge would accept although they cost somebody money: a deposit that only version 1
// takes, and a way home that pays less than its amount.
import {
  type Address, BaseError, type Hex, decodeErrorResult, encodeErrorResult, encodeFunctionData, erc20Abi, isHex,
  parseAbi, size, zeroAddress,
} from 'viem';
import { type Reason, RequestFailedError, XtFailedError } from './errors.js';
import { bridgeAbi } from './generated.js';
import { request } from './http.js';
import { type Network, rollupClient } from './network.js';
import { type Contracts, type Wrapper, contractsOf, isDeployed, wrapperOf } from './versions.js';
import { absent } from './wallet.js';

/** A token that a bridge locks on its home rollup for a peer. */
export type Deposit = { home: number; atHome: Address; peer: number };

/** The functions by which version 2 recognizes a rebasing token. See TokenProbes.sol. */
const rebasingAbi = parseAbi([
  'function scaledBalanceOf(address)', 'function sharesOf(address)', 'function rebasingCreditsPerToken()',
]);

/** Throws the error of version 2 if version 1 would take a token that rebases, or of which it holds too little. */
export async function requireSoundDeposit(network: Network, { version, bridge }: Contracts, deposit: Deposit) {
  const { home, atHome: token } = deposit;
  if (version > 1 || token === zeroAddress) return;
  const rollup = rollupClient(network, home);
  const probes = await Promise.all(rebasingAbi.map((probe) => {
    const data = encodeFunctionData({ abi: [probe], args: probe.inputs.map(() => token) } as never);
    return rollup.call({ to: token, data }).catch(absent);
  }));
  if (probes.some((response) => size(response?.data ?? '0x') >= 32)) {
    throw refusal(home, encodeErrorResult({ abi: bridgeAbi, errorName: 'RebasingToken', args: [token] }));
  }
  // Both amounts must come from one block, or a transfer between the reads would look like a loss.
  const [blockNumber, peers] = await Promise.all([rollup.getBlockNumber({ cacheTime: 0 }), peersOf(network, deposit)]);
  const [held, ...perPeer] = await Promise.all([
    rollup.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [bridge], blockNumber })
      .catch(absent),
    ...peers.map((peer) => rollup.readContract({
      address: bridge, abi: bridgeAbi, functionName: 'locked', args: [BigInt(peer), token], blockNumber,
    })),
  ]);
  const locked = perPeer.reduce((sum, each) => sum + each, 0n);
  if (held !== undefined && held < locked) {
    const args = [token, held, locked] as const;
    throw refusal(home, encodeErrorResult({ abi: bridgeAbi, errorName: 'TokenShortfall', args }));
  }
}

/** Returns whether a rollup has the newest bridge, and its admin has chosen no limit for a deposit's token there. */
export async function lacksLimit(network: Network, { home, atHome, peer }: Deposit): Promise<boolean> {
  const newest = contractsOf({ mailbox: network.mailbox });
  const sides = [[home, peer, atHome], [peer, home, wrapperOf(newest, home, atHome)]] as const;
  const deployed = await Promise.all(sides.map(([chainId]) => isDeployed(network, chainId, newest)));
  if (deployed.includes(false)) return false;
  const chosen = await Promise.all(sides.map(([chainId, other, token]) => rollupClient(network, chainId).readContract({
    address: newest.bridge, abi: bridgeAbi, functionName: 'hasLimit', args: [BigInt(other), token],
  })));
  return chosen.includes(false);
}

/** Throws if the bridge at a wrapper's home would pay only a share of its amount. Version 1 pays all or reverts. */
export async function requireFullPayout(network: Network, { contracts, home, atHome }: Wrapper, chainId: number) {
  if (contracts.version === 1 || atHome === zeroAddress) return;
  // No view has what is locked for all peers, but a deposit reverts with it before it takes anything.
  const args = [BigInt(chainId), atHome, 1n, atHome] as const;
  const data = encodeFunctionData({ abi: bridgeAbi, functionName: 'send', args });
  const revertData = await rollupClient(network, home).call({ to: contracts.bridge, data })
    .then(() => undefined, (error) => absent(error) ?? revertDataOf(error));
  if (revertData && errorNameOf(revertData) === 'TokenShortfall') {
    throw refusal(home, revertData, 'Going home now pays only that share. To accept it, name a minimum: `receive` in '
      + "an order, or a route's `returnToken`.");
  }
}

/** Returns what a failed `eth_call` has reverted with. */
export function revertDataOf(error: unknown): Hex | undefined {
  const dataOf = (cause: unknown) => (cause as { data?: Hex } | null)?.data;
  return error instanceof BaseError ? dataOf(error.walk((cause) => isHex(dataOf(cause)))) : undefined;
}

function errorNameOf(data: Hex): string | undefined {
  try {
    return decodeErrorResult({ abi: bridgeAbi, data }).errorName;
  } catch {
    return undefined;
  }
}

/** Lists all rollups for which a token may be locked, including those that have left. */
async function peersOf(network: Network, { peer }: Deposit): Promise<number[]> {
  const list = await request(network, 'rollups').catch((error) => {
    if (error instanceof RequestFailedError && error.status === 404) return undefined;
    throw error;
  });
  return [...new Set([peer, ...list?.rollups.map(({ chainId }) => chainId) ?? []])];
}

function refusal(chainId: number, revertData: Hex, advice?: string): XtFailedError {
  const summary = `Rollup ${chainId} refused.`;
  const reason: Reason = { kind: 'VOTED_DOWN', cause: 'EXECUTION_FAILED', summary, chains: [chainId], revertData };
  return new XtFailedError({ reason, advice });
}
