import type { Abi, Client, ContractFunctionName, Hash } from 'viem';
import { type CommittedXt, type WaitOptions, type WatchXtParameters, waitForXt, watchXt } from './follow.js';
import type { Patience } from './http.js';
import type { Network } from './network.js';
import {
  type CommittedOrder, type Executors, type OrderParameters, type OrderQuote, type SentOrder, type SignedOrder,
  getExecutors, quoteOrder, sendOrder, signOrder, waitForOrder,
} from './order.js';
import {
  type PrepareXtParameters, type PreparedXt, type SignedXt, type Signers, type XtQuote, prepareXt, quoteXt, sendXt,
  signXt, simulateXt,
} from './xt.js';

type FunctionName<abi extends Abi> = ContractFunctionName<abi, 'nonpayable' | 'payable'>;

export type SuperblockActions = {
  /** Has the network try the calls together, and checks the transactions that it proposes for them. */
  prepareXt<const calls extends readonly unknown[]>(parameters: PrepareXtParameters<calls>): Promise<PreparedXt>;

  /** Prepares the calls, and returns their decoded results and their fee. Nothing is signed. */
  quoteXt<const calls extends readonly unknown[]>(parameters: PrepareXtParameters<calls>): Promise<XtQuote<calls>>;

  /**
   * Checks the binding, and signs every transaction with a local account, for the mailbox of your `Network`. It throws
   * `UnsafeAloneError` if a transaction could also run without the xT, unless you set `allowUnsafeAlone`.
   */
  signXt(parameters: { prepared: PreparedXt } & Signers): Promise<SignedXt>;

  /** Tries a signed xT on the rollups' newest blocks, and throws `XtFailedError` if it would not commit. */
  simulateXt(parameters: { xt: SignedXt; abi?: Abi }): Promise<Pick<PreparedXt, 'unsafeAlone'> & { xtId: Hash }>;

  /** Submits an xT and returns its id. Given calls, it prepares and signs them first, as `signXt` does. */
  sendXt<const calls extends readonly unknown[]>(
    parameters: (PrepareXtParameters<calls> & Signers) | { xt: SignedXt },
  ): Promise<Hash>;

  /** Returns the xT with its newest results, or throws `XtFailedError`. */
  waitForXt(parameters: { xtId: Hash } & WaitOptions): Promise<CommittedXt>;

  /** Reports each change of an xT, corrections among them. Call the result to stop. */
  watchXt(parameters: WatchXtParameters): () => void;

  /** Returns the addresses that contracts see as `msg.sender` when the client's account sends an order. */
  getExecutors(): Promise<Executors>;

  /** Tries an order before the user signs it. It throws `XtFailedError` if the app's call would fail. */
  quoteOrder<const abi extends Abi, name extends FunctionName<abi>>(
    parameters: OrderParameters<abi, name>,
  ): Promise<OrderQuote<abi, name>>;

  /** Checks the relayer's fee, lets Permit2 move the token if it may not yet, and has the user sign the order. */
  signOrder<const abi extends Abi, name extends FunctionName<abi>>(
    parameters: OrderParameters<abi, name>,
  ): Promise<SignedOrder>;

  /** Gives an order to the relayer. Unless it is signed already, the user signs it first. */
  sendOrder<const abi extends Abi, name extends FunctionName<abi>>(
    parameters: (OrderParameters<abi, name> | { signed: SignedOrder; abi?: Abi }) & Patience,
  ): Promise<SentOrder>;

  /** Follows the order from xT to xT until one commits, or until the relayer refuses it. */
  waitForOrder(parameters: SentOrder & WaitOptions): Promise<CommittedOrder>;
};

/** Adds the actions to a viem client: `client.extend(superblockActions(network))`. */
export function superblockActions(network: Network) {
  return (client: Client): SuperblockActions => ({
    prepareXt: (parameters) => prepareXt(client, network, parameters),
    quoteXt: (parameters) => quoteXt(client, network, parameters),
    signXt: (parameters) => signXt(client, network, parameters),
    simulateXt: (parameters) => simulateXt(network, parameters),
    sendXt: (parameters) => sendXt(client, network, parameters),
    waitForXt: (parameters) => waitForXt(network, parameters),
    watchXt: (parameters) => watchXt(network, parameters),
    getExecutors: () => getExecutors(client, network),
    quoteOrder: (parameters) => quoteOrder(client, network, parameters as OrderParameters) as Promise<never>,
    signOrder: (parameters) => signOrder(client, network, parameters as OrderParameters),
    sendOrder: (parameters) => sendOrder(client, network, parameters as OrderParameters),
    waitForOrder: (parameters) => waitForOrder(network, parameters),
  });
}
