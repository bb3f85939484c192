// Signs orders, gives them to the relayer, and follows them.
import { type Abi, type Address, type Client, type Hash, type Hex, hashTypedData } from 'viem';
import { signTypedData } from 'viem/actions';
import { allowAccountAccess, allowPermit2 } from './approval.js';
import {
  NonceUsedError, OrderRefusedError, RequestFailedError, WalletError, XtBrokenError, XtFailedError,
} from './errors.js';
import { waitForOpenOrder } from './escrow.js';
import { type CommittedOrder, returnedBy } from './executed.js';
import { type WaitOptions, checkWaitOptions, unlessOutcome, waitForXt } from './follow.js';
import { BackOff, type TimeoutOptions, limited, relayerOf } from './http.js';
import * as check from './input.js';
import { type Network, getAddresses, rollupClient, timeOf } from './network.js';
import { isNonceUsed, withNextNonce } from './nonce.js';
import type { Schemas } from './openapi.js';
import { type PendingOrder, forget, forgetNonce, record } from './pending.js';
import type { Approval } from './permit.js';
import { explained, feeWithin, quoteFor } from './quote.js';
import { requireReceivers } from './receiver.js';
import { about, submit } from './submit.js';
import { DEFAULT_SECONDS, type OrderParameters, checkDeadline, checkOrder, orderOf, termsOf } from './terms.js';
import { abortable, kindOf, requireSigner, untilSignatureHolds } from './wallet.js';

/** The body of `POST /api/v1/orders`. */
export type SignedOrder = {
  chainId: number;
  user: Address;
  /** The Orders contract that the user has signed for. */
  spender: Address;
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
  const terms = await termsOf(client, network, parameters, false);
  const { account, chainId, user, token, forApp, contracts: { orders } } = terms;
  const { permit2 } = getAddresses(network);
  const rollup = rollupClient(network, chainId);
  // Refuse an order that cannot succeed before the wallet prompts for anything.
  const [began] = await Promise.all([
    timeOf(network, chainId), requireReceivers(network, terms), requireSigner(rollup, account, permit2),
  ]);
  checkDeadline(parameters, terms, began);
  const since = performance.now();
  const quoted = await quoteFor(network, terms, parameters, signal);
  const { relayer, quote } = quoted;
  const fee = feeWithin(quoted, parameters);

  const amount = terms.feeFromProceeds ? forApp : forApp + fee;
  const deadline = () => BigInt(
    parameters.deadline ?? began + Math.floor((performance.now() - since) / 1000) + DEFAULT_SECONDS,
  );
  const need = { account, chainId, token, owner: user, spender: permit2, amount, deadline: deadline(), signal };
  const approval = amount > 0n ? await allowPermit2(client, rollup, need) : undefined;
  // The Permit2 approval may just have deployed the user's smart wallet, which looked like an EOA before.
  const kind = await kindOf(rollup, user);
  if (account.type === 'smart' || kind === 'contract') {
    if (terms.usesAccount) await allowAccountAccess(client, rollup, orders, need);
    await requireReceivers(network, terms);
  }

  const order = orderOf(terms, relayer, fee);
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
    // The caller has been told that no order was sent, so a late signature must not be stored and resumed.
    signal.throwIfAborted();
    return { chainId, user, spender: orders, permit, order, signature, approval, quote };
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
    const isOutdated = error instanceof OrderRefusedError && error.problem === 'fee-too-low';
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
  record(network, signed, 'pending');
  try {
    return await submit(relayerOf(network), 'orders', signed, options, isInDoubt);
  } catch (error) {
    if (!(error instanceof RequestFailedError)) throw error;
    if (error.status !== undefined) throw await outcomeOf(network, signed, explained(error, abi));
    // The request has not left this machine.
    record(network, signed, 'refused');
    throw error;
  }
}

/** Asks the rollup whether a refused order has run, can still run, or has expired, and returns that as an error. */
async function outcomeOf(network: Network, signed: SignedOrder, refusal: XtFailedError | RequestFailedError) {
  const { chainId, user, permit } = signed;
  // The time is read first. A nonce that is unused after the deadline stays unused.
  const now = await timeOf(network, chainId).catch(() => 0);
  const isUsed = await isNonceUsed(network, { chainId, user, nonce: BigInt(permit.nonce) }).catch(() => undefined);
  if (isUsed || (refusal instanceof XtFailedError && refusal.revert?.errorName === 'InvalidNonce')) {
    forgetNonce(network, signed);
    return new NonceUsedError();
  }
  const hasExpired = isUsed === false && now > permit.deadline;
  // The next order cannot have a nonce under which the relayer holds another order.
  if (hasExpired || (refusal instanceof RequestFailedError && refusal.problem === 'nonce-taken')) {
    forget(network, signed);
  } else {
    record(network, signed, 'refused');
  }
  return hasExpired ? refusal : new OrderRefusedError(refusal, Number(permit.deadline));
}

function isOnchain(order: PendingOrder): order is Exclude<PendingOrder, SignedOrder> {
  return Object.hasOwn(order ?? {}, 'orderId');
}

export async function waitForOrder(
  client: Client,
  network: Network,
  parameters: { signed: PendingOrder; xtId?: Hash; abi?: Abi } & WaitOptions,
): Promise<CommittedOrder> {
  const { signed, abi, until } = parameters;
  let { xtId } = parameters;
  if (isOnchain(signed)) return waitForOpenOrder(client, network, { ...parameters, ...signed });
  check.rule(() => typeof signed?.signature === 'string', 'a signed order')(signed, 'signed');
  checkWaitOptions(parameters);
  const { chainId, user, spender, permit } = signed;
  const execution = { chainId, user, nonce: BigInt(permit.nonce), spender };
  const backOff = new BackOff();
  const follow = async (signal: AbortSignal) => {
    const post = () => relay(network, signed, abi, { signal }, true);
    for (xtId ??= await post(); ; xtId = await post()) {
      try {
        const xt = await waitForXt(network, { xtId, until, abi, signal });
        const returned = await returnedBy(network, execution, xt, signal);
        forgetNonce(network, signed);
        return { ...xt, returned };
      } catch (error) {
        if (error instanceof XtBrokenError) forget(network, signed);
        // The relayer goes on with an order whose xT has failed, or has not reached the queue yet.
        const isUnknown = error instanceof RequestFailedError && error.problem === 'not-found';
        if (!(error instanceof XtFailedError) && !isUnknown) throw unlessOutcome(error);
      }
      await backOff.pause(signal);
    }
  };
  return limited(parameters, follow).catch((error) => {
    throw about(error, { xtId, signed });
  });
}
