// Chooses the Permit2 nonces of orders. An order that the relayer has refused stays valid until its deadline, and
// anybody who has seen it can run it. The user's next order takes over its nonce, so that only one of the two can run.
import { type Address, bytesToBigInt, parseAbi } from 'viem';
import { type Network, getAddresses, rollupClient } from './network.js';
import type { SignedOrder } from './order.js';

const permit2Abi = parseAbi(['function nonceBitmap(address owner, uint256 word) view returns (uint256)']);

type Owner = { chainId: number; user: Address };

/** The deadline of each refused order, by its owner and its nonce. All of a program's clients share it. */
const refused = new Map<string, Map<bigint, bigint>>();

function refusedOf({ url }: Network, { chainId, user }: Owner): Map<bigint, bigint> {
  const key = `${url} ${chainId} ${user}`.toLowerCase();
  const deadlines = refused.get(key) ?? new Map<bigint, bigint>();
  refused.set(key, deadlines);
  return deadlines;
}

/**
 * Signs with the nonce of a refused order that can still run, or else with a random nonce.
 *
 * @param now the rollup's time in Unix seconds
 */
export async function withNextNonce<T>(
  network: Network,
  owner: Owner,
  now: number,
  sign: (nonce: bigint) => Promise<T>,
): Promise<T> {
  const deadlines = refusedOf(network, owner);
  for (const [nonce, deadline] of deadlines) {
    // Take the nonce before the wallet prompts, so that concurrent orders do not share it.
    deadlines.delete(nonce);
    if (deadline < now) continue;
    return sign(nonce).catch((error) => {
      deadlines.set(nonce, deadline);
      throw error;
    });
  }
  return sign(bytesToBigInt(crypto.getRandomValues(new Uint8Array(32))));
}

/** Offers a refused order's nonce to its user's next order. */
export function releaseNonce(network: Network, order: SignedOrder) {
  refusedOf(network, order).set(BigInt(order.permit.nonce), order.permit.deadline);
}

/** Keeps an order's nonce from further orders, because the order is being sent. */
export function reserveNonce(network: Network, order: SignedOrder) {
  refusedOf(network, order).delete(BigInt(order.permit.nonce));
}

/** Returns whether the rollup has consumed an order's nonce. */
export async function isNonceUsed(network: Network, { chainId, user, permit }: SignedOrder): Promise<boolean> {
  const nonce = BigInt(permit.nonce);
  const bitmap = await rollupClient(network, chainId).readContract({
    address: getAddresses(network).permit2,
    abi: permit2Abi,
    functionName: 'nonceBitmap',
    args: [user, nonce >> 8n],
  });
  return (bitmap >> (nonce & 0xffn)) % 2n === 1n;
}
