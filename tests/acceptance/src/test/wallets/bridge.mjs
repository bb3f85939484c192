// Opens a real Uniswap pool, and runs the swap of docs/apps/bridge.md on it. FirstAppTest puts that swap in place of
// the marker below, and runs this in the first app's folder, whose two tokens know nothing of the network.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { bridgeAbi, defineRollup, devnet, getAddresses, ordersAbi, superblockActions } from '@superblock/sdk';
import {
  createWalletClient, encodeFunctionData, erc20Abi, http, keccak256, maxUint256, parseEther, publicActions, toHex,
  zeroAddress,
} from 'viem';
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts';

const [A, B] = [77777, 88888];
const { url, gold, silver } = JSON.parse(readFileSync('web/deployment.json', 'utf8'));
const network = { ...devnet, url };
const connect = (account, id) => createWalletClient({ account, chain: defineRollup(network, id), transport: http() })
  .extend(publicActions).extend(superblockActions(network));
const owner = privateKeyToAccount(keccak256(toHex('superblock devnet user 2')));
const [a, b, client] = [connect(owner, A), connect(owner, B), connect(privateKeyToAccount(generatePrivateKey()), A)];
const to = getAddresses(network).bridge;
const token = (at) => ({ address: at, abi: erc20Abi });
const ask = (functionName, ...args) => a.readContract({ address: to, abi: bridgeAbi, functionName, args });
const balance = (rollup, at, of) => rollup.readContract({ ...token(at), functionName: 'balanceOf', args: [of] });
const [amount, liquidity] = [parseEther('1'), parseEther('1000')];

const uniswap = await openPool();
await write(a, token(gold), 'transfer', client.account.address, 3n * amount);

// THE HANDBOOK'S SWAP

assert.ok(quoted > amount * 99n / 100n);
assert.equal(await balance(a, await ask('wrapperOf', B, silver), user), quoted);
await assert.rejects(client.quoteOrder(swap(amount)), /you would receive \d+, and the minimum is/);
await report('first order', xt);
await report('later order', await client.waitForOrder({ ...await client.sendOrder(swap(1n)), until: 'INCLUDED' }));

const own = { ...sale, recipient: await ask('executorOf', A, owner.address) };
const ownData = encodeFunctionData({ abi: uniswap.abi, functionName: 'exactInputSingle', args: [own] });
for (const turn of ['first', 'later']) {
  const withKey = { ...call, data: ownData, minimum: 1n, receiver: user };
  await report(`${turn} swap with a key`, await cross(a, 'sendAndCall', [withKey]));
  await report(`${turn} move with a key`, await cross(a, 'send', [B, gold, amount, user]));
}

await cross(a, 'send', [B, zeroAddress, 5n, owner.address], 5n);
await cross(b, 'send', [A, await ask('wrapperOf', A, zeroAddress), 5n, user]);
assert.equal(await a.getBalance({ address: user }), 5n);

async function openPool() {
  const core = 'node_modules/@uniswap/v3-core/artifacts/contracts/UniswapV3Factory.sol/UniswapV3Factory';
  const periphery = 'node_modules/@uniswap/v3-periphery/artifacts/contracts/SwapRouter.sol/SwapRouter';
  await write(a, token(gold), 'approve', to, maxUint256);
  await cross(a, 'send', [B, gold, liquidity, owner.address]);
  const pair = [await ask('wrapperOf', A, gold), silver];
  const factory = await deploy(core);
  const router = await deploy(periphery, factory.address, zeroAddress);
  const agent = await deploy('src/main/resources/market/PoolAgent', factory.address, router.address, ...pair);
  for (const each of pair) await write(b, token(each), 'transfer', agent.address, liquidity);
  await write(b, agent, 'fillPool');
  return router;
}

async function cross(rollup, functionName, args, value) {
  const xtId = await rollup.sendXt({ calls: [{ to, abi: bridgeAbi, functionName, args, value }] });
  return rollup.waitForXt({ xtId, until: 'INCLUDED' });
}

/** Prints the gas of each leg, between that of the coordinator's begin and end. */
async function report(name, { results }) {
  const gas = [];
  for (const { chainId, transactions } of results) {
    const rollup = chainId === A ? a : b;
    const { blockHash, transactionIndex: first } = await mined(rollup, transactions[0].hash);
    const top = (await rollup.getBlock({ blockHash })).transactions.slice(first - 1, first + transactions.length + 1);
    for (const hash of top) gas.push((await mined(rollup, hash)).gasUsed);
  }
  console.log(`${name}: ${gas.join(' + ')} = ${gas.reduce((sum, each) => sum + each)}`);
}

async function deploy(artifact, ...args) {
  const { abi, bytecode } = JSON.parse(readFileSync(`${process.env.SUPERBLOCK}/tools/market/${artifact}.json`, 'utf8'));
  return { abi, address: (await mined(b, await b.deployContract({ abi, bytecode, args }))).contractAddress };
}

async function write(rollup, contract, functionName, ...args) {
  await mined(rollup, await rollup.writeContract({ ...contract, functionName, args }));
}

async function mined(rollup, hash) {
  const receipt = await rollup.waitForTransactionReceipt({ hash });
  assert.equal(receipt.status, 'success');
  return receipt;
}
