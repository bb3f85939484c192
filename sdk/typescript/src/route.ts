import {
  type Abi, type Address, BaseError, type Client, type ContractFunctionArgs, type Hex, isAddressEqual, toHex,
  zeroAddress,
} from 'viem';
import { type Owner, ownerOf } from './account.js';
import { requireFullPayout } from './deposits.js';
import { InvalidInputError } from './errors.js';
import { exchangesOf } from './exchanges.js';
import { bridgeAbi } from './generated.js';
import * as check from './input.js';
import type { Network, Version } from './network.js';
import { type Plan, choosePlan, tokenBetween } from './plan.js';
import { MILLION, ReserveFinder } from './reserves.js';
import { simulate } from './simulation.js';
import { type RouteStep, encode, newPlaceholder } from './steps.js';
import { type OrderParameters, executorOf } from './terms.js';
import { type Contracts, accountOf, wrapperAt } from './versions.js';

/** What a route's calls need to know. All addresses are on the destination rollup. */
export type RouteContext = {
  /** The user's account, which makes the calls. Name it wherever a contract asks for a receiver or an owner. */
  account: Address;
  /**
   * The token that arrives: the one that `deliver` names, or else the wrapper of the token that is spent, or the
   * original if a wrapper goes home.
   */
  token: Address;
  /**
   * A placeholder for the amount that a call is offered, which is known only when the call runs. Use it unchanged, and
   * at most once in each call.
   */
  amount: bigint;
};

/**
 * One call on the destination rollup. If it names a `token`, it is offered all that the route has gained of that token
 * so far, or the given `amount`: by an allowance, or as the call's value if the token is the zero address.
 */
export type RouteCall = { token?: Address; amount?: bigint } & (
  | { to: Address; data: Hex }
  | { to: Address; abi: Abi | readonly unknown[]; functionName: string; args?: readonly unknown[] }
  /** Exchanges the token at a genuine reserve, which pays the account or the `receiver` at least `minimum`. */
  | { reserve: Address; token: Address; receiver?: Address; minimum?: bigint }
);

/** Takes tokens to another rollup, makes calls there, and brings the proceeds home. The zero address means ether. */
export type RouteParameters = {
  /** The chain ID of the destination rollup. */
  chainId: number;
  /**
   * The token to send, by its address on the client's rollup, and the amount. Omit it to send nothing. If `deliver` has
   * an amount, this amount is an optional maximum.
   */
  spend?: { token: Address; amount?: bigint };
  /**
   * The token that the calls need, by its address on the destination. A reserve exchanges what is spent for it at 1:1.
   * With an `amount`, the route spends what it takes to deliver exactly that much. With a `receiver`, the reserve pays
   * that address instead of the user's account.
   */
  deliver?: { token: Address; amount?: bigint; receiver?: Address };
  /**
   * Returns the calls that the user's account makes, in order. It may run twice, so it must have no side effects. Only
   * a route with `deliver` may omit it.
   */
  calls?: (context: RouteContext) => readonly RouteCall[];
  /**
   * The token that the calls produce, by its address on the destination. A reserve exchanges it for `returnToken` at
   * 1:1. If a route has `deliver` and returns the ether of the client's rollup, it defaults to the destination's ether.
   */
  proceedsToken?: Address;
  /** The token to bring home, by its address on its home rollup. Omit it to leave the proceeds in the account. */
  returnToken?: Address;
  /** The home rollup of `returnToken`; by default the client's. Otherwise the receiver gets a wrapper. */
  returnHome?: number;
  /** The recipient of `returnToken`; by default the sender. */
  receiver?: Address;
  /** Who calls the bridge, such as your contract during a flash loan; by default the client's account. */
  sender?: Address;
  /** Leaves in the account what the calls do not spend of the delivered token. By default, it goes home. */
  keepChange?: boolean;
  /** The reserves on the destination to choose from, instead of those that the network lists. */
  reserves?: readonly Address[];
  /** The highest fee of a reserve that the SDK may choose, in millionths; by default 3000, which is 0.3 %. */
  maxReserveFee?: number;
};

/** A route's predicted outcome at the destination's latest block. It is unverified, and not a guarantee. */
export type RouteQuote = {
  /** How much of `spend.token` the route takes. */
  spent: bigint;
  /** How much of `returnToken` comes home. If that is also the token that is spent, this includes the change. */
  returned: bigint;
  /** How much of `spend.token` comes home unspent. */
  change: bigint;
  /**
   * What the route adds to the user's account on the destination. The amount of an ERC-721 is a number of tokens, and
   * only an ERC-1155 token has an `id`.
   */
  leftBehind: { token: Address; id?: bigint; amount: bigint }[];
};

type BridgeArgs = ContractFunctionArgs<typeof bridgeAbi, 'payable', 'sendAndCall'>;

/**
 * A call of the bridge. If it has a `returnToken`, it reverts unless the receiver gets at least `minimum`, in that
 * token's smallest unit. The first value of its result is the amount that came home, before any fee.
 */
export type Route = {
  /** The version of the bridge that the route uses. */
  version: Version;
  /** The account that makes the calls. */
  account: Address;
  /** What the route takes from the sender. With a private key, approve this amount. */
  spend: { token: Address; amount: bigint };
  /** The calls, including the exchanges that the SDK has added, to show to the user before the wallet prompts. */
  steps: RouteStep[];
  /**
   * Returns the parameters for `quoteOrder`, `sendOrder` and `buildOpenOrder`. The relayer's fee comes on top of what
   * is spent. With `feeFromProceeds`, or if nothing is spent, it comes out of `returnToken`, and the minimum counts
   * after it.
   */
  order: (minimum?: bigint, options?: { feeFromProceeds?: boolean }) =>
    OrderParameters<typeof bridgeAbi, 'sendAndCall'> & { functionName: 'sendAndCall' };
  /** Returns the call for `quoteXt` and `sendXt`. The sender must have approved its `to` to spend the token. */
  call: (minimum?: bigint) =>
    { to: Address; abi: typeof bridgeAbi; functionName: 'sendAndCall'; args: BridgeArgs; value: bigint };
};

const checkFunction = check.rule((calls) => typeof calls === 'function', 'a function that returns the calls');

const checkFields = check.fields({
  chainId: check.chainId,
  spend: check.optional(check.fields({ token: check.address, amount: check.optional(check.amount) })),
  deliver: check.optional(check.fields({
    token: check.address, amount: check.optional(check.amount), receiver: check.optional(check.address),
  })),
  calls: check.optional(checkFunction),
  proceedsToken: check.optional(check.address),
  returnToken: check.optional(check.address),
  returnHome: check.optional(check.chainId),
  receiver: check.optional(check.address),
  sender: check.optional(check.address),
  keepChange: check.optional(check.boolean),
  reserves: check.optional(check.listOf(check.address)),
  maxReserveFee: check.optional(check.rule(
    (fee) => Number.isInteger(fee) && Number(fee) >= 0 && Number(fee) < MILLION,
    'a whole number of millionths below one million',
  )),
});

const checkExchange = check.fields({
  reserve: check.address,
  token: check.address,
  amount: check.optional(check.amount),
  receiver: check.optional(check.address),
  minimum: check.optional(check.amount),
});

const checkContractCall = check.fields({
  to: check.address,
  data: check.optional(check.hex),
  ...check.functionFields,
  token: check.optional(check.address),
  amount: check.optional(check.amount),
});

const checkCalls = check.listOf((given, field) => {
  const call = given as { value?: unknown; reserve?: unknown } | undefined;
  if (call?.value !== undefined) {
    throw new InvalidInputError(`${field}.value`, 'has no effect in a route. Set `token: zeroAddress` and `amount`');
  }
  (call?.reserve === undefined ? checkContractCall : checkExchange)(call, field);
});

const checkOrderOptions = check.fields({ feeFromProceeds: check.optional(check.boolean) });

export async function buildRoute(client: Client, network: Network, parameters: RouteParameters): Promise<Route> {
  checkParameters(parameters);
  const sender = ownerOf(client, parameters.sender);
  const { home: own, owner: user } = sender;
  const { chainId, receiver = user } = parameters;
  const { contracts, spent, input, output, account, spend, steps, calls, abi } =
    await draft(network, sender, parameters);
  if (spent && !output && spend.amount > 0n) await requireFullPayout(network, spent, own);
  const executor = await executorOf(network, own, contracts, user);

  function request(minimum: bigint, to: Address): BridgeArgs {
    check.amount(minimum, 'minimum');
    // Without a minimum, the xT would commit even if a call pays a wrong address.
    if (output && !(minimum > 0n)) throw new BaseError('A route needs a minimum above zero. For a quote, give 1n.');
    if (!output && minimum !== 0n) throw new BaseError('A route without a `returnToken` has no minimum.');
    const { home, atHome } = output ?? input;
    return [{
      chainId: BigInt(chainId), ...spend, calls, returnHome: BigInt(home), returnToken: atHome, minimum, receiver: to,
    }];
  }

  const sendAndCall = { abi, functionName: 'sendAndCall' } as const;
  return {
    version: contracts.version,
    account,
    spend,
    steps,
    order: (minimum = 0n, options = {}) => {
      checkOrderOptions(options, 'options');
      if (user.toLowerCase() !== client.account?.address.toLowerCase()) {
        throw new BaseError(`This route is for the sender ${user}, so the client's account cannot order it.`);
      }
      const { feeFromProceeds = !parameters.spend && !!output } = options;
      return {
        ...sendAndCall,
        address: contracts.bridge,
        args: request(minimum, feeFromProceeds ? executor : receiver),
        spend: parameters.spend && spend,
        receive: output && { chainId: own, token: output.here, atLeast: minimum, receiver: parameters.receiver },
        feeFromProceeds,
      };
    },
    call: (minimum = 0n) => ({
      ...sendAndCall,
      to: contracts.bridge,
      args: request(minimum, receiver),
      value: spend.token === zeroAddress ? spend.amount : 0n,
    }),
  };
}

export async function quoteRoute(client: Client, network: Network, parameters: RouteParameters): Promise<RouteQuote> {
  checkParameters(parameters);
  // A random address has an empty remote account, as a new user does.
  const owner = parameters.sender ?? client.account?.address ?? toHex(crypto.getRandomValues(new Uint8Array(20)));
  if (!client.chain) throw new BaseError('This action needs a client with a chain.');
  const sender = { home: client.chain.id, owner };
  const route = await draft(network, sender, parameters);
  const { brought, unspent, gains } = await simulate(network, sender, parameters.chainId, route);
  const { spend: { amount: spent }, output } = route;
  return { spent, returned: output ? brought : 0n, change: output ? unspent : brought, leftBehind: gains };
}

function checkParameters(parameters: RouteParameters) {
  checkFields(parameters, '');
  const { spend, deliver, calls, proceedsToken, returnToken, returnHome } = parameters;
  if (returnHome !== undefined || proceedsToken) check.address(returnToken, 'returnToken');
  if (deliver) check.address(spend?.token, 'spend.token');
  else checkFunction(calls, 'calls');
  if (spend && deliver?.amount === undefined) check.amount(spend.amount, 'spend.amount');
}

/** Chooses a route's version and reserves, and encodes its calls. */
async function draft(network: Network, sender: Owner, parameters: RouteParameters) {
  const { chainId } = parameters;
  if (chainId === sender.home) throw new BaseError(`A route leads to another rollup than the client's, ${chainId}.`);
  const placeholder = newPlaceholder();
  const finder = new ReserveFinder(network, parameters);
  const spent = await wrapperAt(network, sender.home, parameters.spend?.token ?? zeroAddress);
  const plan = await choosePlan(network, sender, chainId,
    (contracts) => planIn(contracts, spent, sender, parameters, placeholder),
    (it) => finder.serves(it));
  await finder.requireGenuine(plan);

  // The calls' own ABIs let an `XtFailedError` decode their errors and name their functions.
  const ofCalls = plan.given.flatMap((call) => ('abi' in call ? call.abi as Abi : []))
    .filter((item) => item.type === 'error' || (item.type === 'function' && item.name !== 'sendAndCall'));
  const abi = [...bridgeAbi, ...ofCalls] as unknown as typeof bridgeAbi;
  const own = plan.given.map((call, index) => encode(call, `calls[${index}].`, plan.account, placeholder));
  const around = (amount: bigint, before: RouteCall[], after: RouteCall[]) => {
    const added = (call: RouteCall) => encode(call, '', plan.account, placeholder);
    const all = [...before.map(added), ...own, ...after.map(added)];
    const spend = { token: parameters.spend?.token ?? zeroAddress, amount };
    return { ...plan, abi, spend, steps: all.map(({ step }) => step), calls: all.map(({ call }) => call) };
  };
  const { amount, before, after } = await exchangesOf(network, finder, plan, parameters,
    async (...unfinished) => (await simulate(network, sender, chainId, around(...unfinished, []))).gains);
  return around(amount, before, after);
}

function planIn(
  contracts: Contracts,
  spent: Plan['spent'],
  { home: own, owner }: Owner,
  parameters: RouteParameters,
  placeholder: bigint,
): Plan {
  const { chainId, spend, deliver, returnToken, returnHome = own, reserves } = parameters;
  const tokenAt = (home: number, atHome: Address) => tokenBetween(own, chainId, { contracts, home, atHome });
  const input = tokenAt(spent?.home ?? own, spent?.atHome ?? spend?.token ?? zeroAddress);
  const output = returnToken && tokenAt(returnHome, returnToken);
  const account = accountOf(contracts, own, owner);
  const { calls = () => [] } = parameters;
  const given = calls({ account, token: deliver?.token ?? input.there, amount: placeholder });
  checkCalls(given, 'calls');

  const { proceedsToken = deliver && output?.here === zeroAddress ? zeroAddress : undefined } = parameters;
  const pair = (from?: Address, to?: Address) => (from && to && !isAddressEqual(from, to) ? { from, to } : undefined);
  const [entry, exit] = [pair(input.there, deliver?.token), pair(proceedsToken, output?.there)];
  const deposits = spend ? [
    ...input.home === own ? [{ ...input, peer: chainId }] : [],
    ...output?.home === chainId ? [{ ...output, peer: own }] : [],
  ] : [];
  return { contracts, spent, input, output, account, given, entry, exit, reserves, deposits };
}
