import type { Abi, Hash, Log } from 'viem';
import {
  BadResponseError, type Reason, RequestFailedError, WaitTimeoutError, XtBrokenError, XtFailedError,
} from './errors.js';
import { BackOff, type TimeoutOptions, events, isTemporary, limited, request } from './http.js';
import * as check from './input.js';
import type { Network } from './network.js';
import type { Schemas } from './openapi.js';
import { about, markUnanswered, submitAndWait } from './submit.js';
import type { SignedXt } from './xt.js';

const PROGRESS = ['COMMITTED', 'INCLUDED', 'SETTLED', 'PUBLISHED', 'FINALIZED'] as const satisfies XtStatus[];

/** `COMMITTED`, `INCLUDED`, `SETTLED`, `PUBLISHED` or `FINALIZED`: the steps of a successful xT, in this order. */
export type XtProgress = (typeof PROGRESS)[number];
export type XtStatus = Schemas['StatusName'];

/** Classifies every xT status. A new status in the API fails to compile until it is added here. */
const OUTCOMES: Record<XtStatus, 'open' | 'final' | 'failed'> = {
  QUEUED: 'open',
  // An xT that is being cancelled has not failed yet: the publisher may still commit it in the current slot.
  CANCELLING: 'open',
  STARTED: 'open',
  COMMITTED: 'open',
  INCLUDED: 'open',
  SETTLED: 'open',
  PUBLISHED: 'open',
  FINALIZED: 'final',
  ABORTED: 'failed',
  EXPIRED: 'failed',
  CANCELLED: 'failed',
  REPLACED: 'failed',
  BROKEN: 'failed',
};

/** An xT's log, typed as viem's pending log because no block holds it yet. `parseEventLogs` decodes it. */
export type XtLog = Log<bigint, number, true>;

/** The receipts of one leg. See docs/apps/submit.md, "Results". */
export type LegResult = Omit<Schemas['LegReport'], 'transactions'> & {
  transactions: (Omit<Schemas['LegReport.TransactionReport'], 'logs'> & { logs: XtLog[] })[];
};

/** An xT's current state. */
export type XtState = {
  xtId: Hash;
  status: XtStatus;
  /** The legs' receipts. They arrive with the commit, and a `CORRECTED` event replaces them. */
  results?: LegResult[];
  /** True once a `CORRECTED` event has replaced the legs' receipts that were reported at the commit. */
  corrected: boolean;
  /** Why the xT, or its last attempt, has failed. */
  reason?: Reason;
};

/** An xT that has committed, so it has results. */
export type CommittedXt = XtState & { status: XtProgress; results: LegResult[] };

export type WaitOptions = TimeoutOptions & {
  /** The status to wait for; by default `INCLUDED`, from which on balances and receipts show the xT. */
  until?: XtProgress;
  /** The ABI for decoding your contracts' errors. */
  abi?: Abi;
};

export type WatchXtParameters = {
  xtId: Hash;
  /** Called with the xT's current state, and then with each change until the xT is final. */
  onChange: (xt: XtState) => void;
  /** Called with the error that ends the watch. A lost connection is not an error: the SDK reconnects. */
  onError: (error: Error) => void;
};

export function checkWaitOptions({ until, timeout }: WaitOptions) {
  const isProgress = (status: unknown) => PROGRESS.some((step) => step === status);
  check.optional(check.rule(isProgress, `one of ${PROGRESS.join(', ')}`))(until, 'until');
  check.timeoutFields.timeout(timeout, 'timeout');
}

export async function waitForXt(network: Network, parameters: { xtId: Hash } & WaitOptions) {
  const { xtId, until = 'INCLUDED', abi, ...timeoutOptions } = parameters;
  check.hash(xtId, 'xtId');
  checkWaitOptions(parameters);
  return limited(timeoutOptions, async (signal): Promise<CommittedXt> => {
    for await (const xt of states(network, xtId, signal)) {
      if (hasReached(xt, until, abi)) return xt;
    }
    throw new BadResponseError('The xT is final, but the network has no results for it.');
  }).catch((error) => {
    throw about(error, { xtId });
  });
}

/** Submits an xT and waits in the same request. If the response comes too early, it follows the event stream. */
export async function submitXtSync(network: Network, signed: SignedXt, options: WaitOptions): Promise<CommittedXt> {
  const { until = 'INCLUDED', abi, timeout = Infinity, signal } = options;
  const end = performance.now() + timeout;
  const { xtId, status, timeline = [] } = await submitAndWait(network, signed, until, options);
  const xt = timeline.reduce<XtState>(after, { xtId, status, corrected: false });
  if (timeline.length > 0 && hasReached(xt, until, abi)) return xt;
  const left = Math.max(0, Math.ceil(end - performance.now()));
  return waitForXt(network, { xtId, until, abi, signal, timeout: left }).catch((error) => {
    markUnanswered(signed);
    throw about(unlessOutcome(error), { xtId });
  });
}

/** Turns a failed request about an accepted xT into an error that cannot be taken for the xT's refusal. */
export function unlessOutcome(error: unknown): unknown {
  return error instanceof RequestFailedError ? new WaitTimeoutError(error) : error;
}

/** Returns whether an xT has the status `until` or a later one, and its results. Throws if it has failed. */
function hasReached(xt: XtState, until: XtProgress, abi?: Abi): xt is CommittedXt {
  if (xt.status === 'BROKEN') throw new XtBrokenError(xt);
  if (hasFailed(xt)) throw new XtFailedError(xt, abi);
  return xt.results !== undefined && PROGRESS.indexOf(xt.status as XtProgress) >= PROGRESS.indexOf(until);
}

export function watchXt(network: Network, { xtId, onChange, onError }: WatchXtParameters): () => void {
  const stop = new AbortController();
  (async () => {
    check.hash(xtId, 'xtId');
    for await (const xt of states(network, xtId, stop.signal)) {
      stop.signal.throwIfAborted();
      onChange(xt);
    }
  })().catch((error) => stop.signal.aborted || onError(about(error, { xtId }) as Error));
  return () => stop.abort();
}

/**
 * Yields an xT's states. Fetches the current state first, also after each reconnect, because the event stream alone
 * would replay outdated results.
 */
async function* states(network: Network, xtId: Hash, signal: AbortSignal): AsyncGenerator<XtState> {
  let seen = -1;
  let backOff = new BackOff();
  for (;;) {
    let failure: unknown;
    try {
      const report = await request(network, `xts/${xtId}`, undefined, signal);
      const timeline = report.timeline ?? [];
      const { status, results, reason } = report;
      const stored: XtState = { xtId, status, results: legsOf(results), reason, corrected: false };
      let xt = timeline.reduce(after, stored);
      const newest = timeline.at(-1)?.id ?? 0;
      if (newest > seen) yield xt;
      seen = Math.max(seen, newest);
      if (isFinal(xt)) return;
      for await (const event of events(network, `xts/${xtId}`, signal)) {
        if (event.id <= seen) continue;
        seen = event.id;
        backOff = new BackOff();
        xt = after(xt, event);
        yield xt;
        if (isFinal(xt)) return;
      }
    } catch (error) {
      if (signal.aborted || !isTemporary(error)) throw error;
      failure = error;
    }
    await backOff.pause(signal, failure);
  }
}

function after(xt: XtState, event: Schemas['EventReport']): XtState {
  return {
    xtId: xt.xtId,
    status: event.status,
    results: legsOf(event.results) ?? xt.results,
    corrected: xt.corrected || event.event === 'CORRECTED',
    reason: event.reason ?? (event.status === xt.status ? xt.reason : undefined),
  };
}

const PENDING = {
  blockHash: null, blockNumber: null, transactionHash: null, transactionIndex: null, logIndex: null, removed: false,
};

export function legsOf(results?: Schemas['LegReport'][]): LegResult[] | undefined {
  const pending = (log: Schemas['LegReport.LogReport']) => ({ ...PENDING, ...log }) as XtLog;
  return results?.map((leg) => ({
    ...leg,
    transactions: leg.transactions.map((each) => ({ ...each, logs: each.logs.map(pending) })),
  }));
}

function hasFailed({ status }: XtState): boolean {
  return OUTCOMES[status] === 'failed';
}

function isFinal(xt: XtState): boolean {
  return OUTCOMES[xt.status] === 'final' || hasFailed(xt);
}
