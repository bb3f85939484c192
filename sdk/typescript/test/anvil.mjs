// Starts two rollups on anvil, with the real Permit2 and router. A test file deploys the versions that it needs.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { after } from 'node:test';
import solc from 'solc';
import {
  concat, createTestClient, encodeFunctionData, http, keccak256, pad, parseEther, publicActions, stringToHex,
  walletActions, zeroHash,
} from 'viem';
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts';
import { deployer } from '../dist/generated.js';
import { bridgeAbi, devnet, getAddresses, ordersAbi, routerAbi } from '../dist/index.js';
import { A, B, addresses } from './network.mjs';

const FOUNDRY = '../../contracts/node_modules/@foundry-rs';
const RESOURCES = '../../libs/contract-bindings/src/main/resources';
export const newKey = () => privateKeyToAccount(generatePrivateKey());
export const sender = newKey().address;
export const v1 = getAddresses({ ...devnet, version: 1 });

async function anvil(chainId) {
  const program = `${FOUNDRY}/${readdirSync(FOUNDRY).find((name) => name.startsWith('anvil'))}/bin/anvil`;
  const child = spawn(program, ['--port=0', `--chain-id=${chainId}`, '--accounts=1', '--auto-impersonate']);
  process.on('exit', () => child.kill());
  const host = await new Promise((listening, failed) => {
    child.on('error', failed).on('exit', failed);
    createInterface(child.stdout).on('line', (line) => line.startsWith('Listening') && listening(line.split(' ')[2]));
  });
  return createTestClient({ mode: 'anvil', account: sender, transport: http(`http://${host}`), pollingInterval: 10 })
    .extend(publicActions).extend(walletActions).extend(() => ({ stop: () => child.kill() }));
}

export const [a, b] = await Promise.all([A, B].map(anvil));
const { Models: models } = JSON.parse(solc.compile(JSON.stringify({
  language: 'Solidity',
  sources: { Models: { content: readFileSync('test/Models.sol', 'utf8') } },
  settings: { outputSelection: { '*': { '*': ['abi', 'evm.deployedBytecode.object'] } } },
}))).contracts;
export const abi = [...models.Erc2612.abi, ...models.Dai.abi, ...models.Wallet.abi, ...models.Shop.abi, ...ordersAbi];
export const install = (model, address, rollup = a) =>
  rollup.setCode({ address, bytecode: `0x${models[model].evm.deployedBytecode.object}` });

export async function send(transaction, rollup = a) {
  const hash = await rollup.sendTransaction({ chain: null, gas: 15_000_000n, ...transaction });
  assert.equal((await rollup.waitForTransactionReceipt({ hash, checkReplacement: false })).status, 'success');
  return hash;
}
export const write = (to, functionName, ...args) => send({ to, data: encodeFunctionData({ abi, functionName, args }) });

const codeOf = (name) => JSON.parse(readFileSync(`${RESOURCES}/contracts/${name}.json`, 'utf8')).bytecode;
export const create = (rollup, name, ...args) =>
  send({ to: deployer, data: concat([zeroHash, codeOf(name), ...args.map((it) => pad(it))]) }, rollup);

/** Deploys one version of Orders and the bridge from the artifacts, as anybody can. */
export async function deployVersion(version, rollup) {
  const { router, adapter, orders } = addresses;
  if (version === 1) {
    await create(rollup, 'Orders', router);
    return create(rollup, 'TokenBridge', v1.orders, adapter);
  }
  const bridge = codeOf('TokenBridgeV2');
  await create(rollup, 'OrdersV2', router, adapter, v1.orders, v1.bridge, keccak256(bridge));
  return send({ to: orders, data: encodeFunctionData({ abi, functionName: 'deployBridge', args: [bridge] }) }, rollup);
}

/** Deploys a wrapper, as the bridge of the token's home does. */
export async function wrapperOn(rollup, { bridge }, home, token) {
  const proxy = await rollup.readContract({
    address: addresses.router, abi: routerAbi, functionName: 'proxyOf', args: [home, bridge],
  });
  await rollup.setBalance({ address: proxy, value: parseEther('1') });
  const name = stringToHex('GOLD', { size: 32 });
  const args = [home, token, name, name, 18];
  const data = encodeFunctionData({ abi: bridgeAbi, functionName: 'createWrapper', args });
  await send({ account: proxy, to: bridge, data }, rollup);
  return rollup.readContract({ address: bridge, abi: bridgeAbi, functionName: 'wrapperOf', args: [home, token] });
}

for (const rollup of [a, b]) {
  await rollup.setBalance({ address: sender, value: parseEther('100') });
  const bytecode = readFileSync(`${RESOURCES}/external/Permit2.hex`, 'utf8');
  await rollup.setCode({ address: addresses.permit2, bytecode });
  await create(rollup, 'CallRouter', addresses.mailbox);
}
after(() => {
  for (const rollup of [a, b]) rollup.stop();
});

const logsOf = ({ error, logs = [], calls = [] }) => (error ? [] : [...logs, ...calls.flatMap(logsOf)]);

/** Plays a rollup's sequencer in front of its anvil. */
export const forwardTo = (rollup) => (body) => async (response) => {
  const headers = { 'Content-Type': 'application/json' };
  if (body.method === 'superblock_getCallLogs') {
    const [call, block, stateOverrides] = body.params;
    const options = { tracer: 'callTracer', tracerConfig: { withLog: true }, stateOverrides };
    const result = logsOf(await rollup.request({ method: 'debug_traceCall', params: [call, block, options] }));
    response.writeHead(200, headers).end(JSON.stringify({ jsonrpc: '2.0', id: body.id, result }));
    return;
  }
  const reply = fetch(rollup.transport.url, { method: 'POST', headers, body: JSON.stringify(body) });
  response.writeHead(200, headers).end(await reply.then((it) => it.text()).catch(() => ''));
};
