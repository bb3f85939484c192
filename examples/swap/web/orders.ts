// Quotes, signs and follows the swap's order.
import { type SignedOrder, bridgeAbi, superblockActions } from '@superblock/sdk';
import { type Address, createClient, decodeFunctionResult, http } from 'viem';
import { getWalletClient, switchChain } from 'wagmi/actions';
import { a, config, network } from './config';
import { swap } from './swap';

export type Quote = Awaited<ReturnType<typeof getQuote>>;

/** Returns a client that never asks the wallet. */
export function clientOf(user?: Address) {
  return createClient({ account: user, chain: a, transport: http() }).extend(superblockActions(network));
}

/** A price needs neither a wallet nor funds. */
export async function getPrice(amount: bigint) {
  const { returned } = await clientOf().quoteRoute(swap(amount));
  return returned;
}

/** The relayer's fee needs the user's address and funds, but no signature. */
export async function getQuote(user: Address, amount: bigint) {
  const client = clientOf(user);
  const route = await client.buildRoute(swap(amount));
  const quote = await client.quoteOrder(route.order(1n));
  return { route, bought: quote.result[0], fee: quote.fee, quote };
}

export async function sign({ route, ...offer }: Quote, minimum: bigint) {
  await switchChain(config, { chainId: a.id });
  const client = (await getWalletClient(config, { chainId: a.id })).extend(superblockActions(network));
  // Without a quote, the SDK simulates the order, and reports a minimum that is too high before the user signs.
  const quote = minimum <= offer.bought ? offer.quote : undefined;
  return client.signOrder({ ...route.order(minimum), maxFee: offer.fee, quote });
}

/** Sends an order unless the relayer has it already, and waits until it has run. */
export async function follow(signed: SignedOrder, signal: AbortSignal) {
  const { xtId, returned } = await clientOf(signed.user).waitForOrder({ signed, signal });
  const [bought] = decodeFunctionResult({ abi: bridgeAbi, functionName: 'sendAndCall', data: returned });
  const { fee } = signed.order;
  return { xtId, sold: signed.permit.permitted.amount - fee, bought, fee };
}
