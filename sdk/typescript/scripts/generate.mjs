// Takes the interfaces, the ABIs and the init code from the contracts, and the API's types from its OpenAPI document,
// so that the package keeps no copy of them.
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import openapiTypes, { astToString } from 'openapi-typescript';
import solc from 'solc';
// TypeScript 7 compiles the package. openapi-typescript needs the compiler API, which only version 6 has.
import ts from 'typescript';
import { encodeDeployData, getCreate2Address, getCreateAddress, keccak256, toHex, zeroHash } from 'viem';
import { privateKeyToAddress } from 'viem/accounts';

const DEPLOYER = '0x4e59b44847b379578588920cA78FbF26c0B4956C';

function artifact(name) {
  return JSON.parse(readFileSync(`../../libs/contract-bindings/src/main/resources/contracts/${name}.json`, 'utf8'));
}

for (const folder of ['contracts', 'dist']) rmSync(folder, { recursive: true, force: true });
mkdirSync('contracts');
const interfaces = [
  'calls/ICallRouter', 'mailbox/IMailbox', 'bridge/ITokenBridge', 'bridge/ITokenBridgeV2', 'orders/IOrders',
];
for (const file of interfaces) {
  copyFileSync(`../../contracts/src/${file}.sol`, `contracts/${basename(file)}.sol`);
}

const [mailbox, router, adapter, orders, bridge, reserve] =
  ['Mailbox', 'CallRouter', 'Erc7786Adapter', 'Orders', 'TokenBridge', 'Reserve'].map(artifact);
const [ordersV2, bridgeV2, reserveV2, tokenV2] =
  ['OrdersV2', 'TokenBridgeV2', 'ReserveV2', 'CrosschainTokenV2'].map(artifact);
const devnetAccount = (name) => privateKeyToAddress(keccak256(toHex(`superblock devnet ${name}`)));
const created = (contract, ...args) =>
  getCreate2Address({ from: DEPLOYER, salt: zeroHash, bytecode: encodeDeployData({ ...contract, args }) });
const devnetMailbox = created(mailbox, devnetAccount('owner'));
const devnetRouter = created(router, devnetMailbox);
const [devnetAdapter, devnetOrdersV1] = [created(adapter, devnetRouter), created(orders, devnetRouter)];
const devnetBridgeV1 = created(bridge, devnetOrdersV1, devnetAdapter);
const bridgeV2CodeHash = keccak256(bridgeV2.bytecode);
const devnetOrders = created(ordersV2, devnetRouter, devnetAdapter, devnetOrdersV1, devnetBridgeV1, bridgeV2CodeHash);
const devnetBridge = getCreate2Address({ from: devnetOrders, salt: zeroHash, bytecodeHash: bridgeV2CodeHash });

writeFileSync('forge/Devnet.sol', `// SPDX-License-Identifier: Apache-2.0
pragma solidity >=0.8.13;

// scripts/generate.mjs writes this file.
address constant DEVNET_ROUTER = ${devnetRouter};
address constant DEVNET_BRIDGE = ${devnetBridge};
address constant DEVNET_BRIDGE_V1 = ${devnetBridgeV1};
`);

const { errors, contracts: stubs } = JSON.parse(solc.compile(JSON.stringify({
  language: 'Solidity',
  sources: { Simulation: { content: readFileSync('scripts/Simulation.sol', 'utf8') } },
  settings: { optimizer: { enabled: true }, outputSelection: { '*': { '*': ['abi', 'evm.deployedBytecode.object'] } } },
})));
if (errors) throw new Error(errors.map((error) => error.formattedMessage).join('\n'));
const stub = (name) => {
  const { abi, evm } = stubs.Simulation[name];
  return { abi, code: `0x${evm.deployedBytecode.object}` };
};

const constants = {
  deployer: DEPLOYER,
  devnetMailbox,
  etherReserve: getCreateAddress({ from: devnetAccount('reserve funder'), nonce: 0n }),
  gold: getCreateAddress({ from: devnetAccount('owner'), nonce: 2n }),
  mailboxAbi: mailbox.abi,
  routerAbi: router.abi,
  adapterAbi: adapter.abi,
  // The newest version's ABIs contain those of the older ones.
  ordersAbi: ordersV2.abi,
  bridgeAbi: bridgeV2.abi,
  reserveAbi: reserveV2.abi,
  crosschainTokenAbi: tokenV2.abi,
  bridgeV2CodeHash,
  bridgeProxyStub: stub('BridgeProxyStub'),
  mailboxStub: stub('MailboxStub'),
};
const initCode = {
  router: router.bytecode, adapter: adapter.bytecode, orders: orders.bytecode, bridge: bridge.bytecode,
  reserve: reserve.bytecode, ordersV2: ordersV2.bytecode, reserveV2: reserveV2.bytecode,
};
writeFileSync('src/generated.ts', [
  '// scripts/generate.mjs writes this file.',
  ...Object.entries(constants).map(([name, value]) => `export const ${name} = ${JSON.stringify(value)} as const;`),
  `export const initCode: Record<'${Object.keys(initCode).join("' | '")}', \`0x\${string}\`> =`,
  `  ${JSON.stringify(initCode)};`,
  '',
].join('\n'));

const types = await openapiTypes(new URL('../../../docs/openapi.json', import.meta.url), {
  transform: ({ pattern }) => (pattern?.startsWith('^0x') ? ts.factory.createTypeReferenceNode('Hex') : undefined),
});
writeFileSync('src/openapi.ts', [
  '// scripts/generate.mjs writes this file.',
  "import type { Hex } from 'viem';",
  astToString(types),
  '/** The bodies of all requests and responses, by their names in the OpenAPI document. */',
  "export type Schemas = components['schemas'];",
  '',
].join('\n'));
