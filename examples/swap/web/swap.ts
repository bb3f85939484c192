import { bridgeAbi, getAddresses } from '@superblock/sdk';
import { type Address, encodeFunctionData, maxUint40, parseAbi } from 'viem';
import { a, b, gold, goldOnB, network, silver, silverOnA, uniswap } from './config';

const uniswapAbi = parseAbi([
  'function exactInputSingle((address, address, uint24, address, uint256, uint256, uint256, uint160))',
]);

/** Describes the order: take this GOLD to Uniswap on the other rollup, and bring back at least that much SILVER. */
export function swap(user: Address, executor: Address, amount: bigint, minimum: bigint) {
  // Uniswap's own call: sold, bought, the pool's fee, receiver, deadline, amount, and no limits.
  const sale = [goldOnB, silver, 3000, executor, maxUint40, amount, 0n, 0n] as const;
  return {
    address: getAddresses(network).bridge,
    abi: bridgeAbi,
    functionName: 'sendAndCall',
    args: [{
      chainId: BigInt(b.id), token: gold, amount,
      target: uniswap, data: encodeFunctionData({ abi: uniswapAbi, args: [sale] }),
      returnHome: BigInt(b.id), returnToken: silver, minimum, receiver: user,
    }],
    spend: { token: gold, amount },
    receive: { chainId: a.id, token: silverOnA, atLeast: minimum },
  } as const;
}
