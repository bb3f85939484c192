// Chooses the Permit2 nonces of orders. An order that the relayer has refused stays valid until its deadline, and
// anybody who has seen it can run it. The user's next order takes over its nonce, so that only one of the two can run.
import { bytesToBigInt, parseAbi } from 'viem';
import { type Network, getAddresses, rollupClient } from './network.js';
import type { SignedOrder } from './order.js';
import { type User, forgetExpired, record, refusedOrders } from './pending.js';

const permit2Abi = parseAbi(['function nonceBitmap(address owner, uint256 word) view returns (uint256)']);

/** The refused orders' nonces for which a wallet is prompting, so that concurrent orders do not share one. */
const prompting = new Set<bigint>();

/**
 * Signs with the nonce of a refused order that can still run, or else with a random nonce, and stores the order.
 *
 * @param now the rollup's time in Unix seconds
 */
export async function withNextNonce(
  network: Network,
  owner: User,
  now: number,
  sign: (nonce: bigint) => Promise<SignedOrder>,
): Promise<SignedOrder> {
  forgetExpired(network, owner, now);
  const nonce = refusedOrders(network, owner).map(({ permit }) => BigInt(permit.nonce)).find((it) => !prompting.has(it))
    ?? bytesToBigInt(crypto.getRandomValues(new Uint8Array(32)));
  prompting.add(nonce);
  try {
    const signed = await sign(nonce);
    record(network, signed, 'pending');
    return signed;
  } finally {
    prompting.delete(nonce);
  }
}

/** Returns whether the rollup has consumed a Permit2 nonce. */
export async function isNonceUsed(network: Network, { chainId, user, nonce }: User & { nonce: bigint }) {
  const bitmap = await rollupClient(network, chainId).readContract({
    address: getAddresses(network).permit2,
    abi: permit2Abi,
    functionName: 'nonceBitmap',
    args: [user, nonce >> 8n],
  });
  return (bitmap >> (nonce & 0xffn)) % 2n === 1n;
}
