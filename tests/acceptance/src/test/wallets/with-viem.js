// Does with viem what its users do. WalletsIT describes the arguments.
import assert from 'node:assert/strict';
import { createWalletClient, http, keccak256, publicActions, webSocket } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const [key, bytecode, ...urls] = process.argv.slice(2);
const account = privateKeyToAccount(key);
const connect = (transport) =>
  createWalletClient({ account, transport, pollingInterval: 200 }).extend(publicActions);
const [a, b] = urls.map((url) => connect(http(url)));
const socket = connect(webSocket(urls[0].replace('http', 'ws')));
const mined = async (client, hash) => {
  const receipt = await client.waitForTransactionReceipt({ hash });
  assert.equal(receipt.status, 'success');
  return receipt;
};
const payment = { to: account.address, value: 1n };

assert.equal(await socket.getChainId(), 77777);
assert.equal(await a.estimateGas(payment), 21000n);
await assert.rejects(a.estimateGas({ ...payment, value: 10n ** 30n }), /insufficient funds/i);
await a.getBlobBaseFee();

const batching = connect(http(urls[0], { batch: true, retryCount: 0 }));
const chainIds = await Promise.all(Array.from({ length: 1000 }, () => batching.request({ method: 'eth_chainId' })));
assert.deepEqual([...new Set(chainIds.map(Number))], [77777]);

// This code returns 2,700,000 bytes, which are more than 5 MiB in hex. The socket stays open.
const large = { address: '0x00000000000000000000000000000000000000bb', code: '0x622932e05ff3' };
assert.equal((await socket.call({ to: large.address, stateOverride: [large] })).data.length, 5_400_002);

const { contractAddress: to } = await mined(a, await a.deployContract({ abi: [], bytecode }));
const proof = await a.getProof({ address: to, storageKeys: ['0x0'] });
assert.equal(proof.storageProof[0].value, 0n);

const filter = await a.createEventFilter({ address: to });
const logs = new Promise((onLogs) => socket.watchEvent({ address: to, onLogs }));
const pending = new Promise((onTransactions) => socket.watchPendingTransactions({ onTransactions }));
await new Promise((onBlock) => socket.watchBlocks({ onBlock }));
const hash = await a.sendTransaction({ to, data: '0xcafe' });
const { blockNumber } = await mined(a, hash);
assert.deepEqual(await pending, [hash]);
assert.equal((await logs)[0].transactionHash, hash);
assert.equal((await a.getLogs({ address: to, fromBlock: blockNumber }))[0].data, '0xcafe');
assert.equal((await a.getFilterChanges({ filter })).length, 1);

// The gap before its nonce keeps the slow transaction waiting until it is replaced.
const nonce = await a.getTransactionCount({ address: account.address, blockTag: 'pending' });
const paying = (fee) => ({ ...payment, gas: 21000n, nonce: nonce + 1, maxFeePerGas: fee, maxPriorityFeePerGas: fee });
const slow = await a.sendTransaction(paying(5n * 10n ** 9n));
const fast = await a.sendTransaction(paying(10n ** 10n));
await a.sendTransaction({ ...payment, nonce });
await mined(a, fast);
await assert.rejects(a.getTransactionReceipt({ hash: slow }), /could not be found/);

// The second xT is prepared while the first is under way.
const legs = [];
for (let i = 0; i < 2; i++) {
  // The first sends no value, which viem would encode wrongly as "0x0".
  const calls = [{ from: account.address, to: account.address, value: String(i) }];
  const response = await fetch(new URL('/api/v1/xts/prepare', urls[0]), {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ legs: [77777, 88888].map((chainId) => ({ chainId, calls })) }),
  });
  const prepared = await response.json();
  assert.ok(prepared.wouldCommit, JSON.stringify(prepared));
  const transactions = [];
  for (const [j, { chainId, transactions: [unsigned] }] of prepared.legs.entries()) {
    const raw = await account.signTransaction(unsigned);
    transactions.push({ chainId, rawTransactions: [raw] });
    legs.push([[a, b][j], keccak256(raw)]);
  }
  await a.request({ method: 'eth_sendXTransaction', params: [{ transactions }] });
}
assert.equal(new Set(legs.map(([, leg]) => leg)).size, 4);
for (const [client, leg] of legs) await mined(client, leg);
process.exit(0);
