// Chooses the exchanges at reserves that surround a route's own calls.
import { type Address, isAddressEqual } from 'viem';
import { balanceOf } from './account.js';
import { InvalidInputError, NoReserveError, XtFailedError } from './errors.js';
import type { Network } from './network.js';
import type { Plan } from './plan.js';
import { MILLION, type Pair, type Reserve, type ReserveFinder } from './reserves.js';
import type { RouteCall, RouteParameters, RouteQuote } from './route.js';

/** What a route spends, and the exchanges before and after its own calls. */
type Exchanges = { amount: bigint; before: RouteCall[]; after: RouteCall[] };

/** Simulates the route up to the end of its own calls, and returns what they leave in the account. */
type Simulation = (amount: bigint, before: RouteCall[]) => Promise<RouteQuote['leftBehind']>;

export async function exchangesOf(
  network: Network,
  finder: ReserveFinder,
  plan: Plan,
  parameters: RouteParameters,
  simulation: Simulation,
): Promise<Exchanges> {
  const { contracts, entry, exit, account, given } = plan;
  const [forEntry = [], forExit = []] =
    await Promise.all([entry, exit].map((pair) => pair && finder.find(contracts, pair)));
  const { amount, before, after } = entry ? through(forEntry, entry, plan, parameters) : directly(parameters);
  if (!exit) return { amount, before, after };

  // Like a route that needs no reserve, one without calls withdraws the whole balance.
  const isWithdrawal = before.length + given.length === 0;
  const withdrawn = isWithdrawal ? await balanceOf(network, parameters.chainId, account, exit.from) : undefined;
  const reserve = await cheapestFor(forExit, async () => withdrawn ?? gainOf(exit.from, simulation(amount, before)));
  return { amount, before, after: [...after, { reserve: reserve.address, token: exit.from, amount: withdrawn }] };
}

/** Delivers through the cheapest reserve that has the liquidity. */
function through(reserves: Reserve[], { from, to }: Pair, plan: Plan, parameters: RouteParameters): Exchanges {
  const { chainId, spend, deliver, keepChange } = parameters;
  const inputAt = (reserve: Reserve) =>
    (deliver?.amount === undefined ? BigInt(spend?.amount ?? 0n) : inputFor(reserve, BigInt(deliver.amount)));
  const reserve = reserves.find((it) => outputOf(it, inputAt(it)) <= it.stock);
  if (!reserve) {
    const deepest = deepestOf(reserves);
    const [needed, stock] = [outputOf(deepest, inputAt(deepest)), deepest.stock];
    throw new NoReserveError(`No reserve on rollup ${chainId} has the liquidity to pay ${needed} of the token ${to}. `
      + `The largest has ${stock}.`, { needed, stock });
  }
  const amount = withinSpend(inputAt(reserve), parameters);
  const { address } = reserve;
  // The change goes back through the same reserve, which has just received more of the input than it will have to pay.
  const isProceeds = !!plan.output && isAddressEqual(to, plan.exit?.from ?? plan.output.there);
  const returnsChange = plan.given.length > 0 && !deliver?.receiver && !keepChange && !isProceeds;
  return {
    amount,
    before: [{ reserve: address, token: from, minimum: outputOf(reserve, amount), receiver: deliver?.receiver }],
    after: returnsChange ? [{ reserve: address, token: to }] : [],
  };
}

/** Delivers the token that the bridge mints or releases. The bridge itself returns what is left of that. */
function directly(parameters: RouteParameters): Exchanges {
  const { spend, deliver } = parameters;
  if (deliver?.receiver) {
    throw new InvalidInputError('deliver.receiver', "needs no route for this token. Call the bridge's `send`");
  }
  return { amount: withinSpend(BigInt(deliver?.amount ?? spend?.amount ?? 0n), parameters), before: [], after: [] };
}

function withinSpend(amount: bigint, { spend }: RouteParameters): bigint {
  if (spend?.amount !== undefined && amount > spend.amount) {
    throw new InvalidInputError('spend.amount', `allows ${spend.amount}, but \`deliver.amount\` needs ${amount}`);
  }
  return amount;
}

/** Returns the cheapest reserve that can exchange the proceeds. If none can, the largest one's revert will say so. */
async function cheapestFor(reserves: Reserve[], proceeds: () => Promise<bigint | undefined>): Promise<Reserve> {
  const deepest = deepestOf(reserves);
  if (deepest.fee === reserves[0].fee) return deepest;
  const amount = await proceeds();
  return reserves.find((it) => amount !== undefined && outputOf(it, amount) <= it.stock) ?? deepest;
}

/** Returns how much of a token the calls produce, or undefined if they cannot be simulated on the destination alone. */
async function gainOf(token: Address, gains: ReturnType<Simulation>): Promise<bigint | undefined> {
  try {
    return (await gains).find((gain) => isAddressEqual(gain.token, token))?.amount;
  } catch (error) {
    if (error instanceof XtFailedError) return undefined;
    throw error;
  }
}

function deepestOf(reserves: Reserve[]): Reserve {
  return reserves.reduce((deepest, each) => (each.stock > deepest.stock ? each : deepest));
}

/** Mirrors the reserve's `quote`. */
function outputOf({ fee }: Reserve, input: bigint): bigint {
  return input * BigInt(MILLION - fee) / BigInt(MILLION);
}

/** Returns the least input for which a reserve pays exactly this output. */
function inputFor({ fee }: Reserve, output: bigint): bigint {
  const rate = BigInt(MILLION - fee);
  return (output * BigInt(MILLION) + rate - 1n) / rate;
}
