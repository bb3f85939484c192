// Builds the calls that open an order on chain.
import {
  type Abi, type Address, type Client, type Hash, type Hex, bytesToBigInt, encodeAbiParameters, encodeFunctionData,
  erc20Abi, getAbiItem, keccak256, maxUint96, zeroAddress,
} from 'viem';
import { approvalsFor } from './approval.js';
import { InvalidInputError, RequestFailedError, XtFailedError } from './errors.js';
import { ordersAbi } from './generated.js';
import { type TimeoutOptions, limited } from './http.js';
import * as check from './input.js';
import { type Network, rollupClient, timeOf } from './network.js';
import { forgetExpired, record } from './pending.js';
import { feeWithin, quoteFor, relayerFor, requireContracts } from './quote.js';
import { requireReceivers } from './receiver.js';
import { DEFAULT_SECONDS, type OrderParameters, checkDeadline, checkOrder, orderOf, termsOf } from './terms.js';
import { abortable } from './wallet.js';

/** Orders refuses a deadline that is further away than this. */
const MAX_SECONDS = 7 * 24 * 3600;

export type RefundOptions = {
  /**
   * The most that a refund may cost, in the token that the order spends. A refund never costs more than `maxFee`. If
   * the fee comes from the proceeds, `maxFee` is in another token, so only this limit applies, by default zero.
   */
  maxRefundFee?: bigint;
};

export type OpenOptions = {
  /** Accepts a `receive` that the order would miss now. Its input then waits in escrow, at most until the deadline. */
  limitOrder?: boolean;
  /**
   * Says that the order relies on earlier calls of its batch, which no quote sees, for example to get its input. If
   * the order would fail without them, other than by missing `receive`, it is built all the same and offers `maxFee`.
   */
  inBatch?: boolean;
};

/** An order that is ready to be opened on chain. */
export type OpenOrder = {
  /** The rollup on which the order is opened. */
  chainId: number;
  /** The account that must open the order. */
  user: Address;
  /** The calls that the user's own account must make, in order: a token's `approve`, and then `open`. */
  calls: { to: Address; data: Hex; value: bigint }[];
  /** The order's ID, which does not depend on the transaction that opens it. */
  orderId: Hash;
  /** What the relayer gets if the order runs. */
  fee: bigint;
  /** What is deducted from a refund, in the token that the order spends. */
  refundFee: bigint;
  /** The Unix time until which the order can be opened and can run. After it, the order is refunded. */
  fillDeadline: number;
  /** The order's ABI, with which `waitForOpenOrder` decodes errors. */
  abi: Abi;
};

type OpenParameters = OrderParameters & OpenOptions & RefundOptions & TimeoutOptions;

export async function buildOpenOrder(client: Client, network: Network, parameters: OpenParameters): Promise<OpenOrder> {
  const flag = check.optional(check.boolean);
  checkOrder(parameters, { maxRefundFee: check.optional(check.amount), limitOrder: flag, inBatch: flag });
  return limited(
    parameters,
    (signal) => abortable(() => build(client, network, parameters, signal), signal),
    (cause) => new RequestFailedError(`${network.url} did not respond in time.`, { cause }),
  );
}

async function build(client: Client, network: Network, parameters: OpenParameters, signal: AbortSignal) {
  const terms = await termsOf(client, network, parameters, true);
  const { account, chainId, user, token, forApp, feeFromProceeds, contracts: { orders } } = terms;
  // An EIP-7702 account is a smart account to viem, but its key works on every rollup.
  const isSmart = account.type === 'smart' && !account.authorization;
  const [now] = await Promise.all([
    timeOf(network, chainId), requireContracts(network, terms), requireReceivers(network, terms, isSmart),
  ]);
  checkDeadline(parameters, terms, now);
  const { deadline: fillDeadline = now + DEFAULT_SECONDS, abi } = parameters;
  if (fillDeadline > now + MAX_SECONDS) {
    throw new InvalidInputError('deadline', `must be at most seven days after ${now}, the rollup's time`);
  }

  const { maxFee = 0n } = parameters;
  const quote = await quoteFor(network, terms, parameters, signal).catch(async (error) => {
    if (!parameters.inBatch || !mayPassInBatch(error)) throw error;
    const fee = BigInt(maxFee);
    return { relayer: await relayerFor(network, terms, signal), fee, leastFee: fee, refundFee: maxUint96 };
  });
  const fee = feeWithin(quote, parameters);
  const amount = feeFromProceeds ? forApp : forApp + fee;
  // Without a cap, a relayer could keep the whole input by quoting it as the refund's fee and never running the order.
  const { maxRefundFee = feeFromProceeds ? 0n : maxFee } = parameters;
  const limits = [quote.refundFee, maxRefundFee, ...feeFromProceeds ? [] : [maxFee], amount, maxUint96];
  const [refundFee] = limits.map(BigInt).sort((one, other) => Number(one - other));

  const order = orderOf(terms, quote.relayer, fee);
  const nonce = bytesToBigInt(crypto.getRandomValues(new Uint8Array(32)));
  const onchain = {
    token, amount, nonce, fillDeadline, refundFee, order: { ...order, receiveChainId: BigInt(order.receiveChainId) },
  };
  const allowance = { chainId, token, owner: user, spender: orders };
  // Today's allowance does not count, because an earlier call of the same batch or another order may spend it.
  const approvals = token === zeroAddress || amount === 0n
    ? []
    : await approvalsFor(rollupClient(network, chainId), allowance, 'Orders', [amount]);
  const calls = [
    ...approvals.map((value) => ({
      to: token, data: encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args: [orders, value] }), value: 0n,
    })),
    {
      to: orders,
      data: encodeFunctionData({ abi: ordersAbi, functionName: 'open', args: [onchain] }),
      value: token === zeroAddress ? amount : 0n,
    },
  ];
  const orderId = keccak256(encodeAbiParameters(
    [{ type: 'uint256' }, { type: 'address' }, ...getAbiItem({ abi: ordersAbi, name: 'orderIdOf' }).inputs],
    [BigInt(chainId), orders, user, onchain],
  ));
  const pending = { chainId, user, calls, orderId, fee, refundFee, fillDeadline };
  signal.throwIfAborted();
  forgetExpired(network, pending, now);
  record(network, pending, 'pending');
  return { ...pending, abi };
}

/** Returns whether earlier calls of a batch may remove the cause of a quote's refusal. */
function mayPassInBatch(error: unknown): boolean {
  if (error instanceof XtFailedError) return error.revert?.errorName !== 'ReceivedTooLittle';
  return error instanceof RequestFailedError && error.problem === 'balance-too-low';
}
