import type { Abi, Address, Client, ContractFunctionName, Hash } from 'viem';
import { getRemoteAccount } from './account.js';
import { type OpenOrderReference, waitForOpenOrder } from './escrow.js';
import type { CommittedOrder } from './executed.js';
import { type CommittedXt, type WaitOptions, type WatchXtParameters, waitForXt, watchXt } from './follow.js';
import { type GetOrdersParameters, type GetXtsParameters, type Page, getOrders, getXts } from './history.js';
import type { TimeoutOptions } from './http.js';
import * as check from './input.js';
import { type MigrateParameters, migrateWrapper } from './migrate.js';
import { type Network, versionOf } from './network.js';
import { type OpenOptions, type OpenOrder, type RefundOptions, buildOpenOrder } from './open.js';
import type { Schemas } from './openapi.js';
import { type SentOrder, type SignedOrder, sendOrder, signOrder, waitForOrder } from './order.js';
import { type PendingOrder, getPendingOrders } from './pending.js';
import { type OrderQuote, quoteOrder } from './quote.js';
import { type Route, type RouteParameters, type RouteQuote, buildRoute, quoteRoute } from './route.js';
import type { OrderParameters } from './terms.js';
import { throwPrintable } from './text.js';
import {
  type PrepareXtParameters, type PreparedXt, type QuoteOptions, type SignedXt, type Signers, type XtQuote, prepareXt,
  quoteXt, sendXt, sendXtSync, signXt, simulateXt,
} from './xt.js';

type FunctionName<abi extends Abi> = ContractFunctionName<abi, 'nonpayable' | 'payable'>;

export type SuperblockActions = {
  /**
   * Simulates the calls together, and validates the transactions that the network proposes for them. Each result is
   * another xT, also for equal calls.
   *
   * @returns the unsigned transactions, for `signXt`.
   * @example
   * const prepared = await client.prepareXt({
   *   calls: [{ to: bridge, abi: bridgeAbi, functionName: 'send', args: [88888n, token, amount, recipient] }],
   * });
   */
  prepareXt<const calls extends readonly unknown[]>(parameters: PrepareXtParameters<calls>): Promise<PreparedXt>;

  /**
   * Prepares the calls, and returns their decoded results and their fee. Nothing is signed.
   *
   * @returns what the calls would return and cost now.
   * @example
   * const { results, fee } = await client.quoteXt({
   *   calls: [{ to: bridge, abi: bridgeAbi, functionName: 'send', args: [88888n, token, amount, recipient] }],
   * });
   */
  quoteXt<const calls extends readonly unknown[]>(parameters: PrepareXtParameters<calls>): Promise<XtQuote<calls>>;

  /**
   * Checks the binding, and signs every transaction with a local account, for the mailbox of your `Network`. It throws
   * `UnsafeAloneError` if a transaction could also run without the xT, unless you set `allowUnsafeAlone`.
   *
   * @returns the signed xT, for `simulateXt` or `sendXt`.
   * @example
   * const xt = await client.signXt({ prepared });
   */
  signXt(parameters: { prepared: PreparedXt } & Signers): Promise<SignedXt>;

  /**
   * Simulates a signed xT on the rollups' latest blocks, and throws `XtFailedError` if it would not commit.
   *
   * @returns the xT's id, and the transactions that could also run without it.
   * @example
   * const { xtId, unsafeAlone } = await client.simulateXt({ xt });
   */
  simulateXt(parameters: { xt: SignedXt; abi?: Abi }): Promise<Pick<PreparedXt, 'unsafeAlone'> & { xtId: Hash }>;

  /**
   * Submits an xT and returns its id. Given calls, it prepares and signs them first, as `signXt` does. If a response is
   * lost, it sends the same bytes again until the queue responds. `timeout` and `signal` limit the submission.
   *
   * @returns the xT's id as soon as the queue has it. The xT may still fail, so call `waitForXt`.
   * @example
   * const xtId = await client.sendXt({
   *   calls: [{ to: bridge, abi: bridgeAbi, functionName: 'send', args: [88888n, token, amount, recipient] }],
   * });
   */
  sendXt<const calls extends readonly unknown[]>(
    parameters: ((PrepareXtParameters<calls> & Signers) | { xt: SignedXt }) & TimeoutOptions,
  ): Promise<Hash>;

  /**
   * Submits an xT as `sendXt` does, and waits as `waitForXt` does. That usually takes one request, so prefer it to
   * calling both. `timeout` and `signal` limit the submission and the wait together.
   *
   * @returns the xT with its newest results.
   * @example
   * const { xtId, results } = await client.sendXtSync({
   *   calls: [{ to: bridge, abi: bridgeAbi, functionName: 'send', args: [88888n, token, amount, recipient] }],
   * });
   */
  sendXtSync<const calls extends readonly unknown[]>(
    parameters: ((PrepareXtParameters<calls> & Signers & QuoteOptions) | { xt: SignedXt }) & WaitOptions,
  ): Promise<CommittedXt>;

  /**
   * Waits until an xT reaches the status `until`. Throws `XtFailedError` if the xT ends without effect, and
   * `XtBrokenError` if one of its rollups has lost its leg.
   *
   * @returns the xT with its newest results.
   * @example
   * const { results } = await client.waitForXt({ xtId });
   */
  waitForXt(parameters: { xtId: Hash } & WaitOptions): Promise<CommittedXt>;

  /**
   * Reports each change of an xT, including corrected results.
   *
   * @returns a function that stops the reports.
   * @example
   * const stop = client.watchXt({ xtId, onChange: (xt) => console.log(xt.status), onError: console.error });
   */
  watchXt(parameters: WatchXtParameters): () => void;

  /**
   * Returns the account that holds the client's tokens and positions on the other rollups, and makes its routes' calls.
   * Each version of the bridge gives the user one. Without a pin, this is the oldest that the user has used, or else
   * the newest.
   *
   * @returns one address, which is the same on every other rollup, and for a key, a wallet and an order alike.
   * @example
   * const account = await client.getRemoteAccount();
   */
  getRemoteAccount(parameters?: {
    /** The rollup on which to look for an older account; by default every other rollup. */
    chainId?: number;
  }): Promise<Address>;

  /**
   * Builds a call of the bridge that takes tokens to another rollup, makes a list of calls there, and brings the
   * proceeds home. It adds the reserves that `deliver` and `proceedsToken` need, or throws `NoReserveError`. Nothing is
   * signed.
   *
   * @returns the route, to show to the user, and to quote and send as an order or as an xT.
   * @example
   * const route = await client.buildRoute({
   *   chainId: 88888,
   *   spend: { token, amount },
   *   deliver: { token, receiver: recipient },
   * });
   * const { fee } = await client.quoteOrder(route.order());
   */
  buildRoute(parameters: RouteParameters): Promise<Route>;

  /**
   * Simulates a route on its destination, and throws `XtFailedError` if a call fails there. The client needs no
   * account, and the sender needs no funds. The result leaves out gas and the relayer's fee.
   *
   * @returns what the route would spend, bring home and leave in the remote account now.
   * @example
   * const { spent, leftBehind } = await client.quoteRoute({
   *   chainId: 88888,
   *   spend: { token },
   *   deliver: { token, amount },
   * });
   */
  quoteRoute(parameters: RouteParameters): Promise<RouteQuote>;

  /**
   * Exchanges an older bridge's wrapper for the newest bridge's. One xT sends it home and bridges it again. The client
   * needs a local account with ether on both rollups.
   *
   * @returns the xT, and the new wrapper's address.
   * @example
   * const { wrapper } = await client.migrateWrapper({ token: olderWrapper });
   */
  migrateWrapper(parameters: MigrateParameters & WaitOptions): Promise<CommittedXt & { wrapper: Address }>;

  /**
   * Simulates an order before the user signs or opens it. It throws `XtFailedError` if the app's call would fail or
   * would miss `receive`, and `RequestFailedError` if the relayer would refuse the order.
   *
   * @returns the app's return value and the relayer's fee.
   * @example
   * const { result, fee } = await client.quoteOrder({
   *   address: bridge,
   *   abi: bridgeAbi,
   *   functionName: 'send',
   *   args: [88888n, token, amount, recipient],
   *   spend: { token, amount },
   * });
   */
  quoteOrder<const abi extends Abi, name extends FunctionName<abi>>(
    parameters: OrderParameters<abi, name> & {
      /** Quotes an order for `buildOpenOrder`, which may spend ether. */
      onchain?: boolean;
      /** Accepts a `receive` that the order would miss now. */
      limitOrder?: boolean;
    },
  ): Promise<OrderQuote<abi, name>>;

  /**
   * Checks the relayer's fee, lets Permit2 move the token if it may not yet, and has the user sign the order. It
   * throws `WalletError` if the wallet or the token cannot do that, or if the receiver does not exist.
   *
   * @returns the signed order, for `sendOrder`.
   * @example
   * const signed = await client.signOrder({
   *   address: bridge,
   *   abi: bridgeAbi,
   *   functionName: 'send',
   *   args: [88888n, token, amount, recipient],
   *   spend: { token, amount },
   *   maxFee: fee,
   * });
   */
  signOrder<const abi extends Abi, name extends FunctionName<abi>>(
    parameters: OrderParameters<abi, name> & TimeoutOptions,
  ): Promise<SignedOrder>;

  /**
   * Gives an order to the relayer. Unless it is signed already, the user signs it first. If a response is lost, it
   * sends the same order again until the relayer responds. It throws `OrderRefusedError` if the relayer refuses it.
   *
   * @returns the order and its first xT, for `waitForOrder`.
   * @example
   * const sent = await client.sendOrder({
   *   address: bridge,
   *   abi: bridgeAbi,
   *   functionName: 'send',
   *   args: [88888n, token, amount, recipient],
   *   spend: { token, amount },
   *   maxFee: fee,
   * });
   */
  sendOrder<const abi extends Abi, name extends FunctionName<abi>>(
    parameters: (OrderParameters<abi, name> | { signed: SignedOrder; abi?: Abi }) & TimeoutOptions,
  ): Promise<SentOrder>;

  /**
   * Resubmits the order until one of its xTs reaches the status `until`, or until the relayer refuses it. It needs only
   * `signed`, so it also resumes after a `WaitTimeoutError`. It follows an on-chain order from `getPendingOrders` as
   * `waitForOpenOrder` does.
   *
   * @returns the xT that has committed, and the app's return data.
   * @example
   * const { xtId, returned } = await client.waitForOrder(sent);
   */
  waitForOrder(parameters: { signed: PendingOrder; xtId?: Hash; abi?: Abi } & WaitOptions): Promise<CommittedOrder>;

  /**
   * Lists the signed and on-chain orders of the client's account whose outcome no wait has reported, also from before a
   * reload and from other tabs. It reads the network's `storage`, and makes no request.
   *
   * @returns the orders, the oldest first.
   * @example
   * for (const signed of client.getPendingOrders()) await client.waitForOrder({ signed });
   */
  getPendingOrders(): PendingOrder[];

  /**
   * Builds the ordinary calls with which any wallet opens an order on chain and puts its input in escrow. It checks the
   * order and the relayer's fees as `signOrder` does, and stores the order. Nothing is signed or sent.
   *
   * @returns the calls, for `sendTransaction`, `sendCalls`, a Safe's batch or a user operation.
   * @example
   * const { fee } = await client.quoteOrder({ ...route.order(minimum), onchain: true });
   * const order = await client.buildOpenOrder({ ...route.order(minimum), maxFee: fee });
   * await client.sendCalls({ calls: order.calls });
   */
  buildOpenOrder<const abi extends Abi, name extends FunctionName<abi>>(
    parameters: OrderParameters<abi, name> & OpenOptions & RefundOptions & TimeoutOptions,
  ): Promise<OpenOrder>;

  /**
   * Waits until the rollup shows an on-chain order as filled, and its xT has reached the status `until`. It throws
   * `OrderRefundedError` if the order was refunded instead, `OrderStuckError` if nobody refunds it, and
   * `OrderNotOpenedError` if the transaction has not opened it. Pass the result of `buildOpenOrder`, a transaction's
   * `hash`, or both.
   *
   * @returns the xT that has committed, and the app's return data.
   * @example
   * const { xtId, returned } = await client.waitForOpenOrder({ ...order, hash });
   */
  waitForOpenOrder(parameters: OpenOrderReference & WaitOptions): Promise<CommittedOrder & { orderId: Hash }>;

  /**
   * Lists a user's signed and on-chain orders as the relayer reports them, with their amounts, fees and refunds.
   *
   * @returns one page of orders, newest first.
   * @example
   * const { items, next } = await client.getOrders({ limit: 20 });
   */
  getOrders(parameters?: GetOrdersParameters): Promise<Page<Schemas['OrderReport']>>;

  /**
   * Lists the xTs that an account has sent or that have paid it. A page may be short although `next` is present.
   *
   * @returns one page of xTs, newest first.
   * @example
   * const { items, next } = await client.getXts({ since: new Date('2027-01-01') });
   */
  getXts(parameters?: GetXtsParameters): Promise<Page<Schemas['XtReport']>>;
};

/**
 * Adds the SDK's methods for xTs and orders to a viem client.
 *
 * @param network The network, such as `devnet`.
 * @returns the argument for `client.extend`.
 * @example
 * import { defineRollup, devnet, superblockActions } from '@superblock/sdk';
 * import { createWalletClient, http } from 'viem';
 *
 * const client = createWalletClient({ account, chain: defineRollup(devnet, 77777), transport: http() })
 *   .extend(superblockActions(devnet));
 */
export function superblockActions(network: Network) {
  check.address(network.mailbox, 'mailbox');
  versionOf(network);
  return (client: Client): SuperblockActions => ({
    prepareXt: (parameters) => prepareXt(client, network, parameters).catch(throwPrintable),
    quoteXt: (parameters) => quoteXt(client, network, parameters).catch(throwPrintable),
    signXt: (parameters) => signXt(client, network, parameters).catch(throwPrintable),
    simulateXt: (parameters) => simulateXt(network, parameters).catch(throwPrintable),
    sendXt: (parameters) => sendXt(client, network, parameters).catch(throwPrintable),
    sendXtSync: (parameters) => sendXtSync(client, network, parameters).catch(throwPrintable),
    waitForXt: (parameters) => waitForXt(network, parameters).catch(throwPrintable),
    watchXt: (parameters) => watchXt(network, parameters),
    getRemoteAccount: (parameters) => getRemoteAccount(client, network, parameters).catch(throwPrintable),
    buildRoute: (parameters) => buildRoute(client, network, parameters).catch(throwPrintable),
    quoteRoute: (parameters) => quoteRoute(client, network, parameters).catch(throwPrintable),
    migrateWrapper: (parameters) => migrateWrapper(client, network, parameters).catch(throwPrintable),
    quoteOrder: (parameters) =>
      quoteOrder(client, network, parameters as OrderParameters).catch(throwPrintable) as Promise<never>,
    signOrder: (parameters) => signOrder(client, network, parameters as OrderParameters).catch(throwPrintable),
    sendOrder: (parameters) => sendOrder(client, network, parameters as OrderParameters).catch(throwPrintable),
    waitForOrder: (parameters) => waitForOrder(client, network, parameters).catch(throwPrintable),
    getPendingOrders: () => getPendingOrders(client, network),
    buildOpenOrder: (parameters) =>
      buildOpenOrder(client, network, parameters as OrderParameters).catch(throwPrintable),
    waitForOpenOrder: (parameters) => waitForOpenOrder(client, network, parameters).catch(throwPrintable),
    getOrders: (parameters) => getOrders(client, network, parameters).catch(throwPrintable),
    getXts: (parameters) => getXts(client, network, parameters).catch(throwPrintable),
  });
}
