import type { RouteContext, RouteParameters } from '@superblock/sdk';
import { encodeFunctionData, maxUint40, parseAbi, zeroAddress } from 'viem';
import { b, gold, uniswap, weth } from './config';

const abi = parseAbi([
  'function multicall(bytes[])',
  'function exactInputSingle((address, address, uint24, address, uint256, uint256, uint256, uint160))',
  'function unwrapWETH9(uint256, address)',
]);

/** Describes the route: sell this GOLD on the other rollup's Uniswap, and bring the ether home. */
export function swap(amount: bigint): RouteParameters {
  return {
    chainId: b.id, spend: { token: gold, amount }, deliver: { token: gold }, returnToken: zeroAddress,
    calls: (context) => [{ to: uniswap, token: gold, data: sellForEther(context) }],
  };
}

/** Encodes what any user of that Uniswap would send. */
function sellForEther({ amount, account }: RouteContext) {
  // tokenIn, tokenOut, fee, recipient, deadline, amountIn, amountOutMinimum, sqrtPriceLimitX96
  const sale = [gold, weth, 3000, uniswap, maxUint40, amount, 0n, 0n] as const;
  return encodeFunctionData({ abi, functionName: 'multicall', args: [[
    encodeFunctionData({ abi, functionName: 'exactInputSingle', args: [sale] }),
    encodeFunctionData({ abi, functionName: 'unwrapWETH9', args: [0n, account] }),
  ]] });
}
