import {
  type Abi, type Address, BaseError, type Calls, type Client, type Hash, type Hex, type LocalAccount, type Narrow,
  type AbiStateMutability, type MulticallResults, type SignedAuthorization, decodeFunctionData, decodeFunctionResult,
  encodeFunctionData, formatEther, getAddress, isAddressEqual, pad, parseEther, size, slice,
} from 'viem';
import { type Binding, type XtTransaction, bindingHash, bound } from './binding.js';
import { BadResponseError, InvalidInputError, UnsafeAloneError, XtFailedError } from './errors.js';
import { type CommittedXt, type WaitOptions, checkWaitOptions, submitXtSync } from './follow.js';
import { ordersAbi, routerAbi } from './generated.js';
import { type TimeoutOptions, request, xtIdOf } from './http.js';
import * as check from './input.js';
import { type Network, getAddresses, rollupClient, timeOf } from './network.js';
import type { Schemas } from './openapi.js';
import { about, idOf, submit } from './submit.js';
import { allVersions, checkTarget } from './versions.js';
import { suffixOf } from './wallet.js';

const MAX_ADDED_LEGS = 8;
const MAX_VIEWS = 8;
const MIN_VIEW_BYTES = 48;
const MAX_VIEW_BYTES = 896;
const MAX_DEADLINE_SECONDS = 3600;
const BINDING_GAS = 6200;
/** The bound of the random wei that each fee cap gains. It mirrors `XtSigner` in the Java SDK. */
const FEE_CAP_SPREAD = 1 << 20;

/**
 * The optional fields of a call in an xT, in addition to viem's own (`to`, `value`, and `data` or `abi`, `functionName`
 * and `args`).
 */
export type CallOptions = {
  /** The rollup of the call; by default the client's chain. */
  chainId?: number;
  /** The sender; by default the client's account. */
  from?: Address;
  /** The gas limit. The network estimates it unless you set it. */
  gas?: bigint;
  /** The transaction's nonce; by default the sender's next free one. */
  nonce?: number;
  /**
   * The priority fee in wei per gas. The prepared transaction has a higher one if the rollup requires it. The xT's
   * transactions without a tip of their own, including the added ones, get at least the lowest that you set.
   */
  maxPriorityFeePerGas?: bigint;
  /**
   * Results of viem's `signAuthorization` (EIP-7702), which apply before the call. If the sender signs one for its own
   * account, its nonce is the transaction's plus one, as with `executor: 'self'`.
   */
  authorizationList?: readonly SignedAuthorization[];
};

export type PrepareXtParameters<calls extends readonly unknown[] = readonly unknown[]> = {
  /**
   * The xT's calls, which run in this order on each rollup. A rollup that your contracts call through the router needs
   * no entry, because its leg is added automatically.
   */
  calls: Calls<Narrow<calls>, CallOptions>;
  /** The xT's deadline in Unix seconds; by default ten minutes from now. */
  deadline?: number;
  /** The most that the gas of all transactions may cost together, in wei; 0.1 ether unless you set it. */
  maxFee?: bigint;
  /** An extra ABI for decoding errors that the calls' own ABIs do not cover. */
  abi?: Abi;
};

/** An xT that is ready to sign. */
export type PreparedXt = {
  /**
   * The xT's unsigned transactions, grouped by leg. To support cross-rollup view calls, a leg may begin with an added
   * call of the router's `readViewResults` or `runViews`.
   */
  transactions: XtTransaction[];
  /** The binding ties the transactions to each other, to the network and to a deadline. */
  binding: Binding;
  /**
   * The transactions that do not use the mailbox, so anyone could execute them without the rest of the xT. They are
   * unsafe for payments. An `approve` of the bridge or of Permit2 is harmless, and is not listed.
   */
  unsafeAlone: Schemas['TransactionPosition'][];
  /** Each transaction's simulated result at its rollup's latest block, in order. The SDK does not verify it. */
  results: Schemas['PreparedXt.PredictedResult'][];
};

/** The calls' predicted outcome at the rollups' latest blocks. It is unverified, and not a guarantee. */
export type XtQuote<calls extends readonly unknown[] = readonly unknown[]> = {
  /** Each call's return value, in the order of your calls. It is decoded if the call has an ABI. */
  results: MulticallResults<calls, false, { error: Error; mutability: AbiStateMutability }>;
  /** What all legs would cost now, in wei: their gas, and the most that an OP rollup's L1 fees can be. */
  fee: bigint;
  /** The prepared xT. Pass it to `signXt` to send exactly these calls. */
  prepared: PreparedXt;
  /** What `sendXtSync` reuses if you pass it this `quote`. The SDK updates it when it has to quote again. */
  reusable: { quote?: Schemas['XtQuote'] };
};

export type QuoteOptions = {
  /**
   * The result of `quoteXt`. Calls that differ from the quoted ones only in their senders, ether and arguments are then
   * signed without a simulation, so their failure shows only afterwards. If their xT fails, the SDK quotes again.
   */
  quote?: Pick<XtQuote, 'prepared' | 'reusable'>;
};

/** The body of `POST /api/v1/xts`. */
export type SignedXt = Schemas['XtSubmission'];

export type Signers = {
  /** The accounts that sign the xT's transactions; by default the wallet client's account. */
  accounts?: readonly LocalAccount[];
  /** Set it to sign transactions that could also run without the xT. Otherwise they cause an `UnsafeAloneError`. */
  allowUnsafeAlone?: boolean;
};

type OwnCall = Omit<CallOptions, 'authorizationList'>
  & Pick<XtTransaction, 'chainId' | 'from' | 'to' | 'data' | 'value' | 'authorizationList'>;
type PreparedLeg = Schemas['PreparedXt.PreparedLeg'];

const callFields = check.fields({
  to: check.optional(check.address),
  // A call may be spread from viem's `{ address, abi }`.
  address: check.optional(check.address),
  value: check.optional(check.amount),
  data: check.optional(check.hex),
  dataSuffix: check.optional(check.hex),
  ...check.functionFields,
  chainId: check.optional(check.chainId),
  from: check.optional(check.address),
  gas: check.optional(check.amount),
  nonce: check.optional(check.count),
  maxPriorityFeePerGas: check.optional(check.amount),
  authorizationList: check.optional(check.listOf(check.authorization)),
});

const checkCall: check.Check = (given, field) => {
  callFields(given, field);
  const call = given as { to?: Address; address?: Address; data?: Hex };
  // A transaction without a recipient creates a contract, which keeps the transaction's ether.
  const createsContract = !('to' in call) && (call.data ?? '0x') !== '0x';
  if (call.address !== undefined && call.address.toLowerCase() !== call.to?.toLowerCase()) {
    throw new InvalidInputError(`${field}.address`, 'has no effect. Name the recipient as `to`');
  }
  if (!createsContract) check.address(call.to, `${field}.to`);
};

const checkParameters = check.fields({
  calls: check.listOf(checkCall),
  deadline: check.optional(check.deadline),
  maxFee: check.optional(check.amount),
  abi: check.optional(check.list),
  accounts: check.optional(check.list),
  allowUnsafeAlone: check.optional(check.boolean),
  ...check.timeoutFields,
});

const checkSignedXt = check.fields({
  transactions: check.listOf(check.fields({ chainId: check.chainId, rawTransactions: check.listOf(check.hex) })),
});

const checkQuote = check.rule(
  (quote: any) => typeof quote?.prepared === 'object' && typeof quote.reusable === 'object',
  'a result of quoteXt',
);

export async function prepareXt<calls extends readonly unknown[]>(
  client: Client,
  network: Network,
  parameters: PrepareXtParameters<calls>,
): Promise<PreparedXt> {
  return (await prepare(client, network, parameters, {})).prepared;
}

/**
 * Prepares calls, and says whether the kept quote has replaced their simulation. A simulation updates that quote.
 *
 * @param simulates whether to simulate the calls even if they have the quote's shape
 */
async function prepare<calls extends readonly unknown[]>(
  client: Client,
  network: Network,
  parameters: PrepareXtParameters<calls>,
  reusable: XtQuote['reusable'],
  simulates = false,
): Promise<{ prepared: PreparedXt; reused: boolean }> {
  checkParameters(parameters, '');
  const given = parameters.calls as readonly any[];
  const own = given.map((call, index) => ownCall(client, call, index));
  await Promise.all(own.map((call) => call.to && checkTarget(network, { ...call, to: call.to })));
  const plain = own.filter((_, index) => check.calldataOf(given[index]) === '0x');
  const legs = byChain(own);
  if (legs.length === 0) throw new BaseError('An xT needs a call.');
  const serveFrom = client.account?.address ?? legs[0][0].from;
  const response = await request(network, simulates ? 'xts/prepare?simulate=true' : 'xts/prepare', {
    legs: legs.map((calls) => ({ chainId: calls[0].chainId, calls: calls.map(asJson) })),
    deadline: parameters.deadline,
    serveFrom,
    quote: reusable.quote,
  });
  if (response?.wouldCommit !== true) {
    const abi = [...(parameters.abi ?? []), ...given.flatMap((call) => call.abi ?? [])];
    throw new XtFailedError({ reason: response?.reason }, abi);
  }

  let prepared: PreparedXt;
  try {
    const { legs: proposed, binding } = response;
    if (!proposed || proposed.length < legs.length || !binding) throw differs('it cannot be read');
    if (proposed.length > legs.length + MAX_ADDED_LEGS) throw differs('it has too many legs');
    const all = withAddedCalls(network, legs, proposed, serveFrom);
    if (byChain(all.flat()).length < all.length) throw differs('it has two legs for one rollup');
    const { networkId, hash, deadline } = binding;
    prepared = {
      transactions: all.flatMap((calls, i) => calls.map((call, j) => completed(call, proposed[i].transactions[j]))),
      binding: { networkId, hash, deadline: parameters.deadline ?? whole(deadline) },
      unsafeAlone: unsafeAmong(all, response.unsafeAlone, plain),
      results: proposed.flatMap((leg) => leg.results),
    };
    await checkBinding(network, prepared);
    prepared = unique(prepared);
  } catch (error) {
    throw error instanceof BadResponseError ? error : differs('it cannot be read');
  }

  const fee = prepared.transactions.reduce((sum, each) => sum + each.gas * each.maxFeePerGas, 0n);
  const { maxFee = parseEther('0.1') } = parameters;
  if (fee > maxFee) {
    throw differs(`its gas may cost ${formatEther(fee)} ether, and maxFee allows ${formatEther(maxFee)}`);
  }
  const reused = response.reused === true;
  if (!reused) reusable.quote = response.quote;
  return { prepared, reused };
}

/**
 * Raises each fee cap by a random amount. The queue prepares equal calls alike, so two payments at once would otherwise
 * be one xT, and both callers would see it succeed.
 */
function unique(prepared: PreparedXt): PreparedXt {
  const random = crypto.getRandomValues(new Uint32Array(prepared.transactions.length));
  const transactions = prepared.transactions.map((each, index) => (
    { ...each, maxFeePerGas: each.maxFeePerGas + BigInt(random[index] % FEE_CAP_SPREAD) }
  ));
  const { networkId, deadline } = prepared.binding;
  const binding = { networkId, deadline, hash: bindingHash(networkId, deadline, transactions) };
  return { ...prepared, transactions, binding };
}

export async function quoteXt<calls extends readonly unknown[]>(
  client: Client,
  network: Network,
  parameters: PrepareXtParameters<calls>,
): Promise<XtQuote<calls>> {
  const reusable = {};
  const { prepared } = await prepare(client, network, parameters, reusable);
  const baseFees = new Map(await Promise.all(byChain(prepared.transactions).map(async ([{ chainId }]) =>
    [chainId, (await rollupClient(network, chainId).getBlock()).baseFeePerGas ?? 0n] as const)));
  const calls = (parameters.calls as readonly any[]).map((call, i) => ({ ...call, ...ownCall(client, call, i) }));
  const legAfterLeg = byChain(prepared.transactions).flatMap((leg) => {
    const own = calls.filter(({ chainId }) => chainId === leg[0].chainId);
    return [...leg.slice(0, leg.length - own.length), ...own];
  });
  try {
    const results = calls.map((call) => {
      const data = prepared.results[legAfterLeg.indexOf(call)].returnData;
      return call.abi ? decodeFunctionResult({ ...call, data }) : data;
    });
    const fee = prepared.transactions.reduce((sum, { chainId, maxPriorityFeePerGas: tip }, i) =>
      sum + BigInt(whole(prepared.results[i].gasUsed) + BINDING_GAS) * (baseFees.get(chainId)! + tip)
        + BigInt(prepared.results[i].l1Fee), 0n);
    return { results, fee, prepared, reusable } as XtQuote<calls>;
  } catch {
    throw new BadResponseError("The quote's result is missing, or does not fit the ABI.");
  }
}

export async function signXt(
  client: Client,
  network: Network,
  { prepared, accounts, allowUnsafeAlone }: { prepared: PreparedXt } & Signers,
): Promise<SignedXt> {
  await checkBinding(network, prepared);
  const unsafeAlone = unsafeAmong(byChain(prepared.transactions), prepared.unsafeAlone);
  if (unsafeAlone.length > 0 && allowUnsafeAlone !== true) throw new UnsafeAloneError(unsafeAlone);
  const keys = accounts ?? (client.account?.type === 'local' ? [client.account] : []);
  const signed = await Promise.all(prepared.transactions.map(async (transaction) => {
    const key = keys.find(({ address }) => isAddressEqual(address, transaction.from));
    if (!key) {
      throw new BaseError(`No local account signs for ${transaction.from}. With a browser wallet, use sendOrder.`);
    }
    const raw = await key.signTransaction(bound(transaction, prepared.binding, network.mailbox));
    return { chainId: transaction.chainId, raw };
  }));
  return {
    transactions: byChain(signed).map((leg) => ({
      chainId: leg[0].chainId,
      rawTransactions: leg.map(({ raw }) => raw),
    })),
  };
}

export async function simulateXt(network: Network, { xt, abi }: { xt: SignedXt; abi?: Abi }) {
  checkSignedXt(xt, 'xt');
  try {
    const response = await request(network, 'xts/simulate', xt);
    if (response?.wouldCommit !== true) throw new XtFailedError({ reason: response?.reason }, abi);
    return { xtId: xtIdOf(response), unsafeAlone: response.unsafeAlone ?? [] };
  } catch (error) {
    throw about(error, { xtId: idOf(xt) });
  }
}

export async function sendXt<calls extends readonly unknown[]>(
  client: Client,
  network: Network,
  parameters: ({ xt: SignedXt } | (PrepareXtParameters<calls> & Signers)) & TimeoutOptions,
): Promise<Hash> {
  const xt = await signedXtOf(client, network, parameters);
  return submit(network, 'xts', xt, parameters).catch((error) => {
    throw about(error, { xtId: idOf(xt), xt });
  });
}

export async function sendXtSync<calls extends readonly unknown[]>(
  client: Client,
  network: Network,
  given: ({ xt: SignedXt } | (PrepareXtParameters<calls> & Signers)) & QuoteOptions & WaitOptions,
): Promise<CommittedXt> {
  const { until, quote, ...parameters } = given;
  checkWaitOptions({ until });
  const calls = 'calls' in parameters ? parameters.calls as readonly any[] : [];
  const abi = [...(parameters.abi ?? []), ...calls.flatMap((call) => call.abi ?? [])];
  let end: number | undefined;
  const send = (xt: SignedXt) => {
    end ??= performance.now() + (parameters.timeout ?? Infinity);
    const timeout = Math.max(0, Math.ceil(end - performance.now()));
    return submitXtSync(network, xt, { until, abi, timeout, signal: parameters.signal }).catch((error) => {
      throw about(error, { xtId: error?.xtId ?? idOf(xt), xt });
    });
  };
  if ('xt' in parameters) {
    if (quote !== undefined) throw new InvalidInputError('quote', 'cannot be set with `xt`');
    return send(await signedXtOf(client, network, parameters));
  }
  if (quote !== undefined) checkQuote(quote, 'quote');
  return sendCalls(client, network, parameters, quote?.reusable ?? {}, send);
}

/**
 * Signs and sends calls. If their xT fails and was not simulated, or its messages have changed since its simulation,
 * this simulates the calls and sends them once more.
 */
async function sendCalls<calls extends readonly unknown[]>(
  client: Client,
  network: Network,
  parameters: PrepareXtParameters<calls> & Signers,
  reusable: XtQuote['reusable'],
  send: (xt: SignedXt) => Promise<CommittedXt>,
): Promise<CommittedXt> {
  const sign = (prepared: PreparedXt) => signXt(client, network, { ...parameters, prepared });
  const first = await prepare(client, network, parameters, reusable);
  const xt = await sign(first.prepared);
  try {
    return await send(xt);
  } catch (failure) {
    if (!(failure instanceof XtFailedError)) throw failure;
    if (!first.reused && failure.reason?.cause !== 'MESSAGE_MISSING') throw failure;
    const hasTimeLeft = first.reused && failure.status === 'EXPIRED' && parameters.deadline === undefined;
    if (failure.status !== 'ABORTED' && !hasTimeLeft) throw failure;
    const { prepared } = await prepare(client, network, parameters, reusable, true).catch((error) => {
      throw about(error, { xtId: failure.xtId, xt });
    });
    return send(await sign(prepared));
  }
}

/** Returns the given signed xT, or prepares and signs the given calls. */
async function signedXtOf<calls extends readonly unknown[]>(
  client: Client,
  network: Network,
  parameters: ({ xt: SignedXt } | (PrepareXtParameters<calls> & Signers)) & TimeoutOptions,
): Promise<SignedXt> {
  if ('xt' in parameters && 'calls' in parameters) throw new InvalidInputError('calls', 'cannot be set with `xt`');
  check.timeoutFields.timeout(parameters.timeout, 'timeout');
  const xt = 'xt' in parameters
    ? parameters.xt
    : await signXt(client, network, { ...parameters, prepared: await prepareXt(client, network, parameters) });
  checkSignedXt(xt, 'xt');
  return xt;
}

function ownCall(client: Client, call: any, index: number): OwnCall {
  const { chainId = client.chain?.id, from = client.account?.address, to, value = 0n } = call;
  if (!chainId || !from) throw new BaseError('A call needs a chainId and a sender, from itself or from the client.');
  const data = check.calldataOf(call, `calls[${index}].`) + (call.dataSuffix ?? suffixOf(client)).slice(2);
  const { gas, nonce, maxPriorityFeePerGas } = call;
  const given: CallOptions['authorizationList'] = call.authorizationList;
  const authorizationList = given?.map(({ chainId, address, nonce, yParity, r, s }) => (
    { chainId, address, nonce, yParity: yParity as number, r: pad(r), s: pad(s) }
  ));
  return {
    chainId, from, to, data: data as Hex, value: BigInt(value), gas: gas && BigInt(gas), nonce, maxPriorityFeePerGas,
    ...(authorizationList?.length ? { authorizationList } : {}),
  };
}

function asJson({ from, to, data, value, nonce, gas, maxPriorityFeePerGas: tip, authorizationList }: OwnCall) {
  const number = (amount?: bigint) => (amount === undefined ? undefined : Number(amount));
  return { from, to, data, value, nonce, gas: number(gas), maxPriorityFeePerGas: number(tip), authorizationList };
}

/**
 * Adds to the user's legs the helper calls that the queue proposed for cross-rollup calls and views, including whole
 * legs on further rollups. Throws if it proposed any other call.
 */
function withAddedCalls(network: Network, legs: OwnCall[][], proposed: PreparedLeg[], from: Address): OwnCall[][] {
  const chains = proposed.map((leg, i) => legs[i]?.[0].chainId ?? whole(leg.chainId));
  return proposed.map(({ transactions }, i) => {
    const own = legs[i] ?? [];
    const added = transactions.slice(0, Math.max(0, transactions.length - own.length))
      .map(({ to = '', data }) => ({ chainId: chains[i], from, to: getAddress(to), data, value: 0n }));
    const form = added.map((call) => addedFunction(network, call, chains)).join();
    const allowedForms = own.length > 0 ? ['', 'readViewResults', 'runViews'] : ['serve', 'runViews', 'runViews,serve'];
    if (!allowedForms.includes(form)) {
      throw differs('it adds a transaction that does not serve your calls');
    }
    return [...added, ...own];
  });
}

/**
 * Returns the function name of a helper call that the queue added to the user's xT. Throws if the call requests
 * cross-rollup views that are malformed or involve a rollup outside the xT.
 */
function addedFunction(network: Network, { chainId, to, data }: OwnCall & { to: Address }, chains: number[]): string {
  if (!isAddressEqual(to, getAddresses(network).router)) {
    const serves = allVersions(network).some(({ orders }) => isAddressEqual(to, orders))
      && decodeFunctionData({ abi: ordersAbi, data }).functionName === 'serve';
    return serves ? 'serve' : 'unknown';
  }
  const call = decodeFunctionData({ abi: routerAbi, data });
  if (call.functionName !== 'readViewResults' && call.functionName !== 'runViews') return call.functionName;
  const [home, views] = call.functionName === 'readViewResults' ? [chainId, call.args[0]] : call.args;
  const fits = (view: Hex) => {
    if (size(view) < MIN_VIEW_BYTES || size(view) > MAX_VIEW_BYTES) return false;
    const asked = Number(slice(view, 0, 8));
    const [here, peer] = call.functionName === 'readViewResults' ? [chainId, asked] : [asked, Number(home)];
    return here === chainId && peer !== chainId && chains.includes(peer);
  };
  if (views.length === 0 || views.length > MAX_VIEWS || !views.every(fits)
    || encodeFunctionData({ abi: routerAbi as Abi, ...call }) !== data) {
    throw differs('it adds views that your calls cannot have asked for');
  }
  return call.functionName;
}

/**
 * Builds a transaction from the user's call, taking only the nonce, gas and fees from the network's response. A nonce
 * or gas limit that the user set takes precedence.
 */
function completed(call: OwnCall, response: Schemas['PreparedXt.PreparedTransaction']): XtTransaction {
  return {
    ...call,
    nonce: call.nonce ?? whole(response.nonce),
    gas: call.gas ?? BigInt(whole(response.gas)),
    maxFeePerGas: BigInt(whole(response.maxFeePerGas)),
    maxPriorityFeePerGas: BigInt(whole(response.maxPriorityFeePerGas)),
  };
}

/**
 * Lists the transactions that do not use the mailbox, and so could be executed without the rest of their xT. Relies on
 * the network's simulation to find them, but always includes plain ether transfers.
 *
 * @param plain the calls whose only calldata is a suffix, if any
 */
function unsafeAmong(legs: OwnCall[][], named?: PreparedXt['unsafeAlone'], plain: OwnCall[] = []) {
  if (!Array.isArray(named)) throw differs('it does not say which transactions are unsafe alone');
  return legs.flatMap((calls) => calls.flatMap((call, index) => {
    const { chainId, data } = call;
    const isNamed = named.some((position) => position.chainId === chainId && position.index === index);
    return isNamed || data === '0x' || plain.includes(call) ? [{ chainId, index }] : [];
  }));
}

/** Checks the deadline and the binding hash, which differs if any transaction was changed, added or dropped. */
async function checkBinding(network: Network, { binding: { networkId, deadline, hash }, transactions }: PreparedXt) {
  if (bindingHash(networkId, deadline, transactions) !== hash) {
    throw differs('its binding belongs to other transactions');
  }
  // The device's clock only saves a request, so that signing works offline. Only the rollup's time refuses an xT.
  const isFar = (now: number) => deadline > now + MAX_DEADLINE_SECONDS;
  if (isFar(Date.now() / 1000) && isFar(await timeOf(network, transactions[0].chainId).catch(() => 0))) {
    throw differs('its deadline is over an hour away');
  }
}

function byChain<T extends { chainId: number }>(items: T[]): T[][] {
  return [...new Set(items.map(({ chainId }) => chainId))].map((id) => items.filter(({ chainId }) => chainId === id));
}

function whole(number: unknown): number {
  if (!Number.isSafeInteger(number) || (number as number) < 0) throw differs('it cannot be read');
  return number as number;
}

function differs(how: string): BadResponseError {
  return new BadResponseError(`The prepared xT does not match your request: ${how}. Nothing was signed.`);
}
