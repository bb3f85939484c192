// Crosses with viem. WalletScript describes the environment.
import assert from 'node:assert/strict';
import { createPublicClient, createWalletClient, erc20Abi, http, parseAbi, parseEther } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const { KEY, ME, WALLET_RPC, RPC, BRIDGE, GOLD, SILVER, FAR_REVERT, CLOSED } = process.env;
const wallet = createWalletClient({ account: privateKeyToAccount(KEY), transport: http(WALLET_RPC) });
const [client, ordinary] = [WALLET_RPC, RPC].map((url) => createPublicClient({ transport: http(url), pollingInterval: 200 }));
const abi = parseAbi(['function send(uint256, address, uint256, address) returns (uint256)']);
const move = { address: BRIDGE, abi, functionName: 'send', args: [88888n, GOLD, parseEther('1'), ME] };

async function mined(hash, type) {
  const receipt = await client.waitForTransactionReceipt({ hash, timeout: 90_000 });
  assert.deepEqual([receipt.transactionHash, receipt.status, receipt.type], [hash, 'success', type]);
}

console.log('An approval and a move, sent together. No node could estimate the move yet.');
await wallet.writeContract({ address: GOLD, abi: erc20Abi, functionName: 'approve', args: [BRIDGE, parseEther('2')] });
await mined(await wallet.writeContract({ ...move, gas: 1_000_000n }), 'eip1559');

console.log('A legacy move, and a payment, that wait for their receipts (EIP-7966).');
assert.equal((await client.simulateContract({ ...move, account: ME })).result, parseEther('1'));
await mined((await wallet.writeContractSync({ ...move, type: 'legacy' })).transactionHash, 'legacy');
const payer = createWalletClient({ account: wallet.account, transport: http(RPC) });
assert.equal((await payer.sendTransactionSync({ to: ME, value: 1n, timeout: 15_000 })).status, 'success');

console.log('Reads and reverts.');
const symbol = { address: SILVER, abi: erc20Abi, functionName: 'symbol' };
const tooMuch = { address: SILVER, abi: erc20Abi, functionName: 'transfer', args: [ME, 1n], account: ME };
const revertsWith = (reason) => (error) => error.cause?.data?.args?.[0] === reason;
assert.equal(await client.readContract(symbol), 'SILVER');
await assert.rejects(client.simulateContract(tooMuch), revertsWith(FAR_REVERT));
await assert.rejects(client.estimateContractGas(tooMuch), revertsWith(FAR_REVERT));
await assert.rejects(ordinary.readContract(symbol), revertsWith(CLOSED));
