// Deploys a Uniswap pool and a liquidity reserve on a devnet, and sends GOLD to the address on the command line.
import { writeFileSync } from 'node:fs';
import { devnetGold, reserveAbi, reserveBytecode } from '@superblock/sdk';
import { erc20Abi, isAddress, maxUint256, parseEther } from 'viem';
import { A, B, a, b, bridge, deploy, me, network, read, stop, write, writeXt } from './devnet.mjs';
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

console.log('Opening a reserve for GOLD.');
await writeXt(a, bridge, 'introduce', B, gold.address);
const wrapper = await read(b, bridge, 'wrapperOf', A, gold.address);
const reserve = await deploy(b, { abi: reserveAbi, bytecode: reserveBytecode }, wrapper, gold.address, 500n, me);
await write(b, gold, 'transfer', reserve.address, parseEther('75'));
await writeXt(a, bridge, 'send', B, gold.address, parseEther('75'), reserve.address);

const deployment = {
  url: network.url, gold: gold.address, weth: weth.address, uniswap, goldReserve: reserve.address,
};
writeFileSync('web/deployment.json', JSON.stringify(deployment, null, 2));
console.log('Uniswap is on rollup 88888. Your wallet received 100 GOLD on rollup 77777.');
