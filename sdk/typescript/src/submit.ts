import {
  BaseError, type Hash, type Hex, concat, numberToBytes, sha256, size, toHex,
} from 'viem';
import { RequestFailedError, WaitTimeoutError } from './errors.js';
import type { XtProgress } from './follow.js';
import {
  BackOff, REQUEST_MILLIS, type Server, type TimeoutOptions, isForLoad, limited, requestOnce, xtIdOf,
} from './http.js';
import type { SignedOrder } from './order.js';
import type { SignedXt } from './xt.js';

/** The statuses with which the queue and the relayer refuse a request after they have looked for an earlier copy. */
const FINAL_STATUSES: unknown[] = [400, 409, 413, 422];

/** The problems with a 5xx status that say that the request had no effect. */
const WITHOUT_EFFECT: unknown[] = ['overloaded', 'queue-full', 'admission-paused', 'rollup-unavailable'];

/** The codes with which Node says that it has found no server to connect to. A browser does not say it. */
const NOT_SENT: unknown[] = ['ECONNREFUSED', 'ENOTFOUND'];

/** The xTs and orders that a server may have, although a call has ended without its response. */
const unanswered = new WeakSet<object>();

/**
 * Posts a signed xT or order, which is idempotent, and returns the ID of its xT.
 *
 * @param isInDoubt whether the server may have the xT or the order already
 */
export async function submit(
  server: Server,
  path: 'xts' | 'orders',
  body: SignedXt | SignedOrder,
  options: TimeoutOptions,
  isInDoubt = false,
): Promise<Hash> {
  return (await post(body, (_, signal) => requestOnce(server, path, body, signal), options, isInDoubt)).xtId;
}

/** Posts a signed xT, and asks the queue to respond when the xT has the status `until`. It may respond earlier. */
export function submitAndWait(server: Server, xt: SignedXt, until: XtProgress, options: TimeoutOptions) {
  // Do not wait again after a lost response, because a proxy may have cut the wait short.
  const pathOf = (isInDoubt: boolean) => (isInDoubt ? 'xts' : `xts?wait=${until}` as const);
  return post(xt, (isInDoubt, signal) => requestOnce(server, pathOf(isInDoubt), xt, signal), options);
}

/**
 * Sends a request. Once it may have had an effect, this repeats it until the server accepts or finally refuses it,
 * because a caller that saw an error would sign again.
 */
async function post<response extends { xtId: Hash }>(
  body: object,
  send: (isInDoubt: boolean, signal: AbortSignal) => Promise<response>,
  options: TimeoutOptions,
  wasPosted = false,
): Promise<response> {
  let isInDoubt = wasPosted || unanswered.has(body);
  const end = performance.now() + REQUEST_MILLIS;
  const backOff = new BackOff();
  const repeat = async (signal: AbortSignal) => {
    for (;;) {
      signal.throwIfAborted();
      try {
        const response = await send(isInDoubt, signal);
        return { ...response, xtId: xtIdOf(response) };
      } catch (error) {
        const refusal = error instanceof RequestFailedError && hadNoEffect(error) ? error : undefined;
        isInDoubt = !refusal || (isInDoubt && !FINAL_STATUSES.includes(refusal.status));
        const hasTime = performance.now() + (refusal?.retryAfter ?? 0) * 1000 < end;
        if (refusal && !isInDoubt && !(passesSoon(refusal) && hasTime)) throw refusal;
        await backOff.pause(signal, error);
      }
    }
  };
  return limited(options, repeat, (last) => last).catch((error) => {
    if (isInDoubt) unanswered.add(body);
    throw isInDoubt ? new WaitTimeoutError(error) : error;
  });
}

/** Notes that a server has an xT, so that a call that resumes it does not take a passing refusal for its outcome. */
export function markUnanswered(xt: SignedXt) {
  unanswered.add(xt);
}

function hadNoEffect(error: RequestFailedError): boolean {
  const { status, problem } = error;
  if (status === undefined) return !!error.walk((cause) => NOT_SENT.includes((cause as { code?: string })?.code));
  return (status < 500 && status !== 408) || WITHOUT_EFFECT.includes(problem);
}

function passesSoon(refusal: RequestFailedError): boolean {
  const isProxysLimit = refusal.status === 429 && !refusal.problem;
  return isForLoad(refusal) || isProxysLimit || refusal.problem === 'rollup-unavailable';
}

/**
 * Adds to an error what the caller needs to find its xT or order, and to resume. The signatures are not enumerable,
 * which keeps them out of logs.
 */
export function about(
  error: unknown,
  { xtId, orderId, ...signed }: { xtId?: Hash; orderId?: Hash; xt?: SignedXt; signed?: SignedOrder },
) {
  if (error instanceof BaseError) {
    if (xtId) Object.assign(error, { xtId });
    if (orderId) Object.assign(error, { orderId });
    for (const [name, value] of Object.entries(signed)) {
      Object.defineProperty(error, name, { value, enumerable: false, configurable: true });
    }
  }
  return error;
}

/** Computes a signed xT's ID without the network. See docs/spec/xt.md, "xT ID". */
export function idOf({ transactions }: SignedXt): Hash {
  const legs = transactions.map(({ chainId, rawTransactions }) => concat([
    protobufField(1, toHex(numberToBytes(chainId))), ...rawTransactions.map((raw) => protobufField(2, raw)),
  ]));
  return sha256(concat(['0x', ...legs.map((leg) => protobufField(1, leg))]));
}

function protobufField(number: number, value: Hex): Hex {
  const header = [number << 3 | 2];
  let length = size(value);
  for (; length > 0x7f; length >>>= 7) header.push(length & 0x7f | 0x80);
  return concat([toHex(Uint8Array.of(...header, length)), value]);
}
