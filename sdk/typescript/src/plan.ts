// Chooses the version of the bridge for a route.
import { type Address, BaseError } from 'viem';
import { type Owner, accountVersion } from './account.js';
import { type Deposit, lacksLimit, requireSoundDeposit } from './deposits.js';
import type { Network } from './network.js';
import type { Pair } from './reserves.js';
import type { RouteCall } from './route.js';
import {
  type Contracts, type Wrapper, contractsOf, deployedOn, otherVersion, requireDeployed, wrapperAt, wrapperIn, wrapperOf,
} from './versions.js';

/** A token's addresses at its home, on the route's own rollup, and on the destination. */
export type RouteToken = { home: number; atHome: Address; here: Address; there: Address };

/** A route in one version. */
export type Plan = {
  contracts: Contracts;
  /** Describes the token that the route spends, if it is a wrapper. */
  spent?: Wrapper;
  input: RouteToken;
  output?: RouteToken;
  account: Address;
  given: readonly RouteCall[];
  /** The exchanges that the route needs before and after its calls. */
  entry?: Pair;
  exit?: Pair;
  /** The app's own reserves for those exchanges. */
  reserves?: readonly Address[];
  /** The tokens that the route locks. One that spends nothing has none, because it only closes a position. */
  deposits: Deposit[];
};

/**
 * Plans a route in the pinned version. Without a pin it takes the version of the wrappers and reserves that the route
 * names, else that of the sender's remote account, and else the newest that both rollups have. An older account does
 * not count if it would bypass the newest bridge's limits.
 *
 * @param hasReserves tells whether a plan's exchanges are possible. If not, an older remote account does not count.
 */
export async function choosePlan(
  network: Network,
  sender: Owner,
  chainId: number,
  planIn: (contracts: Contracts) => Plan,
  hasReserves: (plan: Plan) => Promise<boolean>,
): Promise<Plan> {
  const first = planIn(contractsOf(network));
  const { output, given, exit } = first;
  const withdrawn = output && given.length === 0
    ? (contracts: Contracts) => exit?.from ?? tokenBetween(sender.home, chainId, { ...output, contracts }).there
    : undefined;
  const named = await namedVersion(network, sender.home, chainId, first);
  const used = named ? undefined : await accountVersion(network, sender, chainId, withdrawn);
  const older = used && planIn(used);
  const unlimited = await Promise.all(older?.deposits.map((deposit) => lacksLimit(network, deposit)) ?? []);
  const chosen = older && !unlimited.includes(true) && await hasReserves(older) ? used : named;
  const chainIds = [sender.home, chainId];
  const contracts = await (chosen ? requireDeployed(network, chainIds, chosen) : deployedOn(network, chainIds));
  const plan = [first, older].find((it) => it?.contracts.version === contracts.version) ?? planIn(contracts);
  await Promise.all(plan.deposits.map((deposit) => requireSoundDeposit(network, contracts, deposit)));
  return plan;
}

/** Finds a token's addresses on a route from `own` to `chainId`. */
export function tokenBetween(own: number, chainId: number, { contracts, home, atHome }: Wrapper): RouteToken {
  if (home !== own && home !== chainId) {
    throw new BaseError(`The token ${atHome} is at home on ${home}, and this route goes elsewhere.`);
  }
  const wrapper = wrapperOf(contracts, home, atHome);
  return { home, atHome, here: home === own ? atHome : wrapper, there: home === own ? wrapper : atHome };
}

/** Returns the pinned version, or else the one that the route's wrappers and reserves belong to, if it names any. */
async function namedVersion(network: Network, own: number, chainId: number, plan: Plan) {
  // With a pin, the calls may use another version's reserves and wrappers.
  const ofCalls = network.version ? [] : await namedByCalls(network, own, chainId, plan);
  const named = [plan.spent, ...ofCalls].filter((wrapper) => wrapper !== undefined);
  const chosen = network.version ? plan.contracts : named.at(0)?.contracts;
  const other = named.find(({ contracts }) => contracts.version !== chosen?.version);
  if (chosen && other) throw otherVersion(other, chosen);
  return chosen;
}

/** Looks up the wrappers of the own rollup's tokens that the calls name on the destination, also by a reserve. */
async function namedByCalls(network: Network, own: number, chainId: number, plan: Plan) {
  const { given, input, entry, exit } = plan;
  const ofCalls = given.flatMap((call) => ('reserve' in call ? [call.reserve] : []));
  const reserves = new Set([...ofCalls, ...plan.reserves ?? []]);
  const offered = [...given.map(({ token }) => token), entry?.to, exit?.from];
  const tokens = new Set(offered.flatMap((token) => (token && token !== input.there ? [token] : [])));
  const wrappers = await Promise.all([
    ...[...reserves].map((reserve) => wrapperIn(network, chainId, reserve)),
    ...[...tokens].map((token) => wrapperAt(network, chainId, token)),
  ]);
  return wrappers.filter((wrapper) => wrapper?.home === own);
}
