import {
  type Address, BaseError, type Client, ContractFunctionRevertedError, type ContractFunctionArgs, type Hex,
  encodeFunctionData, isAddressEqual, zeroAddress,
} from 'viem';
import { XtFailedError } from './errors.js';
import { bridgeAbi, reserveAbi, routeAbi } from './generated.js';
import { type Network, getAddresses, rollupClient } from './network.js';
import { type OrderParameters, getExecutors } from './order.js';

/** Sends tokens to another rollup and exchanges them at reserve contracts there. The zero address means ether. */
export type RouteParameters = {
  /** The chain ID of the destination rollup, where the reserve contracts exchange the tokens. */
  chainId: number;
  /** The token to send, by its address on the client's rollup, and the amount in its smallest unit. */
  spend: { token: Address; amount: bigint };
  /** The recipient of the output tokens; by default the wallet client's account. */
  receiver?: Address;
} & ({
  /**
   * The liquidity reserve that swaps the bridged token for the target contract's input token. Omit it if no swap is
   * needed.
   */
  reserveIn?: Address;
  /** The contract to call on the destination rollup, such as a pool's router. */
  target: Address;
  /** Encodes the calldata for the target contract, which may spend `amount` and must pay its output to `recipient`. */
  data: (given: { amount: bigint; recipient: Address }) => Hex;
  /**
   * The liquidity reserve that swaps the called contract's output token for `returnToken`. Omit it if they are equal.
   */
  reserveOut?: Address;
  /** The token to bridge back, by its address on its home rollup. */
  returnToken: Address;
  /**
   * The chain ID of the rollup on which `returnToken` was issued; by default the source rollup. If it is another
   * rollup, the receiver gets a wrapped token.
   */
  returnHome?: number;
} | {
  /**
   * The liquidity reserve contract that exchanges the bridged token and pays the receiver on the destination rollup. No
   * tokens are bridged back.
   */
  reserveIn: Address;
  /** The token that the receiver must get on the destination rollup. */
  deliver: Address;
});

type BridgeArgs = ContractFunctionArgs<typeof bridgeAbi, 'payable', 'sendAndCall'>;

/**
 * A bridge transfer with a call on the destination rollup. It reverts unless the receiver gets at least `minimum`, in
 * the token's smallest unit.
 */
export type Route = {
  /**
   * The token amount that arrives on the destination rollup, after any swap at the liquidity reserve `reserveIn`. It
   * goes to the route's target contract, or to the receiver if the route has no target.
   */
  arrives: bigint;
  /** Returns this bridge transfer as parameters for `quoteOrder` and `sendOrder`. */
  order: (minimum: bigint) => OrderParameters<typeof bridgeAbi, 'sendAndCall'>;
  /**
   * Returns this bridge transfer as a call for `quoteXt` and `sendXt`. The sender must have approved the bridge to
   * spend the token.
   */
  call: (minimum: bigint) =>
    { to: Address; abi: typeof bridgeAbi; functionName: 'sendAndCall'; args: BridgeArgs; value: bigint };
};

/** A token's home rollup, and its addresses there, on the client's rollup and on the destination rollup. */
type Token = { home: number; atHome: Address; here: Address; there: Address };

export async function buildRoute(client: Client, network: Network, parameters: RouteParameters): Promise<Route> {
  const { account, chain } = client;
  if (!account || !chain) throw new BaseError('A route needs a client with an account and a chain.');
  const { chainId, spend, reserveIn, receiver = account.address } = parameters;
  if (chainId === chain.id) throw new BaseError(`A route leads to another rollup than the client's, ${chainId}.`);
  const addresses = getAddresses(network);
  const ask = queries(network, chain.id, chainId);
  const input = await ask.tokenHere(spend.token);
  const arrives = reserveIn ? await ask.quote(reserveIn, input.there, spend.amount) : spend.amount;

  const bridgeCall = (target: Address, data: Hex, back: Token, minimum: bigint): BridgeArgs => [{
    chainId: BigInt(chainId), ...spend, target, data, returnHome: BigInt(back.home), returnToken: back.atHome, minimum,
    receiver,
  }];
  const routeTo = (
    destination: { chainId: number; token: Address },
    argsOf: (way: 'order' | 'call', minimum: bigint) => BridgeArgs,
  ): Route => ({
    arrives,
    order: (minimum) => {
      if (spend.token === zeroAddress) throw new BaseError('An order cannot spend ether. Send the route as an xT.');
      const receive = { ...destination, atLeast: minimum, receiver: parameters.receiver };
      const args = argsOf('order', positive(minimum));
      return { address: addresses.bridge, abi: bridgeAbi, functionName: 'sendAndCall', args, spend, receive };
    },
    call: (minimum) => ({
      to: addresses.bridge, abi: bridgeAbi, functionName: 'sendAndCall', args: argsOf('call', positive(minimum)),
      value: spend.token === zeroAddress ? spend.amount : 0n,
    }),
  });

  if ('deliver' in parameters) {
    const { reserveIn: reserve, deliver } = parameters;
    const paid = await ask.counterpart(reserve, input.there);
    if (!isAddressEqual(paid, deliver)) throw new BaseError(`The reserve ${reserve} pays ${paid}, not ${deliver}.`);
    return routeTo({ chainId, token: deliver }, (_, minimum) => {
      const args = [input.there, spend.amount, minimum, receiver] as const;
      return bridgeCall(reserve, encodeFunctionData({ abi: reserveAbi, functionName: 'exchange', args }), input, 0n);
    });
  }

  const { target, reserveOut, returnToken, returnHome = chain.id } = parameters;
  const [output, order, call] = await Promise.all([
    ask.tokenAt(returnHome, returnToken),
    getExecutors(client, network).then(({ local }) => ask.recipientFor(local)),
    ask.recipientFor(account.address),
  ]);
  if (reserveOut) await ask.counterpart(reserveOut, output.there);
  return routeTo({ chainId: chain.id, token: output.here }, (way, minimum) => {
    // The `Route` contract gets a minimum output of zero, because the bridge checks the user's minimum itself when the
    // output tokens arrive back on the source rollup.
    const run = encodeFunctionData({
      abi: routeAbi,
      functionName: 'run',
      args: [{
        token: input.there, amount: spend.amount, reserveIn: reserveIn ?? zeroAddress,
        target, data: parameters.data({ amount: arrives, recipient: { order, call }[way] }),
        reserveOut: reserveOut ?? zeroAddress, returnToken: output.there, minimum: 0n,
      }],
    });
    return bridgeCall(addresses.route, run, output, minimum);
  });
}

/** Requires a positive minimum output. Without one, the xT would commit even if a wrong address is paid. */
function positive(minimum: bigint): bigint {
  if (!(minimum > 0n)) throw new BaseError('A route needs a minimum above zero. For a quote, give 1n.');
  return minimum;
}

/**
 * Returns helpers that read contract state for building a route: from the bridge on the client's rollup, and from the
 * `Route` and reserve contracts on the destination rollup.
 */
function queries(network: Network, own: number, other: number) {
  const addresses = getAddresses(network);
  const bridge = { address: addresses.bridge, abi: bridgeAbi };
  const route = { address: addresses.route, abi: routeAbi };
  const [here, there] = [rollupClient(network, own), rollupClient(network, other)];

  async function tokenAt(home: number, atHome: Address): Promise<Token> {
    if (home !== own && home !== other) {
      throw new BaseError(`The token ${atHome} is at home on ${home}, and this route goes elsewhere.`);
    }
    const wrapper = await here.readContract({ ...bridge, functionName: 'wrapperOf', args: [BigInt(home), atHome] });
    return { home, atHome, here: home === own ? atHome : wrapper, there: home === own ? wrapper : atHome };
  }

  /** Converts a reserve contract's revert into the `XtFailedError` that a quote would throw. */
  const refusalOf = (reserve: Address) => async (error: BaseError): Promise<never> => {
    const revert = error.walk((cause) => cause instanceof ContractFunctionRevertedError);
    if (revert instanceof ContractFunctionRevertedError && revert.data) {
      const summary = `The reserve ${reserve} refuses.`;
      throw new XtFailedError({ reason: { kind: 'VOTED_DOWN', summary, chains: [other], revertData: revert.raw } });
    }
    if (await there.getCode({ address: reserve })) throw error;
    throw new BaseError(`Rollup ${other} has no reserve at ${reserve}. A route's reserves are where it leads.`);
  };

  return {
    tokenAt,
    async tokenHere(token: Address) {
      const [home, atHome] = await here.readContract({ ...bridge, functionName: 'originOf', args: [token] });
      return home === 0n ? tokenAt(own, token) : tokenAt(Number(home), atHome);
    },
    async recipientFor(sender: Address) {
      const caller = await here.readContract({ ...bridge, functionName: 'executorOf', args: [BigInt(own), sender] });
      return there.readContract({ ...route, functionName: 'executorOf', args: [caller] });
    },
    quote: (address: Address, ...args: [token: Address, amount: bigint]) =>
      there.readContract({ address, abi: reserveAbi, functionName: 'quote', args }).catch(refusalOf(address)),
    counterpart: (address: Address, ...args: [token: Address]) =>
      there.readContract({ address, abi: reserveAbi, functionName: 'counterpart', args }).catch(refusalOf(address)),
  };
}
