// Deploys a Uniswap pool on a devnet, and sends GOLD to the address on the command line.
import { writeFileSync } from 'node:fs';
import { devnetGold } from '@superblock/sdk';
import { erc20Abi, isAddress, maxUint256, parseEther } from 'viem';
import { a, b, bridge, deploy, network, stop, write } from './devnet.mjs';
import { openUniswap } from './uniswap.mjs';

const wallet = process.argv[2] ?? '';
if (!isAddress(wallet)) stop('Pass the address of your wallet: npm run deploy -- 0x...');

console.log('Deploying Uniswap.');
const gold = { address: devnetGold, abi: erc20Abi };
const [weth] = await Promise.all([deploy(b, 'Weth'), write(a, gold, 'transfer', wallet, parseEther('100'))]);
await write(b, { ...weth, value: parseEther('100') }, 'deposit');
const [uniswap] = await Promise.all([
  openUniswap(b, [[gold.address, parseEther('10000')], [weth.address, parseEther('100')]], weth.address),
  write(a, gold, 'approve', bridge.address, maxUint256),
]);

const deployment = { url: network.url, gold: gold.address, weth: weth.address, uniswap };
writeFileSync('web/deployment.json', JSON.stringify(deployment, null, 2));
console.log('Uniswap is on rollup 88888. Your wallet received 100 GOLD on rollup 77777.');
