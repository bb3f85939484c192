// Opens a pool of GOLD and SILVER on each rollup, at different prices, and earns the difference with borrowed GOLD.
import { erc20Abi, formatEther, parseEther } from 'viem';
import { A, B, a, b, bridge, deploy, me, read, readJson, write, writeXt } from '../devnet.mjs';
import { openUniswap } from '../uniswap.mjs';

const { gold } = readJson('web/deployment.json');
const stock = parseEther('10000');
const { address: silver } = await deploy(b, 'Token', 'SILVER');
await write(b, { address: silver, abi: erc20Abi }, 'approve', bridge.address, stock);
await writeXt(b, bridge, 'send', A, silver, stock, me);
await writeXt(a, bridge, 'send', B, gold, stock, me);
const [uniswapOnA, uniswap] = await Promise.all([
  openUniswap(a, [[gold, stock], [await read(a, bridge, 'wrapperOf', B, silver), stock]]),
  openUniswap(b, [[await read(b, bridge, 'wrapperOf', A, gold), stock], [silver, 2n * stock]]),
]);
const arbitrage = await deploy(a, 'Arbitrage', bridge.address, [A, gold, uniswapOnA], [B, silver, uniswap]);
const myGold = () => read(a, { address: gold, abi: erc20Abi }, 'balanceOf', me);
const before = await myGold();

await writeXt(a, arbitrage, 'run', parseEther('100'));
console.log(`A loan of 100 GOLD has earned ${formatEther(await myGold() - before)} GOLD.`);

// So large a loan would move both prices too far.
await writeXt(a, arbitrage, 'run', parseEther('9000')).catch((error) => console.log(error.shortMessage));
