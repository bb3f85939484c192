// Opens a pool of COPPER and SILVER on each rollup, at different prices, and earns the difference with borrowed COPPER.
import { erc20Abi, formatEther, maxUint40, parseEther } from 'viem';
import { A, B, a, b, bridge, deploy, me, read, write, writeXt } from '../devnet.mjs';
import { openUniswap, swapRouter } from '../uniswap.mjs';

const stock = parseEther('10000');
const { address: copper } = await deploy(a, 'Token', 'COPPER');
const { address: silver } = await deploy(b, 'Token', 'SILVER');
await write(a, { address: copper, abi: erc20Abi }, 'approve', bridge.address, stock);
await write(b, { address: silver, abi: erc20Abi }, 'approve', bridge.address, stock);
await writeXt(b, bridge, 'send', A, silver, stock, me);
await writeXt(a, bridge, 'send', B, copper, stock, me);
const [uniswapOnA, uniswap] = await Promise.all([
  openUniswap(a, [[copper, stock], [await read(a, bridge, 'wrapperOf', B, silver), stock]]),
  openUniswap(b, [[await read(b, bridge, 'wrapperOf', A, copper), stock], [silver, 2n * stock]]),
]);
const arbitrage = await deploy(a, 'Arbitrage', bridge.address, copper, uniswapOnA);
const myCopper = () => read(a, { address: copper, abi: erc20Abi }, 'balanceOf', me);
const before = await myCopper();

async function run(loan) {
  const sale = await a.buildRoute({
    chainId: B, sender: arbitrage.address, spend: { token: copper, amount: loan }, returnHome: B, returnToken: silver,
    calls: ({ account, token, amount }) => [{
      to: uniswap, token, abi: swapRouter.abi, functionName: 'exactInputSingle',
      args: [[token, silver, 3000, account, maxUint40, amount, 0n, 0n]],
    }],
  });
  await writeXt(a, arbitrage, 'run', sale.call(1n).args[0]);
}

await run(parseEther('100'));
console.log(`A loan of 100 COPPER has earned ${formatEther(await myCopper() - before)} COPPER.`);

// So large a loan would move both prices too far.
await run(parseEther('9000')).catch((error) => console.log(error.shortMessage));
