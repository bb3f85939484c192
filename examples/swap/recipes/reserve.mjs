// Shows the stock of the first app's reserve, and then empties it.
import { reserveAbi } from '@superblock/sdk';
import { formatEther, maxUint256 } from 'viem';
import { A, b, bridge, me, read, readJson, write, writeXt } from '../devnet.mjs';

const reserve = { address: readJson('web/deployment.json').goldReserve, abi: reserveAbi };

async function watch() {
  const [ofWrapper, ofLocal] = await read(b, reserve, 'stock');
  console.log(`It holds ${formatEther(ofWrapper)} of the wrapper and ${formatEther(ofLocal)} of the local token.`);
  return ofWrapper;
}

const wrapped = await watch();
const [wrapper, local] = [await read(b, reserve, 'wrapper'), await read(b, reserve, 'local')];
await write(b, reserve, 'withdraw', [wrapper, local], maxUint256, me);
await writeXt(b, bridge, 'send', A, wrapper, wrapped, me);
await watch();
