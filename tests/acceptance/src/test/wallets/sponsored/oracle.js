// Reads an AaveOracle whose feeds are on the other rollup. WalletScript describes the environment.
import assert from 'node:assert/strict';
import { concat, createPublicClient, createWalletClient, decodeFunctionResult, http, pad, parseAbi } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const { KEY, WALLET_RPC, RPC, ORACLE, RECORDER, SILVER, CLOSED } = process.env;
const wallet = createWalletClient({ account: privateKeyToAccount(KEY), transport: http(WALLET_RPC) });
const [client, ordinary] = [WALLET_RPC, RPC].map((url) => createPublicClient({ transport: http(url), pollingInterval: 200 }));
const abi = parseAbi([
  'function getAssetPrice(address) view returns (uint256)', 'function getAssetsPrices(address[]) view returns (uint256[])',
]);
const assets = ['0x01', '0x02'].map((number) => pad(number, { size: 20 }));
const contracts = assets.map((asset) => ({ address: ORACLE, abi, functionName: 'getAssetPrice', args: [asset] }));

console.log('One view in eth_call.');
assert.equal(await client.readContract(contracts[0]), 2000n);

console.log('Two views in a transaction.');
const both = { abi, functionName: 'getAssetsPrices', args: [assets] };
const hash = await wallet.writeContract({ ...both, address: RECORDER });
const { status, logs } = await client.waitForTransactionReceipt({ hash, timeout: 90_000 });
assert.equal(status, 'success', `${hash} has failed`);
assert.deepEqual(decodeFunctionResult({ ...both, data: logs[0].data }), [2000n, 30n]);

console.log('Two views through Multicall3, which returns failures as results.');
const multicallAddress = '0xcA11bde05977b3631167028862bE2a173976CA11';
assert.deepEqual(await client.multicall({ contracts, multicallAddress, allowFailure: false }), [2000n, 30n]);

console.log('A payment to a contract that then asks for the symbol of a far token, and passes a revert on.');
const bytecode = concat(['0x60308060095f395ff36395d89b415f525f5f6004601c73', SILVER, '0x5afa3d5f5f3e602e573d5ffd5b00']);
const { contractAddress } = await client.waitForTransactionReceipt({ hash: await wallet.deployContract({ abi, bytecode }) });
const payment = await wallet.sendTransaction({ to: contractAddress, value: 1n });
assert.equal((await client.waitForTransactionReceipt({ hash: payment, timeout: 90_000 })).status, 'success');

console.log('The ordinary JSON-RPC.');
await assert.rejects(ordinary.readContract(contracts[0]), (error) => error.cause?.reason === CLOSED);
