// Deploys what the users need, with ordinary transactions. WalletScript describes the environment.
// The arguments are the users' addresses. It prints the further variables of each, as JSON.
import { readFileSync } from 'node:fs';
import {
  concat, createWalletClient, getCreateAddress, http, pad, parseAbi, parseEther, publicActions, zeroAddress,
} from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const { KEY, RPC, FAR_RPC, ROUTER } = process.env;
const users = process.argv.slice(2);
const account = privateKeyToAccount(KEY);
const [a, b] = [RPC, FAR_RPC].map((url) =>
  createWalletClient({ account, transport: http(url), pollingInterval: 200 }).extend(publicActions));

const ofAave = (folder, name) =>
  JSON.parse(readFileSync(`node_modules/@aave/core-v3/artifacts/contracts/${folder}/${name}.sol/${name}.json`, 'utf8'));
const token = ofAave('mocks/tokens', 'MintableERC20');
const feed = ofAave('mocks/oracle/CLAggregators', 'MockAggregator');

/** The contract passes its call data to the target in a static call, and logs the result or passes the revert on. */
const recorder = (target) =>
  ({ abi: [], bytecode: concat(['0x602f8060095f395ff3365f5f3760205f365f73', target, '0x5afa3d5f5f3e602a573d5ffd5b3d5fa000']) });

const pending = [];

async function deploy(rollup, { abi, bytecode }, ...args) {
  const nonce = await rollup.getTransactionCount({ address: account.address, blockTag: 'pending' });
  pending.push([rollup, await rollup.deployContract({ abi, bytecode, args, nonce })]);
  return getCreateAddress({ from: account.address, nonce: BigInt(nonce) });
}

async function proxyOf(address) {
  const abi = parseAbi(['function createProxy(uint256, address) returns (address)']);
  const { request, result } = await a.simulateContract({ address: ROUTER, abi, functionName: 'createProxy', args: [88888n, address] });
  pending.push([a, await a.writeContract(request)]);
  return result;
}

async function mined() {
  for (const [rollup, hash] of pending.splice(0)) {
    const { status } = await rollup.waitForTransactionReceipt({ hash });
    if (status !== 'success') throw new Error(`${hash} has failed`);
  }
}

const SILVER = await proxyOf(await deploy(b, token, 'Silver', 'SILVER', 18));
const sources = [await proxyOf(await deploy(b, feed, 2000n)), await proxyOf(await deploy(b, feed, 30n))];
const assets = ['0x01', '0x02'].map((number) => pad(number, { size: 20 }));
const ORACLE = await deploy(a, ofAave('misc', 'AaveOracle'), zeroAddress, assets, sources, zeroAddress, zeroAddress, 1n);
const RECORDER = await deploy(a, recorder(ORACLE));
const variables = {};
for (const user of users) variables[user] = { GOLD: await deploy(a, token, 'Gold', 'GOLD', 18), SILVER, ORACLE, RECORDER };
await mined();

for (const user of users) {
  const mint = { address: variables[user].GOLD, abi: token.abi, functionName: 'mint', args: [user, parseEther('10')] };
  pending.push([a, await a.writeContract(mint)], [a, await a.sendTransaction({ to: user, value: parseEther('1') })]);
}
await mined();
console.log(JSON.stringify(variables));
