// Buys GOLD for ether on the other rollup's Uniswap: first with a key, and then as any wallet can.
import { formatEther, maxUint40, parseEther, zeroAddress } from 'viem';
import { B, a, readJson } from '../devnet.mjs';
import { swapRouter } from '../uniswap.mjs';

const { gold, weth, uniswap } = readJson('web/deployment.json');

const route = await a.buildRoute({
  chainId: B, spend: { token: zeroAddress, amount: parseEther('0.1') },
  deliver: { token: zeroAddress }, proceedsToken: gold, returnToken: gold,
  calls: ({ account, token, amount }) => [{
    to: uniswap, token, abi: swapRouter.abi, functionName: 'exactInputSingle',
    args: [[weth, gold, 3000, account, maxUint40, amount, 0n, 0n]],
  }],
});

const { results: [[quoted]], fee } = await a.quoteXt({ calls: [route.call(1n)] });
console.log(`0.1 ether buys ${formatEther(quoted)} GOLD, and the gas costs ${formatEther(fee)} ether.`);
const xt = await a.sendXtSync({ calls: [route.call(quoted * 99n / 100n)] });
console.log(`It ran on ${xt.results.map((leg) => leg.chainId).join(' and ')}.`);

const quote = await a.quoteOrder({ ...route.order(1n), onchain: true });
const order = await a.buildOpenOrder({ ...route.order(quote.result[0] * 99n / 100n), maxFee: quote.fee });
const hash = await a.sendTransaction(order.calls[0]);
await a.waitForOpenOrder({ ...order, hash });
console.log(`One ordinary transaction has done the same, for a fee of ${formatEther(order.fee)} ether.`);
