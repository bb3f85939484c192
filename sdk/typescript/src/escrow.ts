// Follows an on-chain order. Its rollup says whether it is open, filled or refunded, and the relayer only gives hints.
import {
  type Address, BaseError, type Client, type Hash, type PublicClient, getAbiItem, isHash, isHex, toFunctionSelector,
} from 'viem';
import {
  BadResponseError, InvalidInputError, OrderNotOpenedError, OrderRefundedError, XtBrokenError,
} from './errors.js';
import { type Execution, isSame, returnedBy, returnedIn } from './executed.js';
import { type WaitOptions, checkWaitOptions, legsOf, waitForXt } from './follow.js';
import { ordersAbi } from './generated.js';
import { isTemporary, limited, relayerOf, requestOnce } from './http.js';
import * as check from './input.js';
import { type Network, rollupClient } from './network.js';
import { isNonceUsed } from './nonce.js';
import type { OpenOrder } from './open.js';
import type { Schemas } from './openapi.js';
import { Opening, rangesBack } from './opening.js';
import { forget, record } from './pending.js';
import { about } from './submit.js';
import { FIRST_WITH_ESCROW } from './terms.js';
import { type Contracts, allVersions, isDeployed, requireDeployed } from './versions.js';
import { abortable, absent, isOutage } from './wallet.js';

/** The pause between two looks at the order. It grows with the wait, because a refund takes until the deadline. */
const FIRST_PAUSE_MILLIS = 250;
const LONGEST_PAUSE_MILLIS = 4000;
/** How long the relayer may take for a hint, before the wait looks at the rollup again. */
const HINT_MILLIS = 3000;
/** How long after a fill's block the network may still lack the report of its xT. */
const REPORT_SECONDS = 60n;

const STATUSES = ['None', 'Open', 'Filled', 'Refunded'] as const;

/** The errors that report an order's outcome. */
const ENDINGS = [OrderRefundedError, OrderNotOpenedError, XtBrokenError];

/** Identifies an on-chain order. It needs `hash` or `orderId`. */
export type OpenOrderReference = {
  /** The hash of the transaction that opens the order. A Safe's own hash or a user operation's hash is not that. */
  hash?: Hash;
  /** The order's ID. With it, the wait finds the order whichever transaction opens it. */
  orderId?: Hash;
  /** Selects the order among those of a transaction, if there is no `orderId`; by default the client's account. */
  user?: Address;
  /** The order's deadline. With it, the wait also ends if no transaction has opened the order by then. */
  fillDeadline?: number;
};

type WaitParameters = OpenOrderReference & Partial<OpenOrder> & WaitOptions;
type Escrow = { status: (typeof STATUSES)[number]; execution: Execution };

export async function waitForOpenOrder(client: Client, network: Network, parameters: WaitParameters) {
  checkReference(parameters);
  const { hash, user = client.account?.address, fillDeadline, until, abi } = parameters;
  const chainId = parameters.chainId ?? client.chain?.id ?? 0;
  if (!chainId) throw new BaseError("This action needs a client whose chain is the order's rollup.");
  // An order that failed to open is no longer stored, but its calls may have been sent again.
  if (isWhole(parameters)) {
    const { orderId, calls, fee, refundFee, user, fillDeadline } = parameters;
    record(network, { chainId, user, calls, orderId, fee, refundFee, fillDeadline }, 'pending');
  }
  const rollup = rollupClient(network, chainId);
  const versions = allVersions(network).filter(({ version }) => version >= FIRST_WITH_ESCROW);
  let orderId = parameters.orderId?.toLowerCase() as Hash | undefined;
  let xtId: Hash | undefined;
  const opening = hash && new Opening(rollup, versions.map(({ orders }) => orders), hash, { orderId, user });
  const unrelated = new Set<Hash>();
  let owner = user;

  /** Returns the order's escrow once it exists. Throws if it will never exist. */
  async function opened(): Promise<Escrow | undefined> {
    let failure: OrderNotOpenedError | undefined;
    const escrow = orderId && await escrowOf(network, chainId, versions, orderId);
    if (escrow) return escrow;
    try {
      orderId = await opening?.orderId() ?? orderId;
    } catch (error) {
      if (!(error instanceof OrderNotOpenedError)) throw error;
      failure = error;
    }
    if (!failure && orderId && fillDeadline !== undefined && (await rollup.getBlock()).timestamp > fillDeadline) {
      failure = new OrderNotOpenedError('expired', 'No transaction has opened the order before its deadline.');
    }
    // Another transaction may have opened the same order meanwhile.
    const late = orderId && await escrowOf(network, chainId, versions, orderId);
    if (!late && failure) throw failure;
    return late;
  }

  async function look(signal: AbortSignal) {
    const escrow = await opened();
    if (!escrow || !orderId) return undefined;
    const { status } = escrow;
    let { execution } = escrow;
    owner = execution.user;
    const hint = await hintFor(network, orderId, signal);
    if (status === 'Refunded') throw new OrderRefundedError({ orderId, ...hint }, abi);
    const firstToRun = async (candidates: Hash[]) => {
      for (const id of candidates.filter((it) => !unrelated.has(it))) {
        if (mayHaveRun(await requestOnce(network, `xts/${id}`, undefined, signal), execution)) return id;
      }
      return undefined;
    };
    xtId = hint.xtId && await firstToRun([hint.xtId]).catch(() => undefined);
    if (status === 'Open') {
      if (!xtId) return undefined;
      // The hint only saves time, and reveals a broken xT. Only the escrow proves that the order has run.
      await waitForXt(network, { xtId, abi, signal });
      if ((await escrowOf(network, chainId, versions, orderId))?.status !== 'Filled') return undefined;
    }
    // A signed order whose nonce is this order's ID emits the same event, and leaves that nonce used.
    const hasTwin = await isNonceUsed(network, execution).catch(absent) ?? false;
    if (hasTwin || !xtId) {
      const fill = await fillOf(network, rollup, execution, hasTwin, signal);
      execution = { ...execution, hash: fill?.hash };
      xtId = await firstToRun(fill?.xtIds ?? []);
    }
    if (!xtId) return undefined;
    const xt = await waitForXt(network, { xtId, until, abi, signal });
    try {
      return { ...xt, orderId, returned: await returnedBy(network, execution, xt, signal) };
    } catch (error) {
      if (!(error instanceof BadResponseError)) throw error;
      unrelated.add(xtId);
      return undefined;
    }
  }

  const follow = async (signal: AbortSignal) => {
    for (const began = performance.now(); ;) {
      const committed = await abortable(() => look(signal), signal).catch(unlessTemporary);
      if (committed) return committed;
      const pause = Math.min(FIRST_PAUSE_MILLIS + (performance.now() - began) / 20, LONGEST_PAUSE_MILLIS);
      await new Promise((resume) => setTimeout(resume, pause));
    }
  };
  const end = () => orderId && owner && forget(network, { chainId, user: owner, orderId });
  const committed = await limited(parameters, follow).catch((error) => {
    if (ENDINGS.some((type) => error instanceof type)) end();
    throw about(error, { xtId, orderId });
  });
  end();
  return committed;
}

function isWhole(order: Partial<OpenOrder>): order is OpenOrder {
  return !!(order.calls && order.orderId && order.user && order.fillDeadline);
}

function checkReference(parameters: OpenOrderReference & WaitOptions) {
  const { hash, orderId, user, fillDeadline } = parameters ?? {};
  if (hash === undefined && orderId === undefined) throw new InvalidInputError('hash', 'or `orderId` is needed');
  check.optional(check.hash)(hash, 'hash');
  check.optional(check.hash)(orderId, 'orderId');
  check.optional(check.address)(user, 'user');
  check.optional(check.deadline)(fillDeadline, 'fillDeadline');
  checkWaitOptions(parameters);
}

/** Reads an order's escrow from whichever version has it. Throws if the rollup has none of these versions. */
async function escrowOf(network: Network, chainId: number, versions: Contracts[], orderId: Hash) {
  const deployed = await Promise.all(versions.map((contracts) => isDeployed(network, chainId, contracts)));
  if (!deployed.includes(true)) await requireDeployed(network, [chainId], versions[versions.length - 1]);
  for (const { orders } of versions.filter((_, index) => deployed[index])) {
    const [user, , code] = await rollupClient(network, chainId).readContract({
      address: orders, abi: ordersAbi, functionName: 'escrows', args: [orderId],
    });
    const status = STATUSES[code];
    if (status !== 'None') return { status, execution: { chainId, user, nonce: BigInt(orderId), spender: orders } };
  }
  return undefined;
}

/** Asks the relayer which xT has run the order, or why none has. The relayer may be down, or may lie. */
async function hintFor(network: Network, orderId: Hash, signal: AbortSignal) {
  const ask = (limit: AbortSignal) => requestOnce(relayerOf(network), `orders/${orderId}`, undefined, limit);
  const report = await limited({ timeout: HINT_MILLIS, signal }, ask).catch(() => undefined);
  const { status, xtId, reason, revertData } = report ?? {};
  return {
    xtId: status === 'FILLED' && typeof xtId === 'string' && isHash(xtId) ? xtId : undefined,
    reason: typeof reason === 'string' ? reason : undefined,
    revertData: isHex(revertData) ? revertData : undefined,
  };
}

/**
 * Finds the transaction that has filled the order, and the xTs that contain it. Anybody may have sent it.
 *
 * @param hasTwin whether a signed order may have emitted the event too. Then only a direct call of `fill` counts.
 */
async function fillOf(
  network: Network,
  rollup: PublicClient,
  { user, nonce, spender: address }: Execution,
  hasTwin: boolean,
  signal: AbortSignal,
) {
  const event = { address, abi: ordersAbi, eventName: 'OrderExecuted', args: { user, nonce } } as const;
  const callsFill = async (hash: Hash) => {
    const { to, input } = await rollup.getTransaction({ hash });
    return isSame(to, address) && input.startsWith(toFunctionSelector(getAbiItem({ abi: ordersAbi, name: 'fill' })));
  };
  const latest = await rollup.getBlock();
  for (const range of rangesBack(0n, latest.number)) {
    for (const { transactionHash: hash, blockHash } of await rollup.getContractEvents({ ...event, ...range })) {
      if (hasTwin && !await callsFill(hash)) continue;
      const { items } = await requestOnce(network, `xts?hash=${hash}`, undefined, signal);
      if (items.length > 0) return { hash, xtIds: items.map(({ xtId }) => xtId) };
      if (latest.timestamp - (await rollup.getBlock({ blockHash })).timestamp < REPORT_SECONDS) return undefined;
      throw new BadResponseError(`The order has run in the transaction ${hash}, so do not open it again. `
        + 'The network knows no xT with that transaction.');
    }
  }
  if (hasTwin) throw new BadResponseError('The order has run, so do not open it again. Its transaction is unknown.');
  return undefined;
}

/** Returns whether an xT has committed, and its logs hold the order's event or are incomplete. */
function mayHaveRun({ results }: Schemas['XtReport'], execution: Execution): boolean {
  const leg = legsOf(results)?.find(({ chainId }) => chainId === execution.chainId);
  return !!leg?.transactions.some(({ logs, logsCut }) => logsCut || returnedIn(logs, execution));
}

function unlessTemporary(error: unknown): undefined {
  if (isOutage(error) || isTemporary(error)) return undefined;
  throw error;
}
