// Sells one GOLD on the other rollup's Uniswap, with a key.
import { encodeFunctionData, formatEther, maxUint40, parseEther } from 'viem';
import { A, B, a, bridge, me, read, readJson } from '../devnet.mjs';
import { swapRouter } from '../uniswap.mjs';

const { gold, goldOnB, silver, uniswap } = readJson('web/deployment.json');
const amount = parseEther('1');

const sale = {
  tokenIn: goldOnB, tokenOut: silver, fee: 3000, recipient: await read(a, bridge, 'executorOf', A, me),
  deadline: maxUint40, amountIn: amount, amountOutMinimum: 0n, sqrtPriceLimitX96: 0n,
};
const data = encodeFunctionData({ abi: swapRouter.abi, functionName: 'exactInputSingle', args: [sale] });
const call = { chainId: B, token: gold, amount, target: uniswap, data, returnHome: B, returnToken: silver };
const swap = (minimum) =>
  [{ to: bridge.address, abi: bridge.abi, functionName: 'sendAndCall', args: [{ ...call, minimum, receiver: me }] }];

const { results: [[quoted]], fee } = await a.quoteXt({ calls: swap(0n) });
console.log(`One GOLD buys ${formatEther(quoted)} SILVER, and the gas costs ${formatEther(fee)} ether.`);
const xtId = await a.sendXt({ calls: swap(quoted * 99n / 100n) });
const xt = await a.waitForXt({ xtId, until: 'INCLUDED' });
console.log(`It ran on ${xt.results.map((leg) => leg.chainId).join(' and ')}.`);
