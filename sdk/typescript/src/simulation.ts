// Simulates a route on its destination alone. A stub in the place of the source bridge's proxy delivers the bridge's
// own message, so the real bridge mints the input and the sender needs no funds.
import {
  type Abi, type Address, BaseError, type Hex, type Log, concat, decodeFunctionResult, encodeFunctionData, encodePacked,
  erc20Abi, erc1155Abi, getAddress, hexToBigInt, isAddressEqual, maxUint256, pad, parseEventLogs, size, slice,
  zeroAddress, zeroHash,
} from 'viem';
import type { Owner } from './account.js';
import { revertDataOf } from './deposits.js';
import { type Reason, XtFailedError } from './errors.js';
import { bridgeAbi, bridgeProxyStub, mailboxStub, routerAbi } from './generated.js';
import { type Network, getAddresses, rollupClient } from './network.js';
import type { Plan, RouteToken } from './plan.js';
import type { RouteQuote } from './route.js';
import type { BridgeCall } from './steps.js';
import { hasCode, remembered } from './versions.js';
import { absent, isOutage } from './wallet.js';

type CallLog = Pick<Log, 'address' | 'topics' | 'data'> & { topics: Hex[] };
type Gain = RouteQuote['leftBehind'][number];
type Simulated = Plan & { spend: { amount: bigint }; calls: BridgeCall[]; abi: Abi };

/** Returns what the bridge would send home of the output and of the input, and what the account would gain. */
export async function simulate(network: Network, sender: Owner, chainId: number, route: Simulated) {
  const { contracts: { bridge }, account, abi } = route;
  const rollup = rollupClient(network, chainId);
  const { router, mailbox } = getAddresses(network);
  const [proxy, introduction] = await Promise.all([
    remembered(network, ['proxy', sender.home, bridge], () => rollup.readContract({
      address: router, abi: routerAbi, functionName: 'proxyOf', args: [BigInt(sender.home), bridge],
    })),
    introductionOf(network, chainId, route),
  ]);
  const messages = [...introduction, messageOf(sender, chainId, route)];
  const call = (tokens: Address[]) => ({
    to: proxy, data: encodeFunctionData({ abi: bridgeProxyStub.abi, args: [bridge, messages, account, tokens] }),
  });
  const stubs = { [proxy]: { code: bridgeProxyStub.code }, [mailbox]: { code: mailboxStub.code } };
  // The logs show which tokens the account may gain, and its balances show how much.
  const logs = await rollup.request<{ Parameters: unknown[]; ReturnType: CallLog[] }>({
    method: 'superblock_getCallLogs', params: [call([]), 'latest', stubs],
  });
  const tokens = tokensIn(route, logs);
  const stateOverride = Object.entries(stubs).map(([address, { code }]) => ({ address: address as Address, code }));
  const { data = '0x' } = await rollup.call({ ...call(tokens), stateOverride }).catch((error) => {
    throw explained(error, chainId, abi);
  });
  const [response, gains] = decodeFunctionResult({ abi: bridgeProxyStub.abi, data });
  return {
    brought: hexToBigInt(slice(response, 0, 32)),
    unspent: hexToBigInt(slice(response, 32, 64)),
    gains: [...tokens.map((token, index) => ({ token, amount: gains[index] })), ...erc1155Gains(account, logs)]
      .filter(({ amount }) => amount > 0n),
  };
}

/** Returns the message with which a token's first transfer deploys its wrapper, or none if that is not needed. */
async function introductionOf(network: Network, chainId: number, { input, spend }: Simulated): Promise<Hex[]> {
  const { home, atHome, there } = input;
  if (home === chainId || spend.amount === 0n || await hasCode(network, chainId, there)) return [];
  const call = { address: atHome, abi: erc20Abi, functionName: 'decimals' } as const;
  const decimals = await rollupClient(network, home).readContract(call).catch(absent) ?? 18;
  const args = [BigInt(home), atHome, zeroHash, zeroHash, decimals] as const;
  return [encodeFunctionData({ abi: bridgeAbi, functionName: 'createWrapper', args })];
}

/** Packs a request as the source's bridge does. TokenBridgeV2.sol and RemoteAccountV2.sol describe the format. */
function messageOf({ home, owner }: Owner, chainId: number, { input, output = input, spend, calls }: Simulated): Hex {
  const asset = (token: RouteToken) => encodePacked(['bool', 'address'], [token.home === chainId, token.atHome]);
  return concat([
    encodeFunctionData({ abi: bridgeAbi, functionName: 'receiveCall' }),
    encodePacked(['uint64', 'bytes', 'uint256', 'address'], [BigInt(home), asset(input), spend.amount, owner]),
    asset(output),
    ...calls.flatMap(({ target, token, amount, amountAt, data }) => {
      const mode = amount === 0n ? 0 : amount === maxUint256 ? 1 : 2;
      return [
        encodePacked(['address', 'address', 'uint16', 'uint8', 'uint16'], [target, token, amountAt, mode, size(data)]),
        mode === 2 ? encodePacked(['uint256'], [amount]) : '0x',
        data,
      ];
    }),
  ]);
}

/** Lists the tokens that a route names, and the contracts whose events name its account. */
function tokensIn({ input, output, entry, exit, calls, account }: Simulated, logs: CallLog[]): Address[] {
  const named = [zeroAddress, input.there, output?.there, entry?.to, exit?.from].filter((token) => token !== undefined);
  const mentioning = logs.filter(({ topics }) => topics.includes(pad(account).toLowerCase() as Hex));
  const all = [...named, ...calls.map(({ token }) => token), ...mentioning.map(({ address }) => address)];
  return [...new Set(all.map((address) => getAddress(address)))];
}

/** Sums the transfers of each ERC-1155 token to and from an account. */
function erc1155Gains(account: Address, logs: CallLog[]): Gain[] {
  const gains = new Map<string, Required<Gain>>();
  for (const { address, args } of parseEventLogs({ abi: erc1155Abi, logs: logs as Log[] })) {
    if (!('from' in args)) continue;
    const sign = BigInt(isAddressEqual(args.to, account)) - BigInt(isAddressEqual(args.from, account));
    const [ids, values] = 'ids' in args ? [args.ids, args.values] : [[args.id], [args.value]];
    ids.forEach((id, index) => {
      const key = `${address} ${id}`;
      const amount = (gains.get(key)?.amount ?? 0n) + sign * (values[index] ?? 0n);
      gains.set(key, { token: getAddress(address), id, amount });
    });
  }
  return [...gains.values()];
}

/** Turns a revert into the error that the same failure has in an xT. */
function explained(error: unknown, chainId: number, abi: Abi): unknown {
  if (!(error instanceof BaseError) || isOutage(error)) return error;
  const revertData = revertDataOf(error);
  const summary = `Rollup ${chainId} refused: ${error.details}.`;
  const reason: Reason = { kind: 'VOTED_DOWN', cause: 'EXECUTION_FAILED', summary, chains: [chainId], revertData };
  return new XtFailedError({ reason }, abi);
}
