import {
  type Abi, type Address, BaseError, type Hash, type Hex, decodeErrorResult, parseAbi, stringify, toFunctionSelector,
} from 'viem';
import type { XtStatus } from './follow.js';
import {
  adapterAbi, bridgeAbi, crosschainTokenAbi, mailboxAbi, ordersAbi, reserveAbi, routerAbi,
} from './generated.js';
import type { Version } from './network.js';
import type { Schemas } from './openapi.js';
import type { SignedOrder } from './order.js';
import { printable } from './text.js';
import type { SignedXt } from './xt.js';

/** The network's explanation of a failure. See docs/apps/submit.md, "Reasons". */
export type Reason = Schemas['XtReason'];

/** How `detail` starts if the queue refuses a transaction that does not revert. It says more than the revert data. */
const REFUSED_BY_QUEUE = /^a (payment would be lost|contract catches)/;

/** A contract's error, decoded. */
export type Revert = { errorName: string; args: readonly unknown[] };

/** An xT would not commit, or has ended without taking effect. */
export class XtFailedError extends BaseError {
  /** The chain IDs of the rollups that caused the xT to fail. */
  readonly chainIds: number[];
  /** The decoded revert; absent unless a contract reverted with an error of a known ABI. */
  readonly revert?: Revert;
  /** The innermost call that failed; only on a network that traces, such as a devnet. */
  readonly failedCall?: Schemas['XtReason.FailedCall'];
  readonly reason?: Reason;
  /** The failed xT's ID; absent if the calls failed in a simulation before an xT was signed. */
  readonly xtId?: Hash;
  /** How the xT ended; absent if it failed in a simulation. */
  readonly status?: XtStatus;
  /** The order, if the user has signed one. Its deadline has passed. */
  readonly signed?: SignedOrder;

  constructor(
    { reason, xtId, status, advice }: { reason?: Reason; xtId?: Hash; status?: XtStatus; advice?: string },
    abi: Abi = [],
  ) {
    const decoded = reason?.revertData && decode(reason.revertData, abi);
    const chainIds = reason?.chains ?? [];
    const call = reason?.failedCall;
    const inCall = call ? ` in ${placeOf(call, abi)}` : '';
    // An address without code is a better explanation than the bare revert that follows from it.
    const ofRevert = (decoded && decoded.errorName !== 'FailedCall' ? decoded.words : call?.error) ?? decoded?.words;
    const words = REFUSED_BY_QUEUE.test(reason?.detail ?? '') ? reason?.detail : ofRevert;
    const why = words && chainIds.length > 0 ? `Rollup ${chainIds[0]} refused${inCall}: ${words}.` : reason?.summary;
    const isUnknown = !decoded && !call?.contract && (reason?.revertData ?? '0x') !== '0x';
    // An expired, cancelled or replaced xT gets a fixed message, because its `reason` describes an earlier attempt.
    super(printable(ENDINGS.get(status) ?? `${why ?? 'The xT failed, and the network gave no reason.'}`),
      documented('XtFailedError', advice ? [advice] : isUnknown ? [UNKNOWN_ERROR] : []));
    this.chainIds = chainIds;
    this.revert = decoded && { errorName: decoded.errorName, args: decoded.args };
    this.failedCall = call;
    this.reason = reason;
    this.xtId = xtId;
    this.status = status;
  }
}

/** An xT has committed, but one of its rollups will never execute its leg. The other legs may have taken effect. */
export class XtBrokenError extends BaseError {
  readonly xtId: Hash;
  /** Always `BROKEN`. */
  readonly status: XtStatus = 'BROKEN';
  /** Which rollup lost its leg, and why. */
  readonly reason?: Reason;

  constructor({ xtId, reason }: { xtId: Hash; reason?: Reason }) {
    const warning = 'The xT is broken, and part of it may have taken effect. Do not send it again.';
    super(reason?.summary ? `${warning} ${reason.summary}` : warning, documented('XtBrokenError'));
    this.xtId = xtId;
    this.reason = reason;
  }
}

/** The relayer has refused a signed order. It stays valid, so anybody who has seen it can run it until its deadline. */
export class OrderRefusedError extends BaseError {
  /** The relayer's refusal. It is an `XtFailedError` if the order would fail now. */
  declare readonly cause: XtFailedError | RequestFailedError;
  /** The relayer's problem type, such as `would-fail` or `fee-too-low`. */
  readonly problem?: string;
  /** The decoded revert, if the order would fail with an error of a known ABI. */
  readonly revert?: Revert;
  /** The order's deadline in Unix seconds. */
  readonly validUntil: number;
  /** The refused order. To try it again, pass it to `waitForOrder`. */
  readonly signed?: SignedOrder;

  constructor(cause: XtFailedError | RequestFailedError, validUntil: number) {
    const why = cause.shortMessage.replace(/\.$/, '');
    super(`${why}. The signed order stays valid, and may still run until its deadline.`,
      { ...documented('OrderRefusedError'), cause });
    this.problem = cause instanceof XtFailedError ? 'would-fail' : cause.problem;
    this.revert = cause instanceof XtFailedError ? cause.revert : undefined;
    this.validUntil = validUntil;
  }
}

/** An order cannot run, because its nonce is used. The payment may have been made, so do not sign it again. */
export class NonceUsedError extends BaseError {
  /** The ID of the order's last xT, if the relayer gave it one. That xT has not run the order. */
  readonly xtId?: Hash;
  /** The order whose nonce is used. */
  readonly signed?: SignedOrder;

  constructor() {
    super(
      'This order, or the refused order that it replaces, has already run or was cancelled. Check your balances.',
      documented('NonceUsedError'),
    );
  }
}

/** An on-chain order has not run by its deadline, and its user has got the input back. */
export class OrderRefundedError extends BaseError {
  readonly orderId: Hash;
  /** Why the order has not run, if the relayer says so. The SDK cannot verify it. */
  readonly reason?: string;
  /** The decoded revert of the relayer's last attempt, if it has an error of a known ABI. */
  readonly revert?: Revert;

  constructor({ orderId, reason, revertData }: { orderId: Hash; reason?: string; revertData?: Hex }, abi: Abi = []) {
    const decoded = revertData && decode(revertData, abi);
    // A bare revert says less than the relayer, whose reason names the call of a route.
    const words = decoded?.errorName === 'FailedCall' ? undefined : decoded?.words;
    const why = (words ?? reason ?? decoded?.words)?.replace(/\.$/, '');
    super(printable(`The order has not run, and was refunded.${why ? ` The relayer's reason: ${why}.` : ''}`),
      documented('OrderRefundedError', words && reason ? [printable(reason)] : []));
    this.orderId = orderId;
    this.reason = reason;
    this.revert = decoded && { errorName: decoded.errorName, args: decoded.args };
  }
}

/** An on-chain order has not run by its deadline, and its input is still in escrow. The order stays pending. */
export class OrderStuckError extends BaseError {
  readonly orderId: Hash;
  /** Why the order has not run, if the relayer says so. */
  readonly reason?: string;
  /** Why the relayer cannot refund it, if it says so. */
  readonly refundProblem?: string;
  /** The calls with which the order's user takes the whole input back, without a fee. */
  readonly calls: { to: Address; data: Hex }[];
  /** Returns such calls for another receiver, if the user cannot receive the input. */
  readonly callsTo: (receiver: Address) => { to: Address; data: Hex }[];

  constructor(facts: Pick<OrderStuckError, 'orderId' | 'reason' | 'refundProblem' | 'calls' | 'callsTo'>) {
    const why = facts.refundProblem ? ` The relayer says: ${facts.refundProblem.replace(/\.$/, '')}.` : '';
    super(printable(`The order has not run, and nobody has refunded it.${why}`), documented('OrderStuckError', [
      "To take the funds back, send `calls` or `callsTo(receiver)` from the order's account.",
    ]));
    this.orderId = facts.orderId;
    this.reason = facts.reason;
    this.refundProblem = facts.refundProblem;
    this.calls = facts.calls;
    this.callsTo = facts.callsTo;
  }
}

/** A transaction has not opened the on-chain order, so nothing is in escrow. */
export class OrderNotOpenedError extends BaseError {
  /** What became of the transaction. With `expired`, no transaction has opened the order before its deadline. */
  readonly problem: 'reverted' | 'replaced' | 'no-order' | 'expired';

  constructor(problem: OrderNotOpenedError['problem'], words: string) {
    super(words, documented('OrderNotOpenedError'));
    this.problem = problem;
  }
}

/** A call needs a version of Orders and the bridge that a rollup lacks, or mixes two versions. Nothing was signed. */
export class VersionError extends BaseError {
  /** The version that is needed. */
  readonly needed: Version;
  /** The rollup that lacks it; absent if the call mixes versions. */
  readonly chainId?: number;

  constructor(words: string, needed: Version, chainId?: number) {
    super(words, documented('VersionError'));
    this.needed = needed;
    this.chainId = chainId;
  }
}

/** No reserve can make an exchange that a route needs. Nothing was signed. */
export class NoReserveError extends BaseError {
  /** What the best reserve would have to pay, and what it has; absent unless liquidity is the problem. */
  readonly liquidity?: { needed: bigint; stock: bigint };

  constructor(words: string, liquidity?: NoReserveError['liquidity']) {
    super(words, documented('NoReserveError'));
    this.liquidity = liquidity;
  }
}

/** A parameter is missing, unknown or malformed. Nothing was signed or sent. */
export class InvalidInputError extends BaseError {
  /** The parameter's path, such as `calls[0].to`. */
  readonly field: string;

  constructor(field: string, mistake: string) {
    super(printable(`\`${field}\` ${mistake.replace(/\.$/, '')}.`), documented('InvalidInputError'));
    this.field = field;
  }
}

/** The queue or the relayer rejected a request, or did not respond. */
export class RequestFailedError extends BaseError {
  /** The HTTP status; absent if there was no response. */
  readonly status?: number;
  /** The last segment of the HTTP error's problem type (RFC 9457), such as `fee-too-low`. */
  readonly problem?: string;
  readonly reason?: Reason;
  /** The seconds that the header `Retry-After` asks you to wait. */
  readonly retryAfter?: number;
  /** The ID of the xT that the request was about, if one was signed. */
  readonly xtId?: Hash;
  /** The signed xT that `sendXt` could not submit. */
  readonly xt?: SignedXt;
  /** The order, if the user has signed one. It was never sent, or its deadline has passed. */
  readonly signed?: SignedOrder;

  constructor(
    words: string,
    facts: { status?: number; problem?: string; reason?: Reason; retryAfter?: number; cause?: Error },
  ) {
    super(words, { ...documented('RequestFailedError'), cause: facts.cause });
    this.status = facts.status;
    this.problem = facts.problem;
    this.reason = facts.reason;
    this.retryAfter = facts.retryAfter;
  }
}

/** The network or the relayer returned something that the caller did not request or allow. */
export class BadResponseError extends BaseError {
  /** The ID of the xT that the response was about, if one was signed. */
  readonly xtId?: Hash;
  /** The order, if the user has signed one. It may still run until its deadline. */
  readonly signed?: SignedOrder;

  constructor(words: string) {
    super(words, documented('BadResponseError'));
  }
}

/** Some transactions of an xT could also run without it, and the caller has not allowed that. */
export class UnsafeAloneError extends BaseError {
  /**
   * The transactions that could be executed without the rest of the xT. Each index is a position in its rollup's leg,
   * from 0, including any transactions that the network added.
   */
  readonly unsafeAlone: Schemas['TransactionPosition'][];

  constructor(unsafeAlone: Schemas['TransactionPosition'][]) {
    const positions = unsafeAlone.map(({ chainId, index }) => `transaction ${index} on rollup ${chainId}`).join(', ');
    super(`A transaction that does not use the mailbox could also run without the xT: ${positions}. `
      + `Nothing was signed.`, documented('UnsafeAloneError', [
      'If that would do no harm, set `allowUnsafeAlone: true`. Never pay with such a transaction.',
    ]));
    this.unsafeAlone = unsafeAlone;
  }
}

/** The user's wallet or token cannot make this order. No relayer has seen it. */
export class WalletError extends BaseError {
  /** The kind of wallet problem. See docs/apps/orders.md, "Wallets and tokens". */
  readonly problem:
    'no-receiver' | 'too-few-tokens' | 'no-ether' | 'token-refused' | 'not-approved' | 'signature-refused' | 'timeout';

  constructor(problem: WalletError['problem'], words: string, cause?: Error) {
    super(printable(words), { ...documented('WalletError'), cause });
    this.problem = problem;
  }
}

/**
 * A call has ended before its outcome was known, usually by the app's `timeout` or `signal`. The xT or the order may
 * still commit, so do not sign another.
 */
export class WaitTimeoutError extends BaseError {
  /** The xT's ID, for `waitForXt`. An order has one only after the relayer has responded. */
  readonly xtId?: Hash;
  /** The signed xT, if the network has not confirmed that it has it. Resume with `sendXt({ xt })`. */
  readonly xt?: SignedXt;
  /** The signed order. Resume with `waitForOrder({ signed })`. */
  readonly signed?: SignedOrder;
  /** The on-chain order's ID, once it is known. Resume with `waitForOpenOrder({ orderId })`. */
  readonly orderId?: Hash;

  constructor(cause?: Error) {
    super('The network has not finished in time. What you sent may still commit until its deadline.', {
      ...documented('WaitTimeoutError'),
      cause,
    });
  }
}

/**
 * Returns viem's options for an error that links to its section of the handbook. viem's own `docsPath` is unsuitable,
 * because the path of an error's cause would replace it.
 */
function documented(name: string, advice: string[] = []) {
  const link = `Docs: docs/apps/sending.md#${name.toLowerCase()} in the Superblock repository`;
  return { name, metaMessages: [...advice, link] };
}

const UNKNOWN_ERROR = 'To decode the error, give the ABI of the contract that reverted as `abi`.';

const ENDINGS = new Map<XtStatus | undefined, string>([
  ['EXPIRED', 'The xT did not commit before its deadline.'],
  ['CANCELLED', 'The xT was cancelled.'],
  ['REPLACED', 'Another xT with a higher tip has taken one of its nonces.'],
]);

const OWN_ABI: Abi = [
  ...ordersAbi,
  ...bridgeAbi,
  ...reserveAbi,
  ...routerAbi,
  ...adapterAbi,
  ...mailboxAbi,
  ...crosschainTokenAbi,
  ...parseAbi([
    'error InvalidNonce()',
    'error InvalidSigner()',
    'error InvalidContractSignature()',
    'error SignatureExpired(uint256 deadline)',
  ]),
];

const OWN_TEXTS = new Map<unknown, string>([
  // Permit2 reverts with this text whenever a token transfer fails, and hides the token's own error.
  ['TRANSFER_FROM_FAILED', 'you have too few tokens, or Permit2 may not move them'],
  [
    "Superblock: this call crosses rollups. Use the network's wallet RPC or its SDK",
    "a call to another rollup ran outside an xT, or through another network's mailbox",
  ],
]);

const OWN_WORDS = new Map<string, (args: readonly unknown[]) => string>([
  ['ReceivedTooLittle', ([received, atLeast]) => `you would receive ${received}, and the minimum is ${atLeast}`],
  ['ReturnedTooLittle', ([returned, minimum]) => `you would receive ${returned}, and the minimum is ${minimum}`],
  ['TooLittleStock', ([reserve, , needed, stock]) => (
    `the reserve ${reserve} has too little liquidity: it would have to pay ${needed}, and has ${stock}`
  )],
  ['NotInReserve', ([reserve, token]) => `the reserve ${reserve} does not exchange the token ${token}`],
  ['NotAToken', ([token]) => `${token} is no ERC-20 token with its home on this rollup`],
  ['WrapperGoesOnlyHome', ([token, home]) => `the token ${token} is at home on ${home}, and this call goes elsewhere`],
  ['LimitNotChosen', ([chainId, token]) => (
    `its admin has not chosen a limit for the token ${token} with rollup ${chainId}`
  )],
  ['RebasingToken', ([token]) => `the token ${token} rebases; bridge a version of it whose balances stay fixed`],
  ['OlderWrapper', ([token, bridge]) => `the token ${token} is a wrapper of the older bridge ${bridge}`],
  ['TokenShortfall', ([token, held, locked]) => (
    `the bridge has a shortfall of the token ${token}: it holds ${held} of the ${locked} that it has locked`
  )],
  ['FailedCall', () => 'a call there failed without a reason; check its function, and the addresses on that rollup'],
  ['InvalidNonce', () => 'the order has run already, or was cancelled'],
  ['InvalidSigner', () => 'the signature is not from the user, or the order was changed'],
  ['InvalidContractSignature', () => "the user's smart wallet refuses the signature"],
  ['SignatureExpired', () => 'the deadline of the order has passed'],
  ['ViewMissing', () => 'a view of another rollup was not fetched; prepare the xT again, with at most eight views'],
  ['ViewAfterMessage', () => "a view crosses only before the xT's first message; declare that function without view"],
  ['ViewCrossesAgain', () => 'a view that another rollup has asked for cannot read a further rollup'],
  ['ViewTooLarge', ([size, limit]) => `a view's call data or its result has ${size} bytes, and the limit is ${limit}`],
  ['TooManyViews', () => 'an xT can fetch at most eight views for a rollup'],
  ['ValueNotSupported', () => 'a call to another rollup cannot carry ether'],
  ['OneTransactionPerRollup', ([chainId]) => `two transactions call rollup ${chainId}; make both calls in one`],
  ['Panic', ([code]) => `the contract stopped with Solidity's panic code ${code}`],
  ['Error', ([text]) => OWN_TEXTS.get(text) ?? `${text}`],
]);

/** Returns a function's name. The network reports only the selector of a function whose ABI it does not have. */
function functionOf(reported: string, abi: Abi): string {
  const functions = abi.filter((item) => item.type === 'function');
  return functions.find((item) => toFunctionSelector(item) === reported)?.name ?? reported;
}

/** Names a failed call. In a route it names the route's own call, because the innermost one may be in a library. */
function placeOf(call: Schemas['XtReason.FailedCall'], abi: Abi): string {
  return call.routeCall
    ? `call ${call.routeCall.number} of the route, ${functionOf(call.routeCall.function, abi)}`
    : `${call.contract ?? call.address}.${functionOf(call.function, abi)}`;
}

function decode(data: Hex, abi: Abi): (Revert & { words: string }) | undefined {
  const ofApp = tryDecode(data, abi.filter((item) => item.type === 'error'));
  const decoded = tryDecode(data, OWN_ABI) ?? ofApp;
  if (!decoded) return undefined;
  const { errorName, args, names } = decoded;
  const values = args.map((value, i) => `${names[i] ? `${spaced(names[i])}: ` : ''}${shown(value)}`);
  const own = decoded === ofApp ? undefined : OWN_WORDS.get(errorName)?.(args);
  return { errorName, args, words: own ?? spaced(errorName) + (values.length > 0 ? ` (${values.join(', ')})` : '') };
}

function tryDecode(data: Hex, abi: Abi) {
  try {
    const { errorName, args = [], abiItem } = decodeErrorResult({ abi, data });
    return { errorName, args, names: 'inputs' in abiItem ? abiItem.inputs.map((input) => input.name) : [] };
  } catch {
    return undefined;
  }
}

/** Turns `ERC20InsufficientBalance` into `ERC20 insufficient balance`. */
function spaced(name: string): string {
  return name.replace(/_|(?<=.)(?=[A-Z][a-z])/g, ' ').replace(/[A-Z](?=[a-z])/g, (first) => first.toLowerCase()).trim();
}

function shown(value: unknown): string {
  return typeof value === 'object' ? stringify(value) : String(value);
}
