// Deploys GOLD, a Uniswap pool and a reserve on a devnet, and gives GOLD to the address on the command line.
import { writeFileSync } from 'node:fs';
import { reserveAbi, reserveBytecode } from '@superblock/sdk';
import { erc20Abi, getCreateAddress, isAddress, maxUint256, parseEther } from 'viem';
import { A, B, a, b, bridge, connect, deploy, me, network, read, stop, write, writeXt } from './devnet.mjs';
import { openUniswap } from './uniswap.mjs';

const wallet = process.argv[2] ?? '';
if (!isAddress(wallet)) stop('Name the address of your wallet: npm run deploy -- 0x...');

console.log('Deploying GOLD on both rollups, and Uniswap.');
const [gold, goldOfB] = await Promise.all([issueGold(), deploy(b, 'Token', 'GOLD')]);
const [weth] = await Promise.all([deploy(b, 'Weth'), write(a, gold, 'transfer', wallet, parseEther('100'))]);
await write(b, { ...weth, value: parseEther('100') }, 'deposit');
const [uniswap] = await Promise.all([
  openUniswap(b, [[goldOfB.address, parseEther('10000')], [weth.address, parseEther('100')]], weth.address),
  write(a, gold, 'approve', bridge.address, maxUint256),
]);

console.log('Opening a reserve for GOLD.');
await writeXt(a, bridge, 'introduce', B, gold.address);
const wrapper = await read(b, bridge, 'wrapperOf', A, gold.address);
const reserve = await deploy(b, { abi: reserveAbi, bytecode: reserveBytecode }, wrapper, goldOfB.address, 500n, me);
await write(b, goldOfB, 'transfer', reserve.address, parseEther('75'));
await writeXt(a, bridge, 'send', B, gold.address, parseEther('75'), reserve.address);

const deployment = {
  url: network.url, gold: gold.address, goldOfB: goldOfB.address, weth: weth.address, uniswap,
  goldReserve: reserve.address,
};
writeFileSync('web/deployment.json', JSON.stringify(deployment, null, 2));
console.log('Uniswap is on rollup 88888. Your wallet got 100 GOLD on rollup 77777.');

/** The devnet's relayer takes its fee in this account's first contract, so A's GOLD is deployed only once. */
async function issueGold() {
  const issuer = connect('gold issuer', A);
  const token = { address: getCreateAddress({ from: issuer.account.address, nonce: 0n }), abi: erc20Abi };
  if (!await a.getCode(token)) await deploy(issuer, 'Token', 'GOLD');
  await write(issuer, token, 'transfer', me, await read(a, token, 'balanceOf', issuer.account.address));
  return token;
}
