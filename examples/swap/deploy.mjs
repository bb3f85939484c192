// Deploys two tokens and a Uniswap pool on a devnet, and gives GOLD to the address on the command line.
import { writeFileSync } from 'node:fs';
import { isAddress, maxUint256, parseEther } from 'viem';
import { A, B, a, b, bridge, deploy, me, network, read, stop, write, writeXt } from './devnet.mjs';
import { openUniswap } from './uniswap.mjs';

const wallet = process.argv[2] ?? '';
if (!isAddress(wallet)) stop('Name the address of your wallet: npm run deploy -- 0x...');

console.log('Deploying the tokens, and moving some of each to the other rollup.');
const [gold, silver] = await Promise.all([deploy(a, 'Token', 'GOLD'), deploy(b, 'Token', 'SILVER')]);
await Promise.all([
  write(a, gold, 'approve', bridge.address, maxUint256),
  write(b, silver, 'approve', bridge.address, maxUint256),
]);
await writeXt(a, bridge, 'send', B, gold.address, parseEther('10000'), me);
const goldOnB = await read(b, bridge, 'wrapperOf', A, gold.address);
await writeXt(b, bridge, 'send', A, silver.address, parseEther('100000'), me);
const silverOnA = await read(a, bridge, 'wrapperOf', B, silver.address);

console.log('Deploying Uniswap.');
const [uniswap] = await Promise.all([
  openUniswap(b, [goldOnB, parseEther('10000')], [silver.address, parseEther('20000')]),
  write(a, gold, 'transfer', wallet, parseEther('100')),
]);

const deployment = { url: network.url, gold: gold.address, goldOnB, silver: silver.address, silverOnA, uniswap };
writeFileSync('web/deployment.json', JSON.stringify(deployment, null, 2));
console.log('Uniswap is on rollup 88888. Your wallet has 100 GOLD on rollup 77777.');
