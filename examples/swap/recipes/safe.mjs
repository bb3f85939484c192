// Lets an unmodified Safe on rollup A own a contract on rollup B.
import { encodeFunctionData, zeroAddress as none } from 'viem';
import { A, B, a, b, deploy, me, read, readJson, router, write, writeXt } from '../devnet.mjs';

const artifact = (path) => readJson(`node_modules/@safe-global/safe-smart-account/build/artifacts/contracts/${path}`);
const [singleton, feed] = await Promise.all([deploy(a, artifact('Safe.sol/Safe.json')), deploy(b, 'PriceFeed')]);
const { address } = await deploy(a, artifact('proxies/SafeProxy.sol/SafeProxy.json'), singleton.address);
const safe = { address, abi: singleton.abi };
await write(a, safe, 'setup', [me], 1n, none, '0x', none, none, 0n, none);

await write(b, feed, 'transferOwnership', await read(b, router, 'proxyOf', A, safe.address));

const call = encodeFunctionData({ abi: feed.abi, functionName: 'set', args: [9n] });
const post = encodeFunctionData({ abi: router.abi, functionName: 'post', args: [B, feed.address, call] });
const [safeTxGas, gasPrice] = [0n, 0n];
const transaction = [router.address, 0n, post, 0, safeTxGas, 0n, gasPrice, none, none];
const hash = await read(a, safe, 'getTransactionHash', ...transaction, await read(a, safe, 'nonce'));
await writeXt(a, safe, 'execTransaction', ...transaction, await a.account.sign({ hash }));

console.log(`The Safe has set the price on rollup ${B} to ${await read(b, feed, 'price')}.`);
