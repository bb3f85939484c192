// Finds an order's `OrderExecuted` event in an xT.
import { type Address, type Hash, type Hex, type Log, isAddress, isAddressEqual, parseEventLogs } from 'viem';
import { BadResponseError } from './errors.js';
import { type CommittedXt, waitForXt } from './follow.js';
import { ordersAbi } from './generated.js';
import { type Network, rollupClient } from './network.js';

/** The xT in which an order has run. */
export type CommittedOrder = CommittedXt & {
  /** The return data of the contract function that the order called, for `decodeFunctionResult`. */
  returned: Hex;
};

/**
 * Identifies an order's event. `nonce` is Permit2's or the order's ID, and `spender` must emit the event. With a
 * `hash`, only that transaction counts.
 */
export type Execution = { chainId: number; user: Address; nonce: bigint; spender: Address; hash?: Hash };

/**
 * Reads an order's return data from its event. Throws if the xT has no such event, which means that the relayer
 * reported an unrelated xT.
 */
export async function returnedBy(network: Network, execution: Execution, xt: CommittedXt, signal: AbortSignal) {
  const { chainId } = execution;
  for (const { hash, logs, logsCut } of xt.results.find((leg) => leg.chainId === chainId)?.transactions ?? []) {
    if (execution.hash && execution.hash !== hash) continue;
    let returned = returnedIn(logs, execution);
    if (!returned && logsCut) {
      await waitForXt(network, { xtId: xt.xtId, signal });
      const receipt = await rollupClient(network, chainId).waitForTransactionReceipt({ hash });
      returned = returnedIn(receipt.logs, execution);
    }
    if (returned) return returned;
  }
  throw new BadResponseError(`The relayer named the xT ${xt.xtId}, which does not hold your order.`);
}

/** Returns an order's return data, if its event is among the logs. */
export function returnedIn(all: Log[], { user, nonce, spender }: Execution): Hex | undefined {
  const logs = all.filter(({ address }) => isSame(address, spender));
  return parseEventLogs({ abi: ordersAbi, eventName: 'OrderExecuted', args: { user, nonce }, logs }).at(0)?.args.result;
}

/** Compares a value from a response with an address. */
export function isSame(value: unknown, address: Address): boolean {
  return typeof value === 'string' && isAddress(value, { strict: false }) && isAddressEqual(value, address);
}
