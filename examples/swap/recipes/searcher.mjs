// Opens a second pool on rollup B in which GOLD costs more, and takes the difference with ether from A and a bid.
/** @import { RouteCall, RouteContext } from '@superblock/sdk' */
/** @import { Address } from 'viem' */
import { formatEther, formatGwei, maxUint40, parseEther, zeroAddress } from 'viem';
import { B, a, b, readJson, write } from '../devnet.mjs';
import { openUniswap, swapRouter } from '../uniswap.mjs';

const { gold, weth, uniswap: cheap } = readJson('web/deployment.json');
const wethAbi = readJson('out/Weth.sol/Weth.json').abi;
await write(b, { address: weth, abi: wethAbi, value: parseEther('12') }, 'deposit');
const expensive = await openUniswap(b, [[gold, parseEther('1000')], [weth, parseEther('12')]], weth);
/** @type {(to: Address, sold: Address, bought: Address, context: RouteContext) => RouteCall} */
const swapAt = (to, sold, bought, { account, amount }) => ({
  to, abi: swapRouter.abi, functionName: 'exactInputSingle',
  args: [[sold, bought, 3000, account, maxUint40, amount, 0n, 0n]],
});
const stake = parseEther('0.2');

const route = await a.buildRoute({
  chainId: B, spend: { token: zeroAddress, amount: stake }, deliver: { token: zeroAddress }, returnToken: zeroAddress,
  calls: (context) => [
    { ...swapAt(cheap, weth, gold, context), token: zeroAddress },
    { ...swapAt(expensive, gold, weth, context), token: gold },
    { to: weth, abi: wethAbi, functionName: 'withdraw', args: [context.amount], token: weth },
  ],
});

const { results: [[returned]], fee, prepared } = await a.quoteXt({ calls: [route.call(1n)] });
const gas = prepared.transactions.reduce((sum, transaction) => sum + transaction.gas, 0n);
const bid = (returned - stake - fee) / 2n;
const xt = await a.sendXtSync({ calls: [{ ...route.call(stake + fee + bid), maxPriorityFeePerGas: bid / gas }] });

console.log(`${formatEther(stake)} ether came back as ${formatEther(returned)}.`);
const tips = await Promise.all(xt.results.map(async ({ chainId, transactions: [{ hash }] }) => {
  const { maxPriorityFeePerGas = 0n } = await (chainId === B ? b : a).getTransaction({ hash });
  return formatGwei(maxPriorityFeePerGas);
}));
const other = tips[1] === tips[0] ? 'the same' : tips[1];
console.log(`The tip was ${tips[0]} gwei on one rollup, and ${other} on the other.`);
