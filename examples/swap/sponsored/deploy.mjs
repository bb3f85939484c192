// Makes the proxy through which the page reads B, and gives ether on A to the address on the command line.
// Run `npm run deploy` first.
import { writeFileSync } from 'node:fs';
import { devnetEtherReserve } from '@superblock/sdk';
import { isAddress, parseEther, zeroAddress } from 'viem';
import { A, B, a, bridge, read, readJson, router, stop, write } from '../devnet.mjs';

const wallet = process.argv[2] ?? '';
if (!isAddress(wallet)) stop('Pass your wallet address: node sponsored/deploy.mjs 0x...');

async function proxyOf(address) {
  await write(a, router, 'createProxy', B, address);
  return read(a, router, 'proxyOf', B, address);
}

await a.sendTransaction({ to: wallet, value: parseEther('1') });
const first = readJson('web/deployment.json');
writeFileSync('sponsored/deployment.json', JSON.stringify({
  ...first,
  bridge: bridge.address,
  etherReserve: devnetEtherReserve,
  etherReserveProxy: await proxyOf(devnetEtherReserve),
  etherWrapper: await read(a, bridge, 'wrapperOf', A, zeroAddress),
}, null, 2));
console.log('Your wallet received 1 ether on rollup 77777.');
