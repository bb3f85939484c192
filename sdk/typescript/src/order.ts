import {
  type Abi, type Address, BaseError, type Client, type ContractFunctionArgs, type ContractFunctionName,
  type ContractFunctionReturnType, type Hash, type Hex, type Log, decodeFunctionResult,
  encodeFunctionData, hashTypedData, isAddress, isAddressEqual, parseEventLogs, zeroAddress,
} from 'viem';
import { signTypedData } from 'viem/actions';
import { allowAccountAccess, allowPermit2 } from './approval.js';
import {
  BadResponseError, InvalidInputError, NonceUsedError, RequestFailedError, WalletError, XtFailedError,
} from './errors.js';
import { type CommittedXt, type WaitOptions, checkWaitOptions, waitForXt } from './follow.js';
import { ordersAbi } from './generated.js';
import { BackOff, type TimeoutOptions, limited, relayerOf, request } from './http.js';
import * as check from './input.js';
import { type Network, getAddresses, rollupClient, timeOf } from './network.js';
import { isNonceUsed, releaseNonce, reserveNonce, withNextNonce } from './nonce.js';
import type { Schemas } from './openapi.js';
import type { Approval } from './permit.js';
import { requireReceivers } from './receiver.js';
import { about, submit } from './submit.js';
import { abortable, kindOf, requireSigner, untilSignatureHolds } from './wallet.js';

/** An order's default lifetime. It is long enough that an OP rollup can still execute the order after an outage. */
const DEFAULT_SECONDS = 15 * 60;

/** A relayer refuses an order whose deadline is closer than this. */
const MIN_SECONDS = 15;

/** How long a quote's fee is reused. Its margin does not cover the gas prices of much later blocks. */
const QUOTE_MILLIS = 30_000;

const NEEDS_ACCOUNT = 'An order needs a client with an account and a chain.';

type Writing = 'nonpayable' | 'payable';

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
   * addition. Without an amount, the order spends only the fee. Omit it only if the fee comes from the proceeds.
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
   * then signed without a simulation, so its failure shows only after the signature.
   */
  quote?: Pick<OrderQuote, 'reusable'>;
};

/** The relayer's response for orders of one shape. */
type RelayerQuote = {
  shape: string;
  /** The time until which the fee is used, by `Date.now()`. */
  expires: number;
  relayer: Address;
  fee: bigint;
  leastFee: bigint;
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
   * The relayer's gas fee plus a 25% margin, in the token that pays the fee. Pass it to `sendOrder` as `maxFee`.
   */
  fee: bigint;
  /** What orders with this `quote` reuse. The SDK updates it when it has to quote again. */
  reusable: RelayerQuote;
};

/** The body of `POST /api/v1/orders`. */
export type SignedOrder = {
  chainId: number;
  user: Address;
  permit: { permitted: { token: Address; amount: bigint }; nonce: bigint; deadline: bigint };
  order: {
    app: Address;
    data: Hex;
    receiver: Address;
    receiveChainId: number;
    receiveToken: Address;
    receiveAtLeast: bigint;
    relayer: Address;
    fee: bigint;
    feeFromProceeds: boolean;
  };
  signature: Hex;
  approval?: Approval;
  quote?: Schemas['XtQuote'];
};

/** An order that the relayer has accepted. If its xT ends without a commit, the order is retried in a new xT. */
export type SentOrder = { xtId: Hash; signed: SignedOrder; abi?: Abi };

/** The xT in which an order has run. */
export type CommittedOrder = CommittedXt & {
  /** The return data of the contract function that the order called, for `decodeFunctionResult`. */
  returned: Hex;
};

const types = {
  PermitWitnessTransferFrom: [
    { name: 'permitted', type: 'TokenPermissions' },
    { name: 'spender', type: 'address' },
    { name: 'nonce', type: 'uint256' },
    { name: 'deadline', type: 'uint256' },
    { name: 'witness', type: 'Order' },
  ],
  TokenPermissions: [
    { name: 'token', type: 'address' },
    { name: 'amount', type: 'uint256' },
  ],
  Order: [
    { name: 'user', type: 'address' },
    { name: 'app', type: 'address' },
    { name: 'data', type: 'bytes' },
    { name: 'receiver', type: 'address' },
    { name: 'receiveChainId', type: 'uint256' },
    { name: 'receiveToken', type: 'address' },
    { name: 'receiveAtLeast', type: 'uint256' },
    { name: 'relayer', type: 'address' },
    { name: 'fee', type: 'uint256' },
    { name: 'feeFromProceeds', type: 'bool' },
  ],
} as const;

const orderFields = check.fields({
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
  quote: check.optional(check.rule((it: any) => typeof it?.reusable?.shape === 'string', 'a result of quoteOrder')),
  ...check.timeoutFields,
});

function checkOrder(parameters: OrderParameters) {
  orderFields(parameters, '');
  check.calldataOf(parameters);
}

/** Returns the contract through which a user's orders call apps on the user's own rollup. */
export async function executorOf(network: Network, chainId: number, user: Address): Promise<Address> {
  const { result } = await rollupClient(network, chainId).simulateContract({
    address: getAddresses(network).orders, abi: ordersAbi, functionName: 'executorOf', args: [user],
  });
  return result;
}

export async function quoteOrder(client: Client, network: Network, parameters: OrderParameters): Promise<OrderQuote> {
  checkOrder(parameters);
  const { account: { address: user }, chainId, token } = payerOf(client, parameters);
  const { address: app, abi, functionName, receive } = parameters;
  await Promise.all([
    ...[token, app].map((address) => requireContract(network, chainId, address)),
    requireReceivers(network, { chainId, user, app, data: encodeFunctionData(parameters), receive }),
  ]);
  const { returnData, reusable } = await askRelayer(client, network, parameters);
  try {
    return { fee: reusable.fee, result: decodeFunctionResult({ abi, functionName, data: returnData }), reusable };
  } catch {
    throw new BadResponseError("The quote's result is missing, or does not fit the ABI.");
  }
}

export async function signOrder(client: Client, network: Network, parameters: OrderParameters & TimeoutOptions) {
  checkOrder(parameters);
  return limited(
    { timeout: parameters.timeout ?? DEFAULT_SECONDS * 1000, signal: parameters.signal },
    (signal) => abortable(() => sign(client, network, parameters, signal), signal),
    () => new WalletError('timeout', 'The wallet has not approved and signed in time. No order was sent.'),
  );
}

async function sign(
  client: Client,
  network: Network,
  parameters: OrderParameters,
  signal: AbortSignal,
): Promise<SignedOrder> {
  const { account, chainId, token, forApp } = payerOf(client, parameters);
  const { receive, maxFee = 0n, feeFromProceeds = false } = parameters;
  const { orders, bridge, permit2 } = getAddresses(network);
  const data = encodeFunctionData(parameters);
  const user = account.address;
  const payment = { chainId, user, app: parameters.address, data, receive };
  const rollup = rollupClient(network, chainId);
  // Refuse an order that cannot succeed before the wallet prompts for anything.
  const [began] = await Promise.all([
    timeOf(network, chainId), requireReceivers(network, payment), requireSigner(rollup, account, permit2),
  ]);
  if (parameters.deadline !== undefined && parameters.deadline < began + MIN_SECONDS) {
    const mistake = `must be at least ${MIN_SECONDS} seconds after ${began}, the rollup's time`;
    throw new InvalidInputError('deadline', mistake);
  }
  const since = performance.now();
  const { relayer, fee: asked, leastFee, quote } = await quoteFor(client, network, parameters, signal);
  if (leastFee > maxFee) throw refused(`its fee is ${leastFee}, and maxFee allows ${maxFee}`);
  // Pay the quoted fee, but at most `maxFee`. The quote includes a safety margin, so the relayer accepts less.
  const fee = asked < maxFee ? asked : BigInt(maxFee);

  const amount = feeFromProceeds ? forApp : forApp + fee;
  const deadline = () => BigInt(
    parameters.deadline ?? began + Math.floor((performance.now() - since) / 1000) + DEFAULT_SECONDS,
  );
  const need = { account, chainId, token, owner: user, spender: permit2, amount, deadline: deadline(), signal };
  const approval = await allowPermit2(client, rollup, need);
  // The Permit2 approval may just have deployed the user's smart wallet, which looked like an EOA before.
  const kind = await kindOf(rollup, user);
  if (account.type === 'smart' || kind === 'contract') {
    if (isAddressEqual(parameters.address, bridge) && parameters.functionName === 'sendAndCall') {
      await allowAccountAccess(client, rollup, orders, need);
    }
    await requireReceivers(network, payment);
  }

  const order = {
    app: parameters.address,
    data,
    receiver: receive?.receiver ?? user,
    receiveChainId: receive?.chainId ?? chainId,
    receiveToken: receive?.token ?? zeroAddress,
    receiveAtLeast: receive?.atLeast ?? 0n,
    relayer,
    fee,
    feeFromProceeds,
  };
  const witness = { user, ...order, receiveChainId: BigInt(order.receiveChainId) };
  return withNextNonce(network, { chainId, user }, began, async (nonce) => {
    const permit = { permitted: { token, amount }, nonce, deadline: deadline() };
    const typedData = {
      domain: { name: 'Permit2', chainId, verifyingContract: permit2 },
      types,
      primaryType: 'PermitWitnessTransferFrom',
      message: { ...permit, spender: orders, witness },
    } as const;
    signal.throwIfAborted();
    const signature = await signTypedData(client, { account, ...typedData });
    await untilSignatureHolds(rollup, { user, kind, permit2, hash: hashTypedData(typedData), signature }, signal);
    return { chainId, user, permit, order, signature, approval, quote };
  });
}

export async function sendOrder(
  client: Client,
  network: Network,
  parameters: (OrderParameters | { signed: SignedOrder; abi?: Abi }) & TimeoutOptions,
): Promise<SentOrder> {
  const { abi, timeout, signal } = parameters;
  check.timeoutFields.timeout(timeout, 'timeout');
  const began = performance.now();
  const signed = 'signed' in parameters ? parameters.signed : await signOrder(client, network, parameters);
  const left = timeout && Math.max(0, Math.ceil(began + timeout - performance.now()));
  try {
    return { xtId: await relay(network, signed, abi, { timeout: left, signal }), signed, abi };
  } catch (error) {
    // The quoted fee is outdated, so the next order gets a new quote.
    const isOutdated = error instanceof RequestFailedError && error.problem === 'fee-too-low';
    if (isOutdated && 'quote' in parameters && parameters.quote) parameters.quote.reusable.expires = 0;
    throw about(error, { signed });
  }
}

/** Posts an order, and returns the ID of its xT. If the relayer refuses it, this finds out whether it can still run. */
async function relay(
  network: Network,
  signed: SignedOrder,
  abi: Abi | undefined,
  options: TimeoutOptions,
  isInDoubt = false,
): Promise<Hash> {
  reserveNonce(network, signed);
  try {
    return await submit(relayerOf(network), 'orders', signed, options, isInDoubt);
  } catch (error) {
    if (!(error instanceof RequestFailedError)) throw error;
    const refusal = explained(error, abi);
    const saysUsed = refusal instanceof XtFailedError && refusal.revert?.errorName === 'InvalidNonce';
    if (saysUsed || await isNonceUsed(network, signed).catch(() => false)) throw new NonceUsedError();
    if (error.problem !== 'nonce-taken') releaseNonce(network, signed);
    throw refusal;
  }
}

export async function waitForOrder(
  network: Network,
  parameters: { signed: SignedOrder; xtId?: Hash; abi?: Abi } & WaitOptions,
): Promise<CommittedOrder> {
  const { signed, abi, until } = parameters;
  let { xtId } = parameters;
  check.rule(() => typeof signed?.signature === 'string', 'a signed order')(signed, 'signed');
  checkWaitOptions(parameters);
  const backOff = new BackOff();
  const follow = async (signal: AbortSignal) => {
    const post = () => relay(network, signed, abi, { signal }, true);
    for (xtId ??= await post(); ; xtId = await post()) {
      try {
        const xt = await waitForXt(network, { xtId, until, abi, signal });
        return { ...xt, returned: await returnedBy(network, signed, xt, signal) };
      } catch (error) {
        // The relayer goes on with an order whose xT has failed, or has not reached the queue yet.
        const isUnknown = error instanceof RequestFailedError && error.problem === 'not-found';
        if (!(error instanceof XtFailedError) && !isUnknown) throw error;
      }
      await backOff.pause(signal);
    }
  };
  return limited(parameters, follow).catch((error) => {
    throw about(error, { xtId, signed });
  });
}

/** Throws if the address has no code. Using another rollup's address is a common mistake with an obscure revert. */
async function requireContract(network: Network, chainId: number, address: Address) {
  if (!await rollupClient(network, chainId).getCode({ address })) {
    throw new BaseError(`Rollup ${chainId} has no contract at ${address}. An order begins on the user's rollup.`);
  }
}

function payerOf({ account, chain }: Client, { spend, receive, feeFromProceeds }: OrderParameters) {
  if (!account || !chain) throw new BaseError(NEEDS_ACCOUNT);
  if (feeFromProceeds && (receive?.chainId !== chain.id || receive.token === zeroAddress)) {
    throw new BaseError("A fee can come only from proceeds that are a token on the user's own rollup.");
  }
  const proceedsToken = feeFromProceeds ? receive?.token : undefined;
  if (proceedsToken && spend?.amount && isAddressEqual(spend.token, proceedsToken)) {
    throw new BaseError('An order that spends the token of its proceeds pays its fee on top of the amount.');
  }
  const token = spend?.token ?? proceedsToken;
  if (!token) throw new BaseError('An order pays its fee in a token. Name it as `spend: { token }`.');
  return { account, chainId: chain.id, token, forApp: BigInt(spend?.amount ?? 0n), proceedsToken };
}

/** Returns the given quote if it is recent and fits the order. Otherwise quotes again, and updates an outdated one. */
async function quoteFor(client: Client, network: Network, parameters: OrderParameters, signal: AbortSignal) {
  const given = parameters.quote?.reusable;
  const fitting = given?.shape === shapeOf(client, network, parameters) ? given : undefined;
  if (fitting && Date.now() < fitting.expires) return fitting;
  const { reusable } = await askRelayer(client, network, parameters, signal);
  return Object.assign(fitting ?? {}, reusable);
}

/** Describes all that an order's fee depends on, which leaves out its user, its amounts and its arguments. */
function shapeOf(client: Client, network: Network, parameters: OrderParameters): string {
  const { chainId, token, proceedsToken } = payerOf(client, parameters);
  const { address, signatureGas } = parameters;
  const data = encodeFunctionData(parameters);
  const call = [address, data.slice(0, 10), data.length];
  return [relayerOf(network).url, chainId, token, proceedsToken, signatureGas, ...call].join().toLowerCase();
}

/** Gets the relayer's quote for an order, or throws if the relayer would reject the order. */
async function askRelayer(client: Client, network: Network, parameters: OrderParameters, signal?: AbortSignal) {
  const offer = await request(relayerOf(network), 'relayer', undefined, signal);
  if (!isAddress(offer?.address)) throw refused('its terms cannot be read');
  const { orders } = getAddresses(network);
  if (!isSame(offer.orders, orders)) {
    throw refused(`it does not use the Orders contract ${orders}; check the mailbox and the version of this package`);
  }
  const { account: { address: user }, chainId, token, forApp: amount, proceedsToken } = payerOf(client, parameters);
  const { address: app, abi, signatureGas } = parameters;
  const data = encodeFunctionData(parameters);
  const order = { chainId, user, token, amount, app, data, signatureGas, proceedsToken };
  const quote = await request(relayerOf(network), 'orders/quote', order, signal).catch((error) => {
    throw explained(error, abi);
  });
  if (![quote?.fee, quote?.leastFee].every((it) => /^\d{1,77}$/.test(`${it}`))) throw refused('its quote cannot be read');
  const reusable: RelayerQuote = {
    shape: shapeOf(client, network, parameters),
    expires: Date.now() + QUOTE_MILLIS,
    relayer: offer.address,
    fee: BigInt(quote.fee),
    leastFee: BigInt(quote.leastFee),
    quote: quote.quote,
  };
  return { returnData: quote.returnData, reusable };
}

function explained(error: unknown, abi: Abi | undefined): unknown {
  const wouldFail = error instanceof RequestFailedError && error.problem === 'would-fail';
  return wouldFail ? new XtFailedError({ reason: error.reason }, abi) : error;
}

/**
 * Reads an order's return data from its `OrderExecuted` event. Throws if the xT has no such event, which means that the
 * relayer reported an unrelated xT.
 */
async function returnedBy(network: Network, signed: SignedOrder, xt: CommittedXt, signal: AbortSignal): Promise<Hex> {
  const { chainId, user, permit: { nonce } } = signed;
  const { orders } = getAddresses(network);
  const find = (all: Log[]) => {
    const logs = all.filter(({ address }) => isSame(address, orders));
    return parseEventLogs({ abi: ordersAbi, eventName: 'OrderExecuted', args: { user, nonce }, logs }).at(0);
  };
  for (const { hash, logs, logsCut } of xt.results.find((leg) => leg.chainId === chainId)?.transactions ?? []) {
    let event = find(logs);
    if (!event && logsCut) {
      await waitForXt(network, { xtId: xt.xtId, signal });
      event = find((await rollupClient(network, chainId).waitForTransactionReceipt({ hash })).logs);
    }
    if (event) return event.args.result;
  }
  throw new BadResponseError(`The relayer named the xT ${xt.xtId}, which does not hold your order.`);
}

function isSame(value: unknown, address: Address): boolean {
  return typeof value === 'string' && isAddress(value, { strict: false }) && isAddressEqual(value, address);
}

function refused(why: string): BadResponseError {
  return new BadResponseError(`You cannot use this relayer: ${why}. Nothing was signed.`);
}
