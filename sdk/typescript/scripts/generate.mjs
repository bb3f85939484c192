// Takes the interfaces, the ABIs and the init code from the contracts, and the API's types from its OpenAPI document,
// so that the package keeps no copy of them.
import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import openapiTypes, { astToString } from 'openapi-typescript';
import ts from 'typescript';
import { encodeDeployData, getCreate2Address, getCreateAddress, keccak256, toHex, zeroHash } from 'viem';
import { privateKeyToAddress } from 'viem/accounts';

const DEPLOYER = '0x4e59b44847b379578588920cA78FbF26c0B4956C';

function artifact(name) {
  return JSON.parse(readFileSync(`../../libs/contract-bindings/src/main/resources/contracts/${name}.json`, 'utf8'));
}

for (const folder of ['contracts', 'dist']) rmSync(folder, { recursive: true, force: true });
mkdirSync('contracts');
for (const file of ['calls/ICallRouter.sol', 'mailbox/IMailbox.sol', 'bridge/ITokenBridge.sol']) {
  copyFileSync(`../../contracts/src/${file}`, `contracts/${basename(file)}`);
}

const [mailbox, router, adapter, orders, bridge, token] =
  ['Mailbox', 'CallRouter', 'Erc7786Adapter', 'Orders', 'TokenBridge', 'CrosschainToken'].map(artifact);
const reserve = artifact('Reserve');
const devnetAccount = (name) => privateKeyToAddress(keccak256(toHex(`superblock devnet ${name}`)));
const created = (contract, ...args) =>
  getCreate2Address({ from: DEPLOYER, salt: zeroHash, bytecode: encodeDeployData({ ...contract, args }) });
const devnetMailbox = created(mailbox, devnetAccount('owner'));
const devnetRouter = created(router, devnetMailbox);

writeFileSync('forge/Devnet.sol', `// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.13;

// scripts/generate.mjs writes this file.
address constant DEVNET_ROUTER = ${devnetRouter};
address constant DEVNET_BRIDGE = ${created(bridge, created(orders, devnetRouter), created(adapter, devnetRouter))};
`);

const constants = {
  deployer: DEPLOYER,
  devnetMailbox,
  etherReserve: getCreateAddress({ from: devnetAccount('reserve funder'), nonce: 0n }),
  gold: getCreateAddress({ from: devnetAccount('owner'), nonce: 2n }),
  mailboxAbi: mailbox.abi,
  routerAbi: router.abi,
  adapterAbi: adapter.abi,
  ordersAbi: orders.abi,
  bridgeAbi: bridge.abi,
  reserveAbi: reserve.abi,
  crosschainTokenAbi: token.abi,
};
const initCode = {
  router: router.bytecode, adapter: adapter.bytecode, orders: orders.bytecode, bridge: bridge.bytecode,
  reserve: reserve.bytecode,
};
writeFileSync('src/generated.ts', [
  '// scripts/generate.mjs writes this file.',
  ...Object.entries(constants).map(([name, value]) => `export const ${name} = ${JSON.stringify(value)} as const;`),
  `export const initCode: Record<'router' | 'adapter' | 'orders' | 'bridge' | 'reserve', \`0x\${string}\`> =`,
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
