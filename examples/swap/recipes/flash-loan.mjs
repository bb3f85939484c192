// Opens a second pool on which GOLD is cheaper, and earns the difference with borrowed GOLD.
import { erc20Abi, formatEther, parseEther } from 'viem';
import { A, B, a, bridge, deploy, me, read, readJson, writeXt } from '../devnet.mjs';
import { openUniswap } from '../uniswap.mjs';

const { gold, silver, silverOnA, uniswap } = readJson('web/deployment.json');
const uniswapOnA = await openUniswap(a, [gold, parseEther('10000')], [silverOnA, parseEther('10000')]);
const arbitrage = await deploy(a, 'Arbitrage', bridge.address, [A, gold, uniswapOnA], [B, silver, uniswap]);
const myGold = () => read(a, { address: gold, abi: erc20Abi }, 'balanceOf', me);
const before = await myGold();

await writeXt(a, arbitrage, 'run', parseEther('100'));
console.log(`A loan of 100 GOLD has earned ${formatEther(await myGold() - before)} GOLD.`);

// So large a loan would move both prices too far.
await writeXt(a, arbitrage, 'run', parseEther('9000')).catch((error) => console.log(error.shortMessage));
