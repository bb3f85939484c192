import {
  BaseError, type Hash, type Hex, concat, numberToBytes, sha256, size, toHex,
} from 'viem';
import { RequestFailedError, WaitTimeoutError } from './errors.js';
import type { XtProgress } from './follow.js';
import { BackOff, type Server, type TimeoutOptions, isForLoad, limited, requestOnce, xtIdOf } from './http.js';
import type { SignedOrder } from './order.js';
import type { SignedXt } from './xt.js';

/** The statuses with which the queue and the relayer refuse a request after they have looked for an earlier copy. */
const FINAL_STATUSES: unknown[] = [400, 409, 413, 422];

/** The problems with a 5xx status that say that the request had no effect. */
const WITHOUT_EFFECT: unknown[] = ['overloaded', 'queue-full', 'admission-paused', 'rollup-unavailable'];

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
  return (await post((_, signal) => requestOnce(server, path, body, signal), options, isInDoubt)).xtId;
}

/** Posts a signed xT, and asks the queue to respond when the xT has the status `until`. It may respond earlier. */
export function submitAndWait(server: Server, xt: SignedXt, until: XtProgress, options: TimeoutOptions) {
  // Do not wait again after a lost response, because a proxy may have cut the wait short.
  return post((isInDoubt, signal) => requestOnce(server, isInDoubt ? 'xts' : `xts?wait=${until}`, xt, signal), options);
}

/**
 * Sends a request. Once it may have had an effect, this repeats it until the server accepts or finally refuses it,
 * because a caller that saw an error would sign again.
 */
async function post<response extends { xtId: Hash }>(
  send: (isInDoubt: boolean, signal: AbortSignal) => Promise<response>,
  options: TimeoutOptions,
  isInDoubt = false,
): Promise<response> {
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
        if (refusal && !isInDoubt && !passesSoon(refusal)) throw refusal;
        await backOff.pause(signal, error);
      }
    }
  };
  return limited(options, repeat, (last) => last).catch((error) => {
    throw isInDoubt ? new WaitTimeoutError(error) : error;
  });
}

function hadNoEffect({ status, problem }: RequestFailedError): boolean {
  return status !== undefined && ((status < 500 && status !== 408) || WITHOUT_EFFECT.includes(problem));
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
