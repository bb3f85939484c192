// Deploys the app on a devnet, and gives GOLD to the address on the command line.
import { readFileSync, writeFileSync } from 'node:fs';
import { defineRollup, devnet, getAddresses, routerAbi } from '@superblock/sdk';
import { createWalletClient, http, isAddress, keccak256, parseEther, publicActions, toHex } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const network = { ...devnet, url: process.env.SUPERBLOCK_URL ?? devnet.url };
// This test account has ether on every devnet.
const account = privateKeyToAccount(keccak256(toHex('superblock devnet user 2')));
const router = { address: getAddresses(network).router, abi: routerAbi };

const wallet = process.argv[2] ?? '';
if (!isAddress(wallet)) stop('Name the address of your wallet: npm run deploy -- 0x...');
await fetch(network.url).catch(() => stop(`No network answers at ${network.url}. Start one, or set SUPERBLOCK_URL.`));

const a = connect(77777);
const b = connect(88888);
const [gold, silver] = await Promise.all([deploy(a, 'Token', ['GOLD']), deploy(b, 'Token', ['SILVER'])]);
const pool = await deploy(b, 'Pool', [silver.address]);

// On A, the swap calls the pool's proxy.
await send(a, router, 'createProxy', [b.chain.id, pool.address]);
const swap = await deploy(a, 'Swap', [gold.address, await proxyOn(a, b, pool)]);
// On B, the pool obeys only the swap's proxy.
await send(b, pool, 'transferOwnership', [await proxyOn(b, a, swap)]);

await Promise.all([
  send(a, gold, 'transfer', [wallet, parseEther('100')]),
  send(b, silver, 'transfer', [pool.address, parseEther('20000')]),
]);
const deployment = { url: network.url, gold: gold.address, silver: silver.address, swap: swap.address };
writeFileSync('web/deployment.json', JSON.stringify(deployment, null, 2));
console.log('The swap is on rollup 77777, and its pool is on rollup 88888. Your wallet has 100 GOLD.');

function connect(id) {
  return createWalletClient({ account, chain: defineRollup(network, id), transport: http() }).extend(publicActions);
}

/** Returns the address that stands on one rollup for a contract of the other. */
function proxyOn(here, there, { address }) {
  return here.readContract({ ...router, functionName: 'proxyOf', args: [there.chain.id, address] });
}

async function deploy(rollup, name, args) {
  const { abi, bytecode } = JSON.parse(readFileSync(`out/${name}.sol/${name}.json`, 'utf8'));
  const receipt = await mined(rollup, await rollup.deployContract({ abi, bytecode: bytecode.object, args }));
  return { abi, address: receipt.contractAddress };
}

async function send(rollup, contract, functionName, args) {
  await mined(rollup, await rollup.writeContract({ ...contract, functionName, args }));
}

async function mined(rollup, hash) {
  const receipt = await rollup.waitForTransactionReceipt({ hash });
  if (receipt.status !== 'success') stop(`The transaction ${hash} failed on rollup ${rollup.chain.id}.`);
  return receipt;
}

function stop(message) {
  console.error(message);
  process.exit(1);
}
