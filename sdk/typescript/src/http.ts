import { type Hash, isHash, stringify } from 'viem';
import { BadResponseError, RequestFailedError, WaitTimeoutError } from './errors.js';
import { type Network, at } from './network.js';
import type { Schemas, paths } from './openapi.js';
import { printable } from './text.js';

/** The size limit of a response or event, in characters. Legitimate ones are far smaller. */
const MAX_RESPONSE = 4 << 20;
/** How long a request may take, and how long it is repeated while the network is overloaded. */
export const REQUEST_MILLIS = 60_000;
/** The idle timeout of an event stream. Mirrors `ApiLimits.STREAM_IDLE_TIMEOUT`. */
const IDLE_MILLIS = 25_000;
/** The bounds of the retry jitter. They mirror `Retries` in the Java SDK. */
const FIRST_SPREAD_MILLIS = 1_000;
const WIDEST_SPREAD_MILLIS = 8_000;

export type Server = { url: string; apiKey?: string };

/** Options that limit how long an SDK call waits. */
export type TimeoutOptions = {
  /**
   * The timeout in milliseconds. By default, a wallet's prompts get 15 minutes, and a call waits without a limit for
   * what the user has signed.
   */
  timeout?: number;
  /** Aborts the wait. A submitted xT or order may still commit. */
  signal?: AbortSignal;
};

type Json<content> = content extends { content: { 'application/json': infer json } } ? json : never;
type Posted = 'orders' | 'orders/quote' | 'xts' | 'xts/prepare' | 'xts/simulate';

/** Maps each path that the SDK requests to its OpenAPI operation. */
type Operations = { [path in Posted]: paths[`/api/v1/${path}`]['post'] } & {
  [path: `xts?wait=${string}`]: paths['/api/v1/xts']['post'];
  'xts/prepare?simulate=true': paths['/api/v1/xts/prepare']['post'];
  relayer: paths['/api/v1/relayer']['get'];
  reserves: paths['/api/v1/reserves']['get'];
  rollups: paths['/api/v1/rollups']['get'];
  [path: `orders/${Hash}`]: paths['/api/v1/orders/{orderId}']['get'];
  [path: `orders?${string}`]: paths['/api/v1/orders']['get'];
  [path: `xts?${'hash' | 'limit'}=${string}`]: paths['/api/v1/xts']['get'];
  [path: `xts/${Hash}`]: paths['/api/v1/xts/{xtId}']['get'];
};

/** The type of a JSON request body, in which string fields also accept a bigint. */
type Sent<json> = json extends object
  ? { [key in keyof json]: Sent<json[key]> }
  : string extends json ? json | bigint : json;

export function relayerOf(network: Network): Server {
  return { url: network.relayerUrl ?? network.url };
}

/**
 * GETs a path under /api/v1, or POSTs the body to it. Retries with backoff for a minute while the network is
 * overloaded. The response is not validated against its type, so the caller must check it.
 */
export async function request<path extends keyof Operations>(
  server: Server,
  path: path,
  body?: Sent<Json<Operations[path]['requestBody']>> & object,
  signal?: AbortSignal,
): Promise<Json<Operations[path]['responses'][200]>> {
  const backOff = new BackOff();
  const ask = async (limit: AbortSignal) => {
    for (;;) {
      try {
        return await requestOnce(server, path, body, limit);
      } catch (error) {
        if (!isForLoad(error)) throw error;
        await backOff.pause(limit, error);
      }
    }
  };
  // If time runs out while a retry is in flight, report a timeout rather than the previous overload error, because the
  // retry may have taken effect.
  return limited({ timeout: REQUEST_MILLIS, signal }, ask, (last) => (isForLoad(last) ? last : timedOut(server)));
}

/** Sends one request to the REST API, and does not retry it if the network is overloaded. */
export const requestOnce: typeof request = (server, path, body, signal) => limited(
  { timeout: REQUEST_MILLIS, signal },
  async (limit) => json(await open(server, path, body, limit)),
  () => timedOut(server),
);

function timedOut(server: Server): Error {
  return new RequestFailedError(`${server.url} did not respond in time.`, {});
}

/** Yields each event of an xT or an order until the server ends the stream. Fails on an idle timeout. */
export async function* events<event = Schemas['EventReport']>(
  server: Server,
  subject: `${'xts' | 'orders'}/${Hash}`,
  signal: AbortSignal,
): AsyncGenerator<event> {
  const idle = new AbortController();
  const watch = () => setTimeout(() => idle.abort(), IDLE_MILLIS);
  let timer = watch();
  let rest = '';
  try {
    const response = await open(server, `${subject}/events`, undefined, AbortSignal.any([signal, idle.signal]));
    for await (const chunk of chunks(response)) {
      clearTimeout(timer);
      timer = watch();
      const lines = bounded(rest + chunk).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        if (line.startsWith('data:')) yield parse(line.slice('data:'.length));
      }
    }
  } finally {
    clearTimeout(timer);
  }
}

export function xtIdOf(response: { xtId: Hash }): Hash {
  if (typeof response?.xtId !== 'string' || !isHash(response.xtId)) {
    throw new BadResponseError('The response names no xT.');
  }
  return response.xtId;
}

/** Says whether the same request may succeed later. */
export function isTemporary(error: unknown): boolean {
  if (!(error instanceof RequestFailedError)) return false;
  return !error.status || error.status === 408 || error.status === 429 || error.status >= 500;
}

/** Returns whether a request was rejected only because of load, and thus had no effect. */
export function isForLoad(error: unknown): boolean {
  return error instanceof RequestFailedError && (error.problem === 'overloaded' || error.problem === 'rate-limited');
}

/** Runs `work` with an abort signal that fires on the caller's timeout or signal. */
export async function limited<T>(
  { timeout = Infinity, signal }: TimeoutOptions,
  work: (signal: AbortSignal) => Promise<T>,
  late: (cause: Error) => Error = (cause) => new WaitTimeoutError(cause),
): Promise<T> {
  const clock = new AbortController();
  const timer = setTimeout(() => clock.abort(), Math.min(timeout, 2 ** 31 - 1));
  try {
    return await work(signal ? AbortSignal.any([signal, clock.signal]) : clock.signal);
  } catch (error) {
    signal?.throwIfAborted();
    throw clock.signal.aborted ? late(error as Error) : error;
  } finally {
    clearTimeout(timer);
  }
}

/** Exponential backoff with full jitter, which spreads out the retries of rejected callers. */
export class BackOff {
  private spread = FIRST_SPREAD_MILLIS;

  /** Sleeps for a failed request's `Retry-After` plus jitter. Rethrows its error if aborted. */
  async pause(signal: AbortSignal, failure?: unknown): Promise<void> {
    const asked = failure instanceof RequestFailedError ? failure.retryAfter ?? 0 : 0;
    const millis = asked * 1000 + Math.random() * this.spread;
    this.spread = Math.min(2 * this.spread, WIDEST_SPREAD_MILLIS);
    await new Promise<void>((resume) => {
      const end = () => {
        clearTimeout(timer);
        signal.removeEventListener('abort', end);
        resume();
      };
      const timer = setTimeout(end, signal.aborted ? 0 : millis);
      signal.addEventListener('abort', end);
    });
    if (signal.aborted) throw failure ?? signal.reason;
  }
}

async function open(server: Server, path: string, body: object | undefined, signal: AbortSignal): Promise<Response> {
  const response = await fetch(at(server.url, `/api/v1/${path}`), {
    method: body ? 'POST' : 'GET',
    headers: {
      ...(body && { 'Content-Type': 'application/json' }),
      ...(server.apiKey && { Authorization: `Bearer ${server.apiKey}` }),
    },
    body: body && stringify(body),
    signal,
  }).catch((cause) => {
    throw new RequestFailedError(`No network responds at ${server.url}.`, { cause });
  });
  if (response.ok) return response;
  const { status } = response;
  const seconds = response.headers.get('Retry-After') ?? '';
  const problem: Schemas['Problem'] | undefined = await json(response).catch(() => undefined);
  throw new RequestFailedError(String(problem?.detail ?? problem?.title ?? `${server.url} responded with ${status}.`), {
    status,
    problem: typeof problem?.type === 'string' ? problem.type.split(':').pop() : undefined,
    reason: problem?.reason,
    retryAfter: /^\d{1,6}$/.test(seconds) ? Number(seconds) : undefined,
  });
}

async function json(response: Response): Promise<any> {
  let text = '';
  for await (const chunk of chunks(response)) text = bounded(text + chunk);
  return parse(text);
}

async function* chunks(response: Response): AsyncGenerator<string> {
  const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
  if (!reader) return;
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } catch (cause) {
    throw new RequestFailedError('The connection to the network broke.', { cause: cause as Error });
  } finally {
    reader.cancel().catch(() => {});
  }
}

function bounded(text: string): string {
  if (text.length > MAX_RESPONSE) throw new BadResponseError('The response is too large.');
  return text;
}

function parse(text: string): any {
  try {
    return JSON.parse(text, (_, value) => (typeof value === 'string' ? printable(value) : value));
  } catch {
    throw new BadResponseError('The response is not JSON.');
  }
}
