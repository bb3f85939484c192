// Builds the calls that open an order on chain.
import {
  type Abi, type Address, type Client, type Hash, type Hex, bytesToBigInt, encodeAbiParameters, encodeFunctionData,
  erc20Abi, getAbiItem, keccak256, maxUint96, zeroAddress,
} from 'viem';
import { approvalsFor } from './approval.js';
import { InvalidInputError, RequestFailedError } from './errors.js';
import { ordersAbi } from './generated.js';
import { type TimeoutOptions, limited } from './http.js';
import * as check from './input.js';
import { type Network, rollupClient, timeOf } from './network.js';
import { feeWithin, quoteFor, requireContracts } from './quote.js';
import { requireReceivers } from './receiver.js';
import { DEFAULT_SECONDS, type OrderParameters, checkDeadline, checkOrder, orderOf, termsOf } from './terms.js';
import { abortable } from './wallet.js';

/** Orders refuses a deadline that is further away than this. */
const MAX_SECONDS = 7 * 24 * 3600;

export type RefundOptions = {
  /**
   * The most that a refund may cost, in the token that the order spends. It defaults to 1 % of `spend.amount`, plus
   * `maxFee` unless the fee comes from the proceeds.
   */
  maxRefundFee?: bigint;
};

/** An order that is ready to be opened on chain. */
export type OpenOrder = {
  /** The calls that the user's own account must make, in order: any `approve` that is needed, and then `open`. */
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

type OpenParameters = OrderParameters & RefundOptions & TimeoutOptions;

export async function buildOpenOrder(client: Client, network: Network, parameters: OpenParameters): Promise<OpenOrder> {
  checkOrder(parameters, { maxRefundFee: check.optional(check.amount) });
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

  const quote = await quoteFor(network, terms, parameters, signal);
  const fee = feeWithin(quote, parameters);
  const amount = feeFromProceeds ? forApp : forApp + fee;
  // Without a cap, a relayer could keep the whole input by quoting it as the refund's fee and never running the order.
  const ownFee = feeFromProceeds ? 0n : BigInt(parameters.maxFee ?? 0n);
  const { maxRefundFee = ownFee + forApp / 100n } = parameters;
  const refundFee = [quote.refundFee, BigInt(maxRefundFee), amount, maxUint96]
    .reduce((least, each) => (each < least ? each : least));

  const order = orderOf(terms, quote.relayer, fee);
  const nonce = bytesToBigInt(crypto.getRandomValues(new Uint8Array(32)));
  const onchain = {
    token, amount, nonce, fillDeadline, refundFee, order: { ...order, receiveChainId: BigInt(order.receiveChainId) },
  };
  const allowance = { chainId, token, owner: user, spender: orders, amount };
  const approvals = token === zeroAddress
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
  return { calls, orderId, fee, refundFee, fillDeadline, abi };
}
