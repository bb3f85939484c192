// Gives a view function on rollup A a price from rollup B.
import { encodeFunctionData } from 'viem';
import { B, a, b, deploy, read, router, write } from '../devnet.mjs';

const feed = await deploy(b, 'PriceFeed');
await write(b, feed, 'set', 7n);
const appraiser = await deploy(a, 'Appraiser', router.address, B, feed.address);
const { address: to, abi } = appraiser;

const both = [
  encodeFunctionData({ abi, functionName: 'fetch' }),
  encodeFunctionData({ abi, functionName: 'valueOf', args: [6n] }),
];
const { results: [[, value]] } = await a.quoteXt({ calls: [{ to, abi, functionName: 'multicall', args: [both] }] });
console.log(`Six are worth ${BigInt(value)}.`);

await read(a, appraiser, 'valueOf', 6n).catch((error) => console.log(`Alone it says ${error.cause.data.errorName}.`));
