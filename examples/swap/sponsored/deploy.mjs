// Finds the page's reserves, makes the proxy through which it reads B, and gives ether on A to the address on the
// command line. Run `npm run deploy` first.
import { writeFileSync } from 'node:fs';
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
const { steps: [{ to: etherReserve }, { to: goldReserve }] } = await a.buildRoute({
  chainId: B, spend: { token: zeroAddress, amount: parseEther('0.1') },
  deliver: { token: zeroAddress }, proceedsToken: first.gold, returnToken: first.gold,
});
writeFileSync('sponsored/deployment.json', JSON.stringify({
  ...first,
  bridge: bridge.address,
  etherReserve,
  goldReserve,
  etherReserveProxy: await proxyOf(etherReserve),
  etherWrapper: await read(a, bridge, 'wrapperOf', A, zeroAddress),
}, null, 2));
console.log('Your wallet received 1 ether on rollup 77777.');
