import {
  type Abi, type Address, BaseError, type Client, type ContractFunctionArgs, type Hex, bytesToBigInt, maxUint256, toHex,
  zeroAddress,
} from 'viem';
import { ownerOf } from './account.js';
import { InvalidInputError } from './errors.js';
import { bridgeAbi, reserveAbi } from './generated.js';
import * as check from './input.js';
import type { Network, Version } from './network.js';
import { choosePlan, tokenBetween } from './plan.js';
import { type OrderParameters, executorOf } from './terms.js';
import { accountOf, wrapperAt } from './versions.js';

/** What a route's calls need to know. All addresses are on the destination rollup. */
export type RouteContext = {
  /** The user's account, which makes the calls. Name it wherever a contract asks for a receiver or an owner. */
  account: Address;
  /** The token that arrives: the wrapper of the token that is spent, or the original if a wrapper goes home. */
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
  /** Exchanges the token at a reserve, which pays the account or the `receiver` at least `minimum`. */
  | { reserve: Address; token: Address; receiver?: Address; minimum?: bigint }
);

/** Takes tokens to another rollup, makes calls there, and brings the proceeds home. The zero address means ether. */
export type RouteParameters = {
  /** The chain ID of the destination rollup. */
  chainId: number;
  /** The token to send, by its address on the client's rollup, and the amount. Omit it to send nothing. */
  spend?: { token: Address; amount: bigint };
  /** Returns the calls that the user's account makes, in order. It may run twice, so it must have no side effects. */
  calls: (context: RouteContext) => readonly RouteCall[];
  /** The token to bring home, by its address on its home rollup. Omit it to leave the proceeds in the account. */
  returnToken?: Address;
  /** The home rollup of `returnToken`; by default the client's. Otherwise the receiver gets a wrapper. */
  returnHome?: number;
  /** The recipient of `returnToken`; by default the sender. */
  receiver?: Address;
  /** Who calls the bridge, such as your contract during a flash loan; by default the client's account. */
  sender?: Address;
};

/** A call as the user will sign it. */
export type RouteStep = {
  to: Address;
  /** The function and its arguments, unless the call is raw data. The offered amount appears as `'offered'`. */
  functionName?: string;
  args?: readonly unknown[];
  /** The calldata, with zeros in place of the offered amount. */
  data: Hex;
  /** What the call may spend. `'all'` means all that the route has gained of the token so far. */
  offer?: { token: Address; amount: bigint | 'all' };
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
  /** The calls, to show to the user before the wallet prompts. */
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

const checkParameters = check.fields({
  chainId: check.chainId,
  spend: check.optional(check.fields({ token: check.address, amount: check.amount })),
  calls: check.rule((calls) => typeof calls === 'function', 'a function that returns the calls'),
  returnToken: check.optional(check.address),
  returnHome: check.optional(check.chainId),
  receiver: check.optional(check.address),
  sender: check.optional(check.address),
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
  checkParameters(parameters, '');
  if (parameters.returnHome !== undefined) check.address(parameters.returnToken, 'returnToken');
  const sender = ownerOf(client, parameters.sender);
  const { home: own, owner: user } = sender;
  const { chainId, spend = { token: zeroAddress, amount: 0n }, receiver = user } = parameters;
  if (chainId === own) throw new BaseError(`A route leads to another rollup than the client's, ${chainId}.`);

  const spent = await wrapperAt(network, own, spend.token);
  const placeholder = bytesToBigInt(crypto.getRandomValues(new Uint8Array(32))) | 1n << 255n;
  const { contracts, input, output, account, given } = await choosePlan(network, sender, chainId, (contracts) => {
    const { returnToken, returnHome = own } = parameters;
    const tokenAt = (home: number, atHome: Address) => tokenBetween(own, chainId, { contracts, home, atHome });
    const input = tokenAt(spent?.home ?? own, spent?.atHome ?? spend.token);
    const output = returnToken && tokenAt(returnHome, returnToken);
    const account = accountOf(contracts, own, user);
    const given = parameters.calls({ account, token: input.there, amount: placeholder });
    checkCalls(given, 'calls');
    return { contracts, spent, input, output, account, given };
  });
  const executor = await executorOf(network, own, contracts, user);
  const encoded = given.map((call, index) => encode(call, `calls[${index}].`, account, placeholder));

  function request(minimum: bigint, to: Address): BridgeArgs {
    check.amount(minimum, 'minimum');
    // Without a minimum, the xT would commit even if a call pays a wrong address.
    if (output && !(minimum > 0n)) throw new BaseError('A route needs a minimum above zero. For a quote, give 1n.');
    if (!output && minimum !== 0n) throw new BaseError('A route without a `returnToken` has no minimum.');
    const { home, atHome } = output ?? input;
    const calls = encoded.map(({ call }) => call);
    return [{
      chainId: BigInt(chainId), ...spend, calls, returnHome: BigInt(home), returnToken: atHome, minimum, receiver: to,
    }];
  }

  // The calls' own ABIs let an `XtFailedError` decode their errors and name their functions.
  const ofCalls = given.flatMap((call) => ('abi' in call ? call.abi as Abi : []))
    .filter((item) => item.type === 'error' || (item.type === 'function' && item.name !== 'sendAndCall'));
  const abi = [...bridgeAbi, ...ofCalls] as unknown as typeof bridgeAbi;
  const sendAndCall = { abi, functionName: 'sendAndCall' } as const;
  return {
    version: contracts.version,
    account,
    steps: encoded.map(({ step }) => step),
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
        spend: parameters.spend,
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

/** Converts a call to the bridge's form, in which an offset names the place of the offered amount. */
function encode(given: RouteCall, prefix: string, account: Address, placeholder: bigint) {
  const own: Partial<RouteStep> & { to: Address; abi?: Abi | readonly unknown[] } = 'reserve' in given
    ? {
      to: given.reserve, abi: reserveAbi, functionName: 'exchange',
      args: [given.token, placeholder, given.minimum ?? 0n, given.receiver ?? account],
    }
    : given;
  const { to, functionName, args } = own;
  const { token } = given;
  const amount = given.amount === placeholder ? undefined : given.amount;
  const [before, ...after] = check.calldataOf(own, prefix).toLowerCase().split(toHex(placeholder).slice(2));
  if (after.length > 1) throw new BaseError(`The call of ${to} uses the offered amount more than once.`);
  if (!token && (after.length > 0 || given.amount !== undefined)) {
    throw new BaseError(`The call of ${to} has an amount, but names no \`token\`.`);
  }
  const data = [before, ...after].join('0'.repeat(64)) as Hex;
  const step: RouteStep = {
    to, functionName, data,
    args: args?.map((it) => (it === placeholder ? 'offered' : it)),
    offer: token && { token, amount: amount ?? 'all' },
  };
  const amountAt = after.length > 0 ? before.length / 2 - 1 : 0;
  const offered = token ? { token, amount: amount ?? maxUint256 } : { token: zeroAddress, amount: 0n };
  return { step, call: { target: to, ...offered, amountAt, data } };
}
