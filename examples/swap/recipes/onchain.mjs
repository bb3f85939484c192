// Buys GOLD for ether on the other rollup's Uniswap, with one ordinary transaction that opens an order.
import { devnetEtherReserve, superblockActions } from '@superblock/sdk';
import { decodeFunctionResult, formatEther, maxUint40, parseEther, zeroAddress } from 'viem';
import { A, B, connect, network, readJson } from '../devnet.mjs';
import { swapRouter } from '../uniswap.mjs';

const { gold, goldReserve, weth, uniswap } = readJson('web/deployment.json');
const client = connect('user 2', A).extend(superblockActions({ ...network, version: 2 }));

const route = await client.buildRoute({
  chainId: B, spend: { token: zeroAddress, amount: parseEther('0.01') }, returnToken: gold,
  calls: ({ account, token, amount }) => [
    { reserve: devnetEtherReserve, token },
    {
      to: uniswap, token: zeroAddress, abi: swapRouter.abi, functionName: 'exactInputSingle',
      args: [[weth, gold, 3000, account, maxUint40, amount, 0n, 0n]],
    },
    { reserve: goldReserve, token: gold },
  ],
});

const { result: [quoted], fee } = await client.quoteOrder({ ...route.order(1n), onchain: true });
const order = await client.buildOpenOrder({ ...route.order(quoted * 99n / 100n), maxFee: fee });
const hash = await client.sendTransaction(order.calls[0]);
const { returned } = await client.waitForOpenOrder({ ...order, hash });

const [bought] = decodeFunctionResult({ ...route.call(1n), data: returned });
console.log(`One transaction has bought ${formatEther(bought)} GOLD, for a fee of ${formatEther(order.fee)} ether.`);
