// Connects the scripts to the devnet's two rollups, as a test account that has ether on both.
import { readFileSync } from 'node:fs';
import { bridgeAbi, defineRollup, devnet, getAddresses, routerAbi, superblockActions } from '@superblock/sdk';
import { createWalletClient, http, keccak256, publicActions, toHex } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

export const network = { ...devnet, url: process.env.SUPERBLOCK_URL ?? devnet.url };
await fetch(network.url).catch(() => stop(`No network responds at ${network.url}. Start one, or set SUPERBLOCK_URL.`));

export const [A, B] = [77777, 88888];
export const [a, b] = [A, B].map((id) => connect('user 2', id));
export const me = a.account.address;
export const router = { address: getAddresses(network).router, abi: routerAbi };
export const bridge = { address: getAddresses(network).bridge, abi: bridgeAbi };

/** Returns a client for one of the devnet's test accounts, whose key follows from its name. */
export function connect(name, chainId) {
  const account = privateKeyToAccount(keccak256(toHex(`superblock devnet ${name}`)));
  return createWalletClient({ account, chain: defineRollup(network, chainId), transport: http() })
    .extend(publicActions).extend(superblockActions(network));
}

export function readJson(file) {
  return JSON.parse(readFileSync(file, 'utf8'));
}

/** Takes the name of one of your contracts, or an artifact from a package. */
export async function deploy(rollup, contract, ...args) {
  const { abi, bytecode } = contract.abi ? contract : readJson(`out/${contract}.sol/${contract}.json`);
  const hash = await rollup.deployContract({ abi, bytecode: bytecode.object ?? bytecode, args });
  return { abi, address: (await mined(rollup, hash)).contractAddress };
}

export function read(rollup, contract, functionName, ...args) {
  return rollup.readContract({ ...contract, functionName, args });
}

/** Sends an ordinary transaction, and waits for its block. */
export async function write(rollup, contract, functionName, ...args) {
  await mined(rollup, await rollup.writeContract({ ...contract, functionName, args }));
}

/** Sends a call that reaches another rollup as an xT, and waits for its blocks. */
export async function writeXt(rollup, { address, abi }, functionName, ...args) {
  return rollup.sendXtSync({ calls: [{ to: address, abi, functionName, args }] });
}

export function stop(message) {
  console.error(message);
  process.exit(1);
}

async function mined(rollup, hash) {
  const receipt = await rollup.waitForTransactionReceipt({ hash });
  if (receipt.status !== 'success') stop(`The transaction ${hash} failed on rollup ${rollup.chain.id}.`);
  return receipt;
}
