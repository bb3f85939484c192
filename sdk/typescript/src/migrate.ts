// Moves a wrapper from an older bridge to the newest.
import { type Address, type Client, encodeFunctionData, erc20Abi } from 'viem';
import { ownerOf } from './account.js';
import { InvalidInputError } from './errors.js';
import { type WaitOptions, checkWaitOptions } from './follow.js';
import { bridgeAbi, routerAbi } from './generated.js';
import * as check from './input.js';
import { type Network, getAddresses, rollupClient } from './network.js';
import { buildRoute } from './route.js';
import { accountOf, contractsOf, requireDeployed, wrapperAt, wrapperOf } from './versions.js';
import { sendXtSync } from './xt.js';

export type MigrateParameters = {
  /** The older wrapper, on the client's rollup. */
  token: Address;
  /** How much to move; by default the whole balance. */
  amount?: bigint;
  /** The least that must arrive; by default `amount`. Lower it for a token that charges a fee on transfers. */
  minimum?: bigint;
  /** The most that the gas may cost, in wei; 0.1 ether unless you set it. */
  maxFee?: bigint;
};

const checkParameters = check.fields({
  token: check.address,
  amount: check.optional(check.amount),
  minimum: check.optional(check.amount),
  maxFee: check.optional(check.amount),
});

/**
 * Sends a route of the newest bridge to the token's home. There the user's account calls back, takes the older wrapper,
 * and has the older bridge release the token to it. A route of the older bridge would be shorter, but it would deploy
 * an older remote account, which the user's later routes would then select.
 */
export async function migrateWrapper(client: Client, network: Network, given: MigrateParameters & WaitOptions) {
  const { until, abi, timeout, signal, ...parameters } = given;
  checkParameters(parameters, '');
  checkWaitOptions(given);
  const { token, maxFee } = parameters;
  const { home: here, owner } = ownerOf(client);
  const rollup = rollupClient(network, here);
  const newest = contractsOf({ mailbox: network.mailbox });
  const older = await wrapperAt(network, here, token);
  if (!older || older.contracts.version === newest.version) {
    throw new InvalidInputError('token', `must be a wrapper of an older bridge on rollup ${here}`);
  }
  const { home, atHome } = older;
  await requireDeployed(network, [here, home], newest);
  const { router } = getAddresses(network);
  const account = accountOf(newest, here, owner);
  const [amount, proxy] = await Promise.all([
    parameters.amount
      ?? rollup.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [owner] }),
    rollup.readContract({ address: router, abi: routerAbi, functionName: 'proxyOf', args: [BigInt(home), account] }),
  ]);
  if (!amount) throw new InvalidInputError('amount', 'must be above zero, and by default it is your balance');

  const take = encodeFunctionData({ abi: erc20Abi, functionName: 'transferFrom', args: [owner, proxy, amount] });
  const args = [BigInt(home), token, amount, account] as const;
  const send = encodeFunctionData({ abi: bridgeAbi, functionName: 'send', args });
  const pinned = { ...network, version: newest.version };
  const route = await buildRoute(client, pinned, {
    chainId: home,
    returnHome: home,
    returnToken: atHome,
    calls: () => [
      { to: router, abi: routerAbi, functionName: 'post', args: [here, token, take] },
      { to: router, abi: routerAbi, functionName: 'forward', args: [here, older.contracts.bridge, account, send] },
    ],
  });
  const xt = await sendXtSync(client, pinned, {
    calls: [
      { to: token, abi: erc20Abi, functionName: 'approve', args: [proxy, amount] },
      route.call(parameters.minimum ?? amount),
    ],
    // The approval is harmless alone, because only the user's own remote account commands the proxy.
    allowUnsafeAlone: true,
    maxFee, until, abi, timeout, signal,
  });
  return { ...xt, wrapper: wrapperOf(newest, home, atHome) };
}
