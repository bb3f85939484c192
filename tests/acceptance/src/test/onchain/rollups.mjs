// Reaches both rollups through their ordinary JSON-RPC, with nothing but viem.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { createNonceManager, createWalletClient, erc20Abi, http, publicActions } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import { jsonRpc } from 'viem/nonce';

export const LIMIT_MS = 100_000;
export const [A, B] = [77777, 88888];
export const url = process.env.SUPERBLOCK_URL;

export function connect(id, account) {
  const chain = {
    id,
    name: `Rollup ${id}`,
    nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 },
    rpcUrls: { default: { http: [`${url}/rpc/${id}`] } },
  };
  return createWalletClient({ account, chain, transport: http(), pollingInterval: 250 }).extend(publicActions);
}

const funder = privateKeyToAccount(process.env.KEY, { nonceManager: createNonceManager({ source: jsonRpc() }) });

/** The clients of an account that has ether and GOLD on both rollups. */
export const [a, b] = [connect(A, funder), connect(B, funder)];

export async function mined(client, sent) {
  const receipt = await client.waitForTransactionReceipt({ hash: await sent, timeout: LIMIT_MS });
  assert.equal(receipt.status, 'success');
  return receipt;
}

export async function deploy(client, { abi, bytecode }, ...args) {
  const { contractAddress } = await mined(client, client.deployContract({ abi, bytecode, args }));
  return { address: contractAddress, abi };
}

export function read(client, contract, functionName, ...args) {
  return client.readContract({ ...contract, functionName, args });
}

export function write(client, contract, functionName, ...args) {
  return mined(client, client.writeContract({ ...contract, functionName, args }));
}

export function balanceOf(client, token, owner) {
  return read(client, { address: token, abi: erc20Abi }, 'balanceOf', owner);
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
