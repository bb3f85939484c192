// Crosses with MetaMask's own network, gas fee and transaction controllers, at their default settings. Only the keyring,
// the prompts and MetaMask's remote services are stand-ins. WalletScript describes the environment.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { GasFeeController } from '@metamask/gas-fee-controller';
import { MOCK_ANY_NAMESPACE, Messenger } from '@metamask/messenger';
import { NetworkController } from '@metamask/network-controller';
import { TransactionController } from '@metamask/transaction-controller';
import {
  createPublicClient, custom, encodeFunctionData, erc20Abi, hexToBytes, http, pad, parseAbi, parseEther, toHex,
} from 'viem';

const { KEY, ME, WALLET_RPC, RPC, BRIDGE, GOLD, ORACLE } = process.env;
const rollup = createPublicClient({ transport: http(RPC), pollingInterval: 200, cacheTime: 0 });
const chainId = toHex(await rollup.getChainId());
const networkClientId = 'rollup';

const root = new Messenger({ namespace: MOCK_ANY_NAMESPACE });
const account = { id: 'me', address: ME.toLowerCase(), type: 'eip155:eoa', metadata: { keyring: { type: 'HD Key Tree' } } };
Object.entries({
  'AccountsController:getSelectedAccount': () => account,
  'AccountsController:getState': () => ({ internalAccounts: { accounts: { me: account }, selectedAccount: 'me' } }),
  'AnalyticsController:getState': () => ({}),
  'ApprovalController:addRequest': async () => ({}),
  'ConfigRegistryController:getState': () => ({ configs: { networks: {} } }),
  'ConnectivityController:getState': () => ({ connectivityStatus: 'online' }),
  'KeyringController:getState': () => ({ keyrings: [{ type: 'HD Key Tree', accounts: [account.address] }] }),
  'KeyringController:signTransaction': async (transaction) => transaction.sign(hexToBytes(KEY)).toJSON(),
  'RemoteFeatureFlagController:getState': () => ({ remoteFeatureFlags: {} }),
}).forEach(([action, handler]) => root.registerActionHandler(action, handler));

// The controllers share one messenger. The extension gives each a restricted one.
const network = new NetworkController({
  messenger: root,
  infuraProjectId: 'unused',
  getRpcServiceOptions: () => ({ fetch, btoa, isOffline: () => false }),
  state: {
    selectedNetworkClientId: networkClientId,
    networkConfigurationsByChainId: {
      [chainId]: {
        chainId,
        name: 'Rollup A',
        nativeCurrency: 'ETH',
        blockExplorerUrls: [],
        defaultRpcEndpointIndex: 0,
        rpcEndpoints: [{ type: 'custom', networkClientId, url: WALLET_RPC }],
      },
    },
  },
});
await network.init();
const { provider } = network.getNetworkClientById(networkClientId);

// MetaMask's gas API knows no new rollup, so the controller falls back to eth_feeHistory or eth_gasPrice.
const noGasApi = new URL('/no-gas-api/<chain_id>', WALLET_RPC).href;
new GasFeeController({
  messenger: root,
  getProvider: () => provider,
  getCurrentNetworkEIP1559Compatibility: () => network.getEIP1559Compatibility(networkClientId),
  getCurrentNetworkLegacyGasAPICompatibility: () => false,
  EIP1559APIEndpoint: noGasApi,
  legacyAPIEndpoint: noGasApi,
});
const wallet = new TransactionController({ messenger: root, isSimulationEnabled: () => false, hooks: {} });

async function until(what, condition) {
  for (const end = Date.now() + 90_000; !await condition(); await sleep(200)) {
    assert.ok(Date.now() < end, `${what}: ${JSON.stringify(wallet.state.transactions.map(({ status, error }) => [status, error]))}`);
  }
}

async function send(parameters) {
  const { result, transactionMeta } = await wallet.addTransaction({ from: ME, ...parameters }, { networkClientId, origin: 'https://app.example' });
  await result;
  return transactionMeta.id;
}

const find = (condition) => wallet.state.transactions.find(condition);
const statusOf = (id) => find((it) => it.id === id).status;
const confirmed = (id) => until('MetaMask confirms the transaction', () => statusOf(id) === 'confirmed');

console.log('A page reads a view on the other rollup, through a block that MetaMask has cached.');
const page = createPublicClient({ transport: custom(provider, { retryCount: 0 }), cacheTime: 0 });
const oracle = { address: ORACLE, abi: parseAbi(['function getAssetPrice(address) view returns (uint256)']) };
const priceOf = (asset) => page.readContract({ ...oracle, functionName: 'getAssetPrice', args: [pad(asset, { size: 20 })] });
assert.equal(await priceOf('0x01'), 2000n);
await until('the cached block is old', async () => await rollup.getBlockNumber() >= await page.getBlockNumber() + 2n);
assert.equal(await priceOf('0x02'), 30n);

console.log('An approval and a crossing.');
const abi = parseAbi(['function send(uint256, address, uint256, address)']);
const move = { to: BRIDGE, data: encodeFunctionData({ abi, args: [88888n, GOLD, parseEther('1'), ME] }) };
const approval = encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args: [BRIDGE, parseEther('3')] });
await confirmed(await send({ to: GOLD, data: approval }));
await confirmed(await send(move));

console.log('A speed-up and a cancel. The two crossings wait behind a missing nonce, so neither can come too late.');
const next = await rollup.getTransactionCount({ address: ME });
const [slow, regretted] = [await send({ ...move, nonce: toHex(next + 1) }), await send({ ...move, nonce: toHex(next + 2) })];
await wallet.speedUpTransaction(slow);
await wallet.stopTransaction(regretted);
await confirmed(await send({ to: ME, value: '0x1', nonce: toHex(next) }));
for (const type of ['retry', 'cancel']) await confirmed(find((it) => it.type === type).id);
assert.deepEqual([slow, regretted].map(statusOf), ['dropped', 'dropped']);
process.exit();
