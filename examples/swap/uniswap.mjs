// Deploys Uniswap v3 as its makers have compiled it, because a devnet has none. Nothing here concerns Superblock.
import { encodeFunctionData, erc20Abi, maxUint40, zeroAddress } from 'viem';
import { deploy, me, readJson, write } from './devnet.mjs';

const FEE = 3000;
const LAST_TICK = 887_220;

const artifact = (from, name) => readJson(`node_modules/@uniswap/${from}/artifacts/contracts/${name}.sol/${name}.json`);
export const swapRouter = artifact('v3-periphery', 'SwapRouter');

/** Opens a pool with your tokens, given as two pairs of an address and an amount. Returns the router's address. */
export async function openUniswap(rollup, stocks, weth = zeroAddress) {
  const factory = await deploy(rollup, artifact('v3-core', 'UniswapV3Factory'));
  const manager = artifact('v3-periphery', 'NonfungiblePositionManager');
  const positions = await deploy(rollup, manager, factory.address, weth, zeroAddress);
  for (const [address, amount] of stocks) {
    await write(rollup, { address, abi: erc20Abi }, 'approve', positions.address, amount);
  }

  const [[first, ofFirst], [second, ofSecond]] = stocks.toSorted(([x], [y]) => (BigInt(x) < BigInt(y) ? -1 : 1));
  const rootOfPrice = BigInt(Math.sqrt(Number(ofSecond) / Number(ofFirst)) * 2 ** 96);
  const call = (functionName, ...args) => encodeFunctionData({ abi: manager.abi, functionName, args });
  await write(rollup, positions, 'multicall', [
    call('createAndInitializePoolIfNecessary', first, second, FEE, rootOfPrice),
    call('mint', [first, second, FEE, -LAST_TICK, LAST_TICK, ofFirst, ofSecond, 0n, 0n, me, maxUint40]),
  ]);
  return (await deploy(rollup, swapRouter, factory.address, weth)).address;
}
