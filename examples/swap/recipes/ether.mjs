// Sends native ETH to a new account on the other rollup.
import { formatEther, parseEther, zeroAddress } from 'viem';
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts';
import { B, a, b } from '../devnet.mjs';

const receiver = privateKeyToAddress(generatePrivateKey());

const route = await a.buildRoute({
  chainId: B, spend: { token: zeroAddress }, deliver: { token: zeroAddress, amount: parseEther('1'), receiver },
});
await a.sendXtSync({ calls: [route.call()] });
console.log(`The receiver has ${formatEther(await b.getBalance({ address: receiver }))} ether on rollup ${B}.`);
