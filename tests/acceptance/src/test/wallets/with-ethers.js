// Does with ethers what its users do. WalletsIT describes the arguments.
import assert from 'node:assert/strict';
import { ContractFactory, JsonRpcProvider, Wallet, WebSocketProvider, keccak256, toQuantity } from 'ethers';

const [key, bytecode, ...urls] = process.argv.slice(2);
// By default ethers would respond from its cache, with a nonce that is used by then.
const options = { pollingInterval: 200, cacheTimeout: -1 };
const [a, b] = urls.map((url) => new Wallet(key, new JsonRpcProvider(url, undefined, options)));
const socket = new WebSocketProvider(urls[0].replace('http', 'ws'));
const next = (provider, event) => new Promise((resolve) => provider.once(event, resolve));
const payment = { to: a.address, value: 1n };

assert.equal((await socket.getNetwork()).chainId, 77777n);
assert.equal(await a.estimateGas(payment), 21000n);
await assert.rejects(a.estimateGas({ ...payment, value: 10n ** 30n }), { code: 'INSUFFICIENT_FUNDS' });

const contract = await new ContractFactory([], bytecode, a).deploy();
const to = await (await contract.waitForDeployment()).getAddress();
await assert.rejects(a.call({ to, value: 1n, data: '0xdeadbeef' }), { data: '0xdeadbeef' });

const log = next(socket, { address: to });
const pending = next(socket, 'pending');
await next(socket, 'block');
await next(a.provider, 'block');
const receipt = await (await a.sendTransaction({ to, data: '0xcafe' })).wait();
assert.equal(await pending, receipt.hash);
assert.equal((await log).transactionHash, receipt.hash);
assert.equal((await a.provider.getLogs({ address: to, fromBlock: receipt.blockNumber }))[0].data, '0xcafe');

// The gap before their nonce keeps these waiting: one is sped up, and then cancelled.
const nonce = await a.getNonce('pending');
const paying = (fee) => ({ ...payment, gasLimit: 21000, nonce: nonce + 1, maxFeePerGas: fee, maxPriorityFeePerGas: fee });
await a.sendTransaction(paying(5e9));
const fast = await a.sendTransaction(paying(1e10));
await a.sendTransaction({ ...paying(2e10), value: 0 });
await a.sendTransaction({ ...payment, nonce });
await assert.rejects(fast.wait(), { code: 'TRANSACTION_REPLACED', reason: 'cancelled' });

const legs = [77777, 88888].map((chainId) => ({ chainId, calls: [{ from: a.address, to: a.address, value: '1' }] }));
const response = await fetch(new URL('/api/v1/xts/prepare?format=ethers', urls[0]), {
  method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ legs }),
});
const prepared = await response.json();
assert.ok(prepared.wouldCommit, JSON.stringify(prepared));
const transactions = [];
for (const { chainId, transactions: [unsigned] } of prepared.legs) {
  transactions.push({ chainId: toQuantity(chainId), rawTransactions: [await a.signTransaction(unsigned)] });
}
await a.provider.send('eth_sendXTransaction', [{ transactions }]);
for (const [i, { provider }] of [a, b].entries()) {
  assert.equal((await provider.waitForTransaction(keccak256(transactions[i].rawTransactions[0]))).status, 1);
}
process.exit(0);
