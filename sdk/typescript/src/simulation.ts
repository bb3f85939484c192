// Simulates a route on its destination alone, with one `eth_call`. A stub in the place of the source bridge's proxy
// delivers the bridge's own message, so the real bridge mints the input and the sender needs no funds.
import {
  type Abi, type Address, BaseError, type Hex, concat, decodeFunctionResult, encodeFunctionData, encodePacked, erc20Abi,
  getAddress, hexToBigInt, isHex, maxUint256, size, slice, zeroAddress, zeroHash,
} from 'viem';
import type { Owner } from './account.js';
import { type Reason, XtFailedError } from './errors.js';
import { bridgeAbi, bridgeProxyStub, mailboxStub, routerAbi } from './generated.js';
import { type Network, getAddresses, rollupClient } from './network.js';
import type { Plan, RouteToken } from './plan.js';
import type { BridgeCall } from './steps.js';
import { hasCode, remembered } from './versions.js';
import { absent, isOutage } from './wallet.js';

/** Bounds the gas of reading balances. */
const MAX_TOKENS = 128;

/** Matches an ABI-encoded address. Unlike an amount, it has bits in its first eight bytes and in its last four. */
const ENCODED_ADDRESS = /^0{24}(?!0{16})[0-9a-f]{32}(?!0{8})[0-9a-f]{8}$/;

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
  const tokens = tokensIn(route);
  const messages = [...introduction, messageOf(sender, chainId, route)];
  const { data = '0x' } = await rollup.call({
    to: proxy,
    data: encodeFunctionData({ abi: bridgeProxyStub.abi, args: [bridge, messages, account, tokens] }),
    stateOverride: [{ address: proxy, code: bridgeProxyStub.code }, { address: mailbox, code: mailboxStub.code }],
  }).catch((error) => {
    throw explained(error, chainId, abi);
  });
  const [response, gains] = decodeFunctionResult({ abi: bridgeProxyStub.abi, data });
  return {
    brought: hexToBigInt(slice(response, 0, 32)),
    unspent: hexToBigInt(slice(response, 32, 64)),
    gains: tokens.map((token, index) => ({ token, amount: gains[index] })).filter(({ amount }) => amount > 0n),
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

/** Lists every address of a route that could be a token. A public node gives no logs that would name others. */
function tokensIn({ input, output, entry, exit, calls }: Simulated): Address[] {
  const named = [zeroAddress, input.there, output?.there, entry?.to, exit?.from].filter((token) => token !== undefined);
  const all = [...named, ...calls.flatMap(({ token, target }) => [token, target]), ...calls.flatMap(addressesIn)];
  return [...new Set(all.map((address) => getAddress(address)))].slice(0, MAX_TOKENS);
}

/** Finds the addresses in a call's data. Each nested call, as in a multicall, shifts the words by four bytes. */
function addressesIn({ data }: BridgeCall): Address[] {
  const words = Array.from({ length: size(data) / 4 }, (_, index) => data.slice(2 + 8 * index, 66 + 8 * index));
  return words.filter((word) => ENCODED_ADDRESS.test(word)).map((word) => `0x${word.slice(24)}` as const);
}

/** Turns a revert into the error that the same failure has in an xT. */
function explained(error: unknown, chainId: number, abi: Abi): unknown {
  if (!(error instanceof BaseError) || isOutage(error)) return error;
  const dataOf = (cause: unknown) => (cause as { data?: Hex } | null)?.data;
  const revertData = dataOf(error.walk((cause) => isHex(dataOf(cause))));
  const summary = `Rollup ${chainId} refused: ${error.details}.`;
  const reason: Reason = { kind: 'VOTED_DOWN', cause: 'EXECUTION_FAILED', summary, chains: [chainId], revertData };
  return new XtFailedError({ reason }, abi);
}
