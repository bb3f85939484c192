// Crosses with ethers. WalletScript describes the environment.
import assert from 'node:assert/strict';
import { Contract, JsonRpcProvider, NonceManager, Wallet, parseEther } from 'ethers';

const { KEY, ME, WALLET_RPC, RPC, BRIDGE, GOLD, SILVER, FAR_REVERT, CLOSED } = process.env;
const [provider, ordinary] = [WALLET_RPC, RPC].map((url) => new JsonRpcProvider(url, undefined, { pollingInterval: 200 }));
const wallet = new NonceManager(new Wallet(KEY, provider));
const [gold, silver] = [GOLD, SILVER].map((address) => new Contract(address, [
  'function approve(address, uint256)', 'function transfer(address, uint256)', 'function symbol() view returns (string)',
], wallet));
const bridge = new Contract(BRIDGE, ['function send(uint256, address, uint256, address)'], wallet);

async function move(options) {
  const sent = await bridge.send(88888, GOLD, parseEther('1'), ME, options);
  const receipt = await sent.wait(1, 90_000);
  assert.deepEqual([receipt.hash, receipt.status, receipt.type], [sent.hash, 1, options.type ?? 2]);
}

console.log('An approval and a move, sent together. No node could estimate the move yet.');
await gold.approve(BRIDGE, parseEther('2'));
await move({ gasLimit: 1_000_000 });

console.log('A legacy move.');
await move({ type: 0 });

console.log('Reads and reverts.');
assert.equal(await silver.connect(provider).symbol(), 'SILVER');
await assert.rejects(silver.transfer.staticCall(ME, 1), { reason: FAR_REVERT });
await assert.rejects(silver.transfer.estimateGas(ME, 1), { reason: FAR_REVERT });
await assert.rejects(silver.connect(ordinary).symbol(), { reason: CLOSED });
for (const each of [provider, ordinary]) each.destroy();
