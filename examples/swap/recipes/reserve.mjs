// Funds a reserve on rollup B for A's GOLD, sends a route through it, and empties it.
import { devnetGold, reserveAbi, reserveBytecode } from '@superblock/sdk';
import { erc20Abi, formatEther, maxUint256, parseEther } from 'viem';
import { A, B, a, b, bridge, deploy, me, read, write, writeXt } from '../devnet.mjs';

const gold = { address: devnetGold, abi: erc20Abi };

await writeXt(a, bridge, 'introduce', B, gold.address);
const wrapper = await read(b, bridge, 'wrapperOf', A, gold.address);
const reserve = await deploy(b, { abi: reserveAbi, bytecode: reserveBytecode }, wrapper, gold.address, 500n, me);
await write(b, gold, 'transfer', reserve.address, parseEther('75'));
await writeXt(a, bridge, 'send', B, gold.address, parseEther('75'), reserve.address);

const route = await a.buildRoute({
  chainId: B, spend: { token: gold.address, amount: parseEther('10') }, deliver: { token: gold.address, receiver: me },
  reserves: [reserve.address],
});
await a.sendXtSync({ calls: [route.call()] });

async function watch() {
  const [ofWrapper, ofLocal] = await read(b, reserve, 'stock');
  console.log(`It holds ${formatEther(ofWrapper)} of the wrapper and ${formatEther(ofLocal)} of the local token.`);
  return ofWrapper;
}

const wrapped = await watch();
const local = await read(b, reserve, 'local');
await write(b, reserve, 'withdraw', [wrapper, local], maxUint256, me);
await writeXt(b, bridge, 'send', A, wrapper, wrapped, me);
await watch();
