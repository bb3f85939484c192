// The users of UpgradeIT. They run on the released SDK before the upgrade, and on the current SDK after it.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { bridgeAbi, defineRollup, devnet, devnetGold, getAddresses, superblockActions } from '@superblock/sdk';
import { createTestClient, createWalletClient, erc20Abi, http, keccak256, parseEther, publicActions, toHex } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const LIMIT_MS = 180_000;

export const [A, B] = [77777, 88888];
/** The SDK's storage. Its keys name the network's URL, which this test changes with the upgrade. */
export const storedItems = new Map();
const itemOf = (key) => key.replace(process.env.SUPERBLOCK_URL, '');
const storage = {
  getItem: (key) => storedItems.get(itemOf(key)) ?? null,
  setItem: (key, value) => storedItems.set(itemOf(key), value),
};
export const network = { ...devnet, url: process.env.SUPERBLOCK_URL, storage };
/** The version of the contracts that the released network has. */
export const version = Number(process.env.VERSION);
/** The released bridge. The users' clients pin no version. */
export const bridge = { address: getAddresses({ ...network, version }).bridge, abi: bridgeAbi };
export const gold = { address: devnetGold, abi: erc20Abi };
export const amount = (whole) => parseEther(`${whole}`);

const accountOf = (name) => privateKeyToAccount(keccak256(toHex(`superblock devnet ${name}`)));

function user(index) {
  const account = accountOf(`user ${index}`);
  const connect = (chainId, path) =>
    createWalletClient({
      account,
      chain: defineRollup(network, chainId),
      transport: http(`${network.url}/${path}/${chainId}`),
      pollingInterval: 250,
    })
      .extend(publicActions)
      .extend(superblockActions(network));
  return { address: account.address, a: connect(A, 'rpc'), b: connect(B, 'rpc'), wallet: connect(A, 'wallet') };
}

/** Holds wrappers and a position in a remote account, and earns reputation. */
export const holder = user(1);
/** Funds a reserve on B. */
export const funder = user(2);
/** Sends self-signed xTs. */
export const signer = user(3);
/** Sends orders. */
export const orderer = user(4);
/** Sends sponsored transactions. */
export const sponsored = user(5);
/** Sends orders while the rollups gain new contracts. */
export const trader = user(6);
/** Has used no contract of the release. */
export const newcomer = user(7);
/** Opens on-chain orders, which need version 2. */
export const opener = user(8);

/** Returns the call that bridges whole tokens of GOLD from A to a user's own address on B. */
export function move(user, whole) {
  return { ...bridge, functionName: 'send', args: [BigInt(B), gold.address, amount(whole), user.address] };
}

export function order(user, whole) {
  return { ...move(user, whole), spend: { token: gold.address, amount: amount(whole) }, maxFee: amount(1) };
}

export function asCall({ address, ...call }) {
  return { to: address, ...call };
}

export async function includeXt(client, call) {
  const xtId = await client.sendXt({ calls: [call] });
  await client.waitForXt({ xtId, until: 'INCLUDED' });
  return xtId;
}

export async function includeOrder(client, parameters) {
  return client.waitForOrder({ ...(await client.sendOrder(parameters)), until: 'INCLUDED' });
}

/** Opens an on-chain order for whole tokens of GOLD, and returns what `waitForOpenOrder` needs. */
export async function open(user, whole, more) {
  const { calls, orderId } = await user.a.buildOpenOrder({ ...order(user, whole), ...more });
  for (const call of calls) await mined(user.a, user.a.sendTransaction(call));
  return { orderId };
}

export async function mined(client, sent) {
  const receipt = await client.waitForTransactionReceipt({ hash: await sent, timeout: LIMIT_MS });
  assert.equal(receipt.status, 'success');
  return receipt;
}

export function balanceOf(client, token, owner) {
  return client.readContract({ address: token, abi: erc20Abi, functionName: 'balanceOf', args: [owner] });
}

/** Sets the L1 balance of the key that publishes superblocks. */
export function fundPublisher(whole) {
  const l1 = createTestClient({ mode: 'anvil', transport: http(process.env.SUPERBLOCK_L1) });
  return l1.setBalance({ address: accountOf('l1 publisher').address, value: amount(whole) });
}

export async function get(path) {
  const response = await fetch(`${network.url}/api/v1/${path}`);
  assert.equal(response.status, 200, `${path}: ${await response.clone().text()}`);
  return response.json();
}

/** Repeats a check until it passes, and returns its result. */
export async function eventually(check) {
  const end = performance.now() + LIMIT_MS;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (performance.now() > end) throw error;
      await sleep(250);
    }
  }
}

export function step(text) {
  console.log(`${Math.round(performance.now() / 1000)} s: ${text}`);
}
