// Turns an order's parameters into its terms, which a signed order and an on-chain order share.
import {
  type Abi, type Account, type Address, BaseError, type Client, type ContractFunctionArgs, type ContractFunctionName,
  type Hex, concat, encodeFunctionData, isAddressEqual, zeroAddress,
} from 'viem';
import { InvalidInputError, VersionError } from './errors.js';
import { ordersAbi } from './generated.js';
import * as check from './input.js';
import { type Network, type Version, rollupClient } from './network.js';
import type { OrderQuote } from './quote.js';
import {
  type Contracts, checkTarget, contractsOf, deployedOn, remembered, requireDeployed, withBridge,
} from './versions.js';
import { suffixOf } from './wallet.js';

/** An order's default lifetime. It is long enough that an OP rollup can still execute the order after an outage. */
export const DEFAULT_SECONDS = 15 * 60;

/** A relayer refuses an order whose deadline is closer than this. */
const MIN_SECONDS = 15;

/** An on-chain order needs longer: it waits for a block, and a relayer starts no attempt in its last 30 seconds. */
const MIN_ONCHAIN_SECONDS = 60;

/** The first version whose Orders holds ether and opens orders on chain. */
export const FIRST_WITH_ESCROW: Version = 2;

export type Writing = 'nonpayable' | 'payable';

export type OrderParameters<
  abi extends Abi = Abi,
  name extends ContractFunctionName<abi, Writing> = ContractFunctionName<abi, Writing>,
> = {
  /** The contract that the order calls on the source rollup. Put the errors of all your contracts into its ABI. */
  address: Address;
  /** The ABI that encodes the call, and decodes its result and errors. */
  abi: abi;
  /** The name of the contract function that the order calls. */
  functionName: name | ContractFunctionName<abi, Writing>;
  /** The arguments of the contract function that the order calls. */
  args: ContractFunctionArgs<abi, Writing, name>;
  /**
   * The token and the maximum amount that the called contract may take from the user. The relayer's fee is charged in
   * addition. Without an amount, the order spends only the fee. Omit it only if the fee comes from the proceeds. An
   * on-chain order may spend ether, as the zero address, and pays its fee in ether if it names no token.
   */
  spend?: { token: Address; amount?: bigint };
  /**
   * Pays the relayer in the token of `receive`, on the user's own rollup, so that the order needs no balance. `args`
   * must then tell the app to pay the user's executor, `Orders.executorOf(user)`. The minimum counts after the fee.
   */
  feeFromProceeds?: boolean;
  /**
   * The order's minimum output: the order reverts unless the receiver's token balance grows by `atLeast`. The zero
   * address stands for ether. The receiver defaults to the user, and `args` must tell the app to pay that receiver.
   */
  receive?: { chainId: number; token: Address; atLeast: bigint; receiver?: Address };
  /** The most that the relayer may take, in the token that pays the fee; zero unless you set it. */
  maxFee?: bigint;
  /** The gas that a smart wallet needs to check its signature, such as a passkey's. The fee must cover it. */
  signatureGas?: number;
  /** The order's deadline in Unix seconds; by default 15 minutes after the rollup's latest block. */
  deadline?: number;
  /**
   * The result of `quoteOrder`. An order that differs from the quoted one only in its user, amounts and arguments is
   * then signed without a simulation, so its failure shows only after the signature. An on-chain order reuses only the
   * fees.
   */
  quote?: Pick<OrderQuote, 'reusable'>;
};

/** All of an order that does not depend on the relayer. */
export type Terms = {
  account: Account;
  chainId: number;
  user: Address;
  onchain: boolean;
  contracts: Contracts;
  /** The token that the order spends, and how much of it the app may take. */
  token: Address;
  forApp: bigint;
  app: Address;
  data: Hex;
  /** Whether the call runs in the user's remote account. */
  usesAccount: boolean;
  receive: OrderParameters['receive'];
  /** The output that a quote must reach; absent for a limit order, or for one without a minimum. */
  minimum?: Required<NonNullable<OrderParameters['receive']>>;
  feeFromProceeds: boolean;
};

const isQuote = (value: unknown) => typeof (value as Partial<OrderQuote> | null)?.reusable?.shape === 'string';

const orderFields = {
  address: check.address,
  ...check.functionFields,
  abi: check.list,
  spend: check.optional(check.fields({ token: check.address, amount: check.optional(check.amount) })),
  feeFromProceeds: check.optional(check.boolean),
  receive: check.optional(check.fields({
    chainId: check.chainId, token: check.address, atLeast: check.amount, receiver: check.optional(check.address),
  })),
  maxFee: check.optional(check.amount),
  signatureGas: check.optional(check.count),
  deadline: check.optional(check.deadline),
  quote: check.optional(check.rule(isQuote, 'a result of quoteOrder')),
  ...check.timeoutFields,
};

/** Checks an order's parameters, which may have the further fields of one action. */
export function checkOrder(parameters: OrderParameters, further: Record<string, check.Check> = {}) {
  check.fields({ ...orderFields, ...further })(parameters, '');
  check.calldataOf(parameters);
}

/** Throws if a relayer would have no time for the order. `now` is the rollup's time. */
export function checkDeadline({ deadline }: OrderParameters, { onchain }: Terms, now: number) {
  const least = onchain ? MIN_ONCHAIN_SECONDS : MIN_SECONDS;
  if (deadline !== undefined && deadline < now + least) {
    throw new InvalidInputError('deadline', `must be at least ${least} seconds after ${now}, the rollup's time`);
  }
}

/** Chooses an order's version of Orders, and throws if that version cannot run the order. */
export async function termsOf(
  client: Client,
  network: Network,
  parameters: OrderParameters & { limitOrder?: boolean },
  onchain: boolean,
): Promise<Terms> {
  const { account, chain } = client;
  if (!account || !chain) throw new BaseError('An order needs a client with an account and a chain.');
  const { id: chainId } = chain;
  const { spend, receive, feeFromProceeds = false } = parameters;
  const token = spentToken(chainId, parameters, onchain);
  // viem appends the suffix to the transaction that opens an order. A signed order has no transaction of its user.
  const data = concat([encodeFunctionData(parameters), onchain ? '0x' : suffixOf(client)]);
  const { address: app } = parameters;
  await checkTarget(network, { chainId, to: app, data }, !!receive?.atLeast);
  const ofBridge = withBridge(network, app);
  const usesAccount = !!ofBridge && parameters.functionName === 'sendAndCall';
  // The rollup on which the receiver is paid checks the minimum with the same contract.
  const chainIds = receive?.atLeast && receive.chainId !== chainId ? [chainId, receive.chainId] : [chainId];
  // A bridge gives the user's remote account only to its own Orders.
  const needed = onchain && !usesAccount ? contractsOf(network) : ofBridge;
  const contracts = await (needed ? requireDeployed(network, chainIds, needed) : deployedOn(network, chainIds));
  const isEtherFee = feeFromProceeds && receive?.token === zeroAddress;
  if ((onchain || isEtherFee) && contracts.version < FIRST_WITH_ESCROW) {
    const feature = onchain ? 'be opened on chain' : 'pay its fee from proceeds in ether';
    throw new VersionError(`This order uses version ${contracts.version} of the contracts, so it cannot ${feature}. `
      + `That needs version ${FIRST_WITH_ESCROW}, which has its own wrappers and remote accounts.`, FIRST_WITH_ESCROW);
  }
  const forApp = BigInt(spend?.amount ?? 0n);
  const user = account.address;
  const minimum = receive?.atLeast && !parameters.limitOrder
    ? { ...receive, receiver: receive.receiver ?? user, atLeast: BigInt(receive.atLeast) }
    : undefined;
  return {
    account, chainId, user, onchain, contracts, token, forApp, app, data, usesAccount, receive, minimum,
    feeFromProceeds,
  };
}

/** Returns the `Order` that the user signs or opens. */
export function orderOf({ chainId, user, app, data, receive, feeFromProceeds }: Terms, relayer: Address, fee: bigint) {
  return {
    app,
    data,
    receiver: receive?.receiver ?? user,
    receiveChainId: receive?.chainId ?? chainId,
    receiveToken: receive?.token ?? zeroAddress,
    receiveAtLeast: receive?.atLeast ?? 0n,
    relayer,
    fee,
    feeFromProceeds,
  };
}

/** Returns the contract through which a user's orders call apps on the user's own rollup. */
export function executorOf(network: Network, chainId: number, { orders }: Contracts, user: Address): Promise<Address> {
  return remembered(network, ['executor', orders, user], async () => {
    const call = { address: orders, abi: ordersAbi, functionName: 'executorOf', args: [user] } as const;
    return (await rollupClient(network, chainId).simulateContract(call)).result;
  });
}

function spentToken(chainId: number, { spend, receive, feeFromProceeds }: OrderParameters, onchain: boolean): Address {
  if (feeFromProceeds && receive?.chainId !== chainId) {
    throw new BaseError("A fee can come only from proceeds on the user's own rollup. Name them as `receive`.");
  }
  const proceeds = feeFromProceeds ? receive?.token : undefined;
  if (proceeds && spend?.amount && isAddressEqual(spend.token, proceeds)) {
    throw new BaseError('An order that spends the token of its proceeds pays its fee on top of the amount.');
  }
  if (onchain) return spend?.token ?? zeroAddress;
  if (spend?.token === zeroAddress && (spend.amount || !proceeds)) {
    throw new BaseError('A signed order cannot spend ether. Open it on chain, with `buildOpenOrder`.');
  }
  const token = spend?.token ?? proceeds;
  if (!token) throw new BaseError('An order pays its fee in a token. Name it as `spend: { token }`.');
  return token;
}
