// Follows the transaction that should open an on-chain order.
import {
  type Address, type Hash, type Log, type PublicClient, type Transaction, isAddressEqual, parseEventLogs,
} from 'viem';
import { InvalidInputError, OrderNotOpenedError } from './errors.js';
import { isSame } from './executed.js';
import { ordersAbi } from './generated.js';
import { absent } from './wallet.js';

/** The widest range that a rollup's `eth_getLogs` accepts. */
const LOG_BLOCKS = 10_000n;

/** Selects one of a transaction's orders. */
type Wanted = { orderId?: Hash; user?: Address };

export class Opening {
  /** The transaction, and a block in which its nonce was still unused. */
  private pending?: { transaction: Transaction; block: bigint };

  /** @param spenders the Orders contracts whose events count */
  constructor(private rollup: PublicClient, private spenders: Address[], private hash: Hash, private wanted: Wanted) {}

  /**
   * Returns the order's ID once the transaction or its replacement is in a block. Throws `OrderNotOpenedError` if that
   * has not opened the order.
   */
  async orderId(): Promise<Hash | undefined> {
    const { rollup, hash } = this;
    const receipt = await rollup.getTransactionReceipt({ hash }).catch(absent);
    if (receipt?.status === 'reverted') throw notOpened('reverted', `The transaction ${hash} has reverted`);
    if (receipt) return this.select(receipt.logs, 'no-order', `The transaction ${hash} has succeeded`);

    const block = await rollup.getBlockNumber({ cacheTime: 0 });
    const transaction = this.pending?.transaction ?? await rollup.getTransaction({ hash }).catch(absent);
    if (!transaction) return undefined;
    if (await rollup.getTransactionCount({ address: transaction.from, blockNumber: block }) <= transaction.nonce) {
      this.pending = { transaction, block };
      return undefined;
    }
    // The transaction itself may have used its nonce since the first request.
    if (await rollup.getTransactionReceipt({ hash }).catch(absent)) return undefined;
    const first = this.pending?.block ?? (block > LOG_BLOCKS ? block - LOG_BLOCKS : 0n);
    const logs = await this.logsOfNonce(transaction, first, block);
    return this.select(logs, 'replaced', `Another transaction has replaced ${hash}`);
  }

  /** Returns the `Open` events of whichever transaction has used this one's nonce. */
  private async logsOfNonce({ from, nonce }: Transaction, first: bigint, last: bigint): Promise<Log[]> {
    const { rollup, spenders: address, wanted: { orderId, user } } = this;
    const event = { address, abi: ordersAbi, eventName: 'Open', args: orderId ? { orderId } : { user } } as const;
    for (const range of rangesBack(first, last)) {
      const logs = await rollup.getContractEvents({ ...event, ...range });
      for (const hash of new Set(logs.map((log) => log.transactionHash))) {
        const other = await rollup.getTransaction({ hash });
        if (other.nonce === nonce && isAddressEqual(other.from, from)) {
          return logs.filter((log) => log.transactionHash === hash);
        }
      }
    }
    return [];
  }

  private select(all: Log[], problem: OrderNotOpenedError['problem'], outcome: string): Hash {
    const { orderId, user } = this.wanted;
    const logs = all.filter(({ address }) => this.spenders.some((spender) => isSame(address, spender)));
    const opened = parseEventLogs({ abi: ordersAbi, eventName: 'Open', logs }).map(({ args }) => args);
    const own = opened.filter((it) => (orderId ? it.orderId === orderId : !user || isAddressEqual(it.user, user)));
    if (own.length > 1) {
      const ids = own.map((it) => it.orderId).join(', ');
      throw new InvalidInputError('orderId', `is missing, and the transaction has opened several orders: ${ids}`);
    }
    if (own.length === 1) return own[0].orderId;
    const others = opened.length > 0 ? ` It has opened only others than ${orderId ?? `those of ${user}`}.` : '';
    throw notOpened(problem, outcome, others);
  }
}

/** Splits blocks into ranges for `eth_getLogs`, the newest first. */
export function* rangesBack(first: bigint, last: bigint) {
  for (let toBlock = last; toBlock >= first; toBlock -= LOG_BLOCKS) {
    yield { fromBlock: toBlock - first < LOG_BLOCKS ? first : toBlock - LOG_BLOCKS + 1n, toBlock };
  }
}

function notOpened(problem: OrderNotOpenedError['problem'], outcome: string, more = ''): OrderNotOpenedError {
  return new OrderNotOpenedError(problem, `${outcome}, and the order was not opened.${more}`);
}
