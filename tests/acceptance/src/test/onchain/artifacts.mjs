// Compiles Contracts.sol, and loads the wallets' contracts as their makers compiled them.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const tools = createRequire(`${process.env.SUPERBLOCK}/contracts/`);
const wallets = createRequire(`${process.env.SUPERBLOCK}/tests/acceptance/src/test/wallets/`);

const input = {
  language: 'Solidity',
  sources: { own: { content: readFileSync(new URL('Contracts.sol', import.meta.url), 'utf8') } },
  settings: { evmVersion: 'prague', outputSelection: { own: { '*': ['abi', 'evm.bytecode.object'] } } },
};
const load = (path) => ({ contents: readFileSync(`${process.env.SUPERBLOCK}/contracts/node_modules/${path}`, 'utf8') });
const { contracts, errors } = JSON.parse(tools('solc').compile(JSON.stringify(input), { import: load }));
assert.ok(contracts, JSON.stringify(errors));

const own = (name) => ({ abi: contracts.own[name].abi, bytecode: `0x${contracts.own[name].evm.bytecode.object}` });
const ofSafe = (folder, name) =>
  wallets(`@safe-global/safe-contracts/build/artifacts/contracts/${folder}${name}.sol/${name}.json`);
const of4337 = (name) => wallets(`@account-abstraction/contracts/artifacts/${name}.json`);

export const Tickets = own('Tickets');
export const TaxedToken = own('TaxedToken');
export const BatchWallet = own('BatchWallet');
export const Safe = ofSafe('', 'Safe');
export const SafeProxy = ofSafe('proxies/', 'SafeProxy');
export const MultiSendCallOnly = ofSafe('libraries/', 'MultiSendCallOnly');
export const EntryPoint = of4337('EntryPoint');
export const SimpleAccountFactory = of4337('SimpleAccountFactory');
export const SimpleAccount = of4337('SimpleAccount');
