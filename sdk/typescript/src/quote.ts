// Asks the relayer what an order would return and cost.
import {
  type Abi, type Address, BaseError, type Client, type ContractFunctionName, type ContractFunctionReturnType,
  decodeFunctionResult, isAddress, zeroAddress,
} from 'viem';
import { BadResponseError, RequestFailedError, XtFailedError } from './errors.js';
import { isSame } from './executed.js';
import { relayerOf, request } from './http.js';
import * as check from './input.js';
import type { Network } from './network.js';
import type { Schemas } from './openapi.js';
import { requireReceivers } from './receiver.js';
import { type OrderParameters, type Terms, type Writing, checkOrder, termsOf } from './terms.js';
import { hasCode } from './versions.js';

/** How long a quote's fee is reused. Its margin does not cover the gas prices of much later blocks. */
const QUOTE_MILLIS = 30_000;

/** The relayer's response for orders of one shape. */
type RelayerQuote = {
  shape: string;
  /** The time until which the fee is used, by `Date.now()`. */
  expires: number;
  relayer: Address;
  fee: bigint;
  leastFee: bigint;
  refundFee: bigint;
  quote?: Schemas['XtQuote'];
};

/** An order's predicted outcome at the rollups' latest blocks. It is unverified, and not a guarantee. */
export type OrderQuote<
  abi extends Abi = Abi,
  name extends ContractFunctionName<abi, Writing> = ContractFunctionName<abi, Writing>,
> = {
  /** The decoded return value of the contract function that the order calls. */
  result: ContractFunctionReturnType<abi, Writing, name>;
  /**
   * The relayer's gas fee plus a 25% margin, in the token that pays the fee. Pass it on as `maxFee`.
   */
  fee: bigint;
  /** What a refund of an on-chain order would cost, in the token that it spends. It is zero for a signed order. */
  refundFee: bigint;
  /** What orders with this `quote` reuse. The SDK updates it when it has to quote again. */
  reusable: RelayerQuote;
};

export async function quoteOrder(
  client: Client,
  network: Network,
  parameters: OrderParameters & { onchain?: boolean; limitOrder?: boolean },
): Promise<OrderQuote> {
  checkOrder(parameters, { onchain: check.optional(check.boolean), limitOrder: check.optional(check.boolean) });
  const terms = await termsOf(client, network, parameters, parameters.onchain ?? false);
  await Promise.all([requireContracts(network, terms), requireReceivers(network, terms)]);
  const { returnData: data, reusable } = await askRelayer(network, terms, parameters);
  const { abi, functionName } = parameters;
  const { fee, refundFee } = reusable;
  try {
    return { fee, refundFee, result: decodeFunctionResult({ abi, functionName, data }), reusable };
  } catch {
    throw new BadResponseError("The quote's result is missing, or does not fit the ABI.");
  }
}

/** Throws if the token or the app has no code. Using another rollup's address is a common mistake. */
export async function requireContracts(network: Network, { chainId, token, app }: Terms) {
  await Promise.all((token === zeroAddress ? [app] : [token, app]).map(async (address) => {
    if (!await hasCode(network, chainId, address)) {
      throw new BaseError(`Rollup ${chainId} has no contract at ${address}. An order begins on the user's rollup.`);
    }
  }));
}

/** Returns the given quote if it is recent and fits the order. Otherwise quotes again, and updates an outdated one. */
export async function quoteFor(network: Network, terms: Terms, parameters: OrderParameters, signal?: AbortSignal) {
  const given = parameters.quote?.reusable;
  const fitting = given?.shape === shapeOf(network, terms, parameters) ? given : undefined;
  const recent = fitting && Date.now() < fitting.expires ? fitting : undefined;
  // An on-chain order is always simulated, because its failure locks the input until the deadline and costs a fee.
  if (recent && !terms.onchain) return recent;
  const { reusable } = await askRelayer(network, terms, parameters, signal);
  return recent ?? Object.assign(fitting ?? {}, reusable);
}

/** Returns the quoted fee, but at most `maxFee`. The quote includes a safety margin, so the relayer accepts less. */
export function feeWithin({ fee, leastFee }: { fee: bigint; leastFee: bigint }, { maxFee = 0n }: OrderParameters) {
  if (leastFee > maxFee) throw refused(`its fee is ${leastFee}, and maxFee allows ${maxFee}`);
  return fee < maxFee ? fee : BigInt(maxFee);
}

/** Turns the relayer's word that an order would fail into an `XtFailedError`. */
export function explained<T>(error: T, abi: Abi | undefined): T | XtFailedError {
  const wouldFail = error instanceof RequestFailedError && error.problem === 'would-fail';
  return wouldFail ? new XtFailedError({ reason: error.reason }, abi) : error;
}

export function refused(why: string): BadResponseError {
  return new BadResponseError(`You cannot use this relayer: ${why}. Nothing was signed.`);
}

/** Describes all that an order's fee depends on, which leaves out its user, its amounts and its arguments. */
function shapeOf(network: Network, terms: Terms, { signatureGas }: OrderParameters): string {
  const { chainId, contracts, onchain, token, app, data } = terms;
  const payment = [chainId, contracts.orders, onchain, token, proceedsOf(terms), signatureGas, terms.minimum?.chainId];
  return [relayerOf(network).url, ...payment, app, data.slice(0, 10), data.length].join().toLowerCase();
}

function proceedsOf({ feeFromProceeds, receive }: Terms): Address | undefined {
  return feeFromProceeds ? receive?.token : undefined;
}

/** Returns the relayer's address, or throws if it does not serve the order's version of Orders. */
export async function relayerFor(network: Network, { contracts: { orders } }: Terms, signal?: AbortSignal) {
  const offer = await request(relayerOf(network), 'relayer', undefined, signal);
  if (!isAddress(offer?.address)) throw refused('its terms cannot be read');
  if (![offer.spenders].flat().some((served) => isSame(served, orders))) {
    throw refused(`it does not use the Orders contract ${orders}; check the mailbox and the version of this package`);
  }
  return offer.address;
}

/** Gets the relayer's quote for an order, or throws if the relayer would reject the order. */
async function askRelayer(network: Network, terms: Terms, parameters: OrderParameters, signal?: AbortSignal) {
  const { chainId, user, token, forApp: amount, app, data, onchain, contracts: { orders: spender } } = terms;
  const relayer = await relayerFor(network, terms, signal);
  const { abi, signatureGas } = parameters;
  const order = {
    chainId, user, spender, token, amount, app, data, signatureGas, proceedsToken: proceedsOf(terms),
    onchain: onchain || undefined, receive: terms.minimum,
  };
  const quote = await request(relayerOf(network), 'orders/quote', order, signal).catch((error) => {
    throw explained(error, abi);
  });
  const amounts = [quote?.fee, quote?.leastFee, onchain ? quote?.refundFee : 0].map(String);
  if (!amounts.every((it) => /^\d{1,77}$/.test(it))) throw refused('its quote cannot be read');
  const [fee, leastFee, refundFee] = amounts.map(BigInt);
  const reusable: RelayerQuote = {
    shape: shapeOf(network, terms, parameters),
    expires: Date.now() + QUOTE_MILLIS,
    relayer,
    fee,
    leastFee,
    refundFee,
    quote: quote.quote,
  };
  return { returnData: quote.returnData, reusable };
}
