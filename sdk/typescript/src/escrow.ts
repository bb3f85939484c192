// Follows an on-chain order. Its rollup says whether it is open, filled or refunded, and the relayer only gives hints.
import {
  type Address, BaseError, type Client, type Hash, type PublicClient, encodeFunctionData, getAbiItem,
  toFunctionSelector,
} from 'viem';
import {
  BadResponseError, InvalidInputError, OrderNotOpenedError, OrderRefundedError, OrderStuckError, XtBrokenError,
} from './errors.js';
import { type Execution, isSame, returnedBy, returnedIn } from './executed.js';
import { type WaitOptions, checkWaitOptions, legsOf, waitForXt } from './follow.js';
import { ordersAbi } from './generated.js';
import { Hints } from './hints.js';
import { isTemporary, limited, requestOnce } from './http.js';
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

/** How long after a fill's block the network may still lack the report of its xT. */
const REPORT_SECONDS = 60n;
/** How long after its deadline an order may wait for a refund, if the relayer names no problem. */
const REFUND_SECONDS = 300;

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
type Escrow = { status: (typeof STATUSES)[number]; execution: Execution; deadline: number };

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
  const hints = new Hints(network);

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
    const hint = await hints.of(orderId, signal);
    if (status === 'Refunded') throw new OrderRefundedError({ orderId, ...hint }, abi);
    const firstToRun = async (candidates: Hash[]) => {
      for (const id of candidates.filter((it) => !unrelated.has(it))) {
        if (mayHaveRun(await requestOnce(network, `xts/${id}`, undefined, signal), execution)) return id;
      }
      return undefined;
    };
    xtId = hint.xtId && await firstToRun([hint.xtId]).catch(() => undefined);
    if (status === 'Open') {
      if (!xtId) return requireRefundable(rollup, orderId, escrow, hint);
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
    for (;;) {
      const committed = await abortable(() => look(signal), signal).catch(unlessTemporary);
      if (committed) return committed;
      await hints.pause();
    }
  };
  const end = () => orderId && owner && forget(network, { chainId, user: owner, orderId });
  const committed = await limited(parameters, follow).finally(() => hints.stop()).catch((error) => {
    if (ENDINGS.some((type) => error instanceof type)) end();
    throw about(error, { xtId, orderId });
  });
  end();
  return committed;
}

/** Throws if an open order's deadline has passed, and no relayer is about to refund it. */
async function requireRefundable(
  rollup: PublicClient,
  orderId: Hash,
  { deadline, execution: { user, spender } }: Escrow,
  { reason, refundProblem }: { reason?: string; refundProblem?: string },
): Promise<undefined> {
  const { timestamp } = await rollup.getBlock();
  if (timestamp <= deadline + (refundProblem ? 0 : REFUND_SECONDS)) return undefined;
  const callsTo = (to: Address) => [
    { to: spender, data: encodeFunctionData({ abi: ordersAbi, functionName: 'refund', args: [orderId, to] }) },
  ];
  throw new OrderStuckError({ orderId, reason, refundProblem, calls: callsTo(user), callsTo });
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
    const [user, deadline, code] = await rollupClient(network, chainId).readContract({
      address: orders, abi: ordersAbi, functionName: 'escrows', args: [orderId],
    });
    const status = STATUSES[code];
    const execution = { chainId, user, nonce: BigInt(orderId), spender: orders };
    if (status !== 'None') return { status, execution, deadline };
  }
  return undefined;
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
