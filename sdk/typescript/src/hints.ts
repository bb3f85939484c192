// Asks the relayer what has become of an on-chain order. It may be down, or may lie, so the rollup decides.
import { type Hash, isHash, isHex } from 'viem';
import { events, limited, relayerOf, requestOnce } from './http.js';
import type { Network } from './network.js';
import type { Schemas } from './openapi.js';

/** The pause between two looks at the order. It grows with the wait, because a refund takes until the deadline. */
const FIRST_PAUSE_MILLIS = 250;
const LONGEST_PAUSE_MILLIS = 4000;
/** How long the relayer may take for a hint, before the wait looks at the rollup again. */
const HINT_MILLIS = 3000;
/** A browser has only six connections to a server, which a page's other requests need too. */
const MAX_STREAMS = 'document' in globalThis ? 2 : Infinity;

let streams = 0;

type Report = Partial<Schemas['OnchainOrderReport']>;

/** Follows the relayer's reports on one order, by its event stream where that works, and else by polling. */
export class Hints {
  private readonly began = performance.now();
  private readonly stopped = new AbortController();
  private nextStream = 0;
  /** The last event, while the stream is open. */
  private streamed?: Report;
  private hasNews = false;
  private wake = () => {};

  constructor(private network: Network) {}

  /** Returns which xT has run the order, or why none has. */
  async of(orderId: Hash, signal: AbortSignal) {
    this.hasNews = false;
    const ask = (limit: AbortSignal) => requestOnce(relayerOf(this.network), `orders/${orderId}`, undefined, limit);
    const report = this.streamed ?? await limited({ timeout: HINT_MILLIS, signal }, ask).catch(() => undefined);
    const { status, xtId, reason, revertData, refundProblem } = report ?? {};
    if (status !== 'FILLED' && status !== 'REFUNDED') void this.follow(orderId, signal);
    return {
      xtId: status === 'FILLED' && typeof xtId === 'string' && isHash(xtId) ? xtId : undefined,
      reason: typeof reason === 'string' ? reason : undefined,
      revertData: isHex(revertData) ? revertData : undefined,
      refundProblem: typeof refundProblem === 'string' ? refundProblem : undefined,
    };
  }

  /** Waits until the relayer has news, or it is time to look at the rollup anyway. */
  async pause(): Promise<void> {
    if (this.hasNews) return;
    const polling = Math.min(FIRST_PAUSE_MILLIS + (performance.now() - this.began) / 20, LONGEST_PAUSE_MILLIS);
    await new Promise<void>((resume) => {
      const timer = setTimeout(resume, this.streamed ? LONGEST_PAUSE_MILLIS : polling);
      this.wake = () => {
        clearTimeout(timer);
        resume();
      };
    });
  }

  stop(): void {
    this.stopped.abort();
  }

  private async follow(orderId: Hash, signal: AbortSignal): Promise<void> {
    if (performance.now() < this.nextStream || streams >= MAX_STREAMS) return;
    this.nextStream = Infinity;
    streams++;
    const until = AbortSignal.any([signal, this.stopped.signal]);
    try {
      for await (const report of events<Report>(relayerOf(this.network), `orders/${orderId}`, until)) {
        this.tell(report);
        // A relayer that went on after its last event could make the wait flood the rollup.
        if (report?.status !== 'OPEN') break;
      }
    } catch {
      // The wait polls until the next stream opens.
    }
    streams--;
    this.nextStream = performance.now() + LONGEST_PAUSE_MILLIS;
    if (this.streamed) this.tell(undefined);
  }

  /** Takes an event or the stream's end, and ends the pause if the wait has something to check. */
  private tell(report: Report | undefined): void {
    this.streamed = report;
    if (report?.status === 'OPEN' && !report.refundProblem) return;
    this.hasNews = true;
    this.wake();
  }
}
