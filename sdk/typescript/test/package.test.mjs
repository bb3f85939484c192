import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, before, test } from 'node:test';
import solc from 'solc';
import { addresses } from './network.mjs';

const folder = mkdtempSync(join(tmpdir(), 'superblock-sdk-'));
const run = (program, ...words) => execFileSync(program, words, { cwd: folder, encoding: 'utf8' }).trim();

before(() => {
  writeFileSync(join(folder, 'package.json'), '{"type": "module"}');
  // npm links our own copy of viem, so the test needs no registry.
  const packed = run('npm', 'pack', '--silent', resolve('.'));
  run('npm', 'install', '--offline', '--ignore-scripts', '--no-audit', packed, resolve('node_modules/viem'));
});
after(() => rmSync(folder, { recursive: true }));

test('the packed package runs in an empty folder', () => {
  const script = "import { devnet, getAddresses } from '@superblock/sdk'; console.log(getAddresses(devnet).orders)";
  assert.equal(run('node', '--input-type=module', '--eval', script), addresses.orders);
});

test('a checkout that was never built packs the same files, as an installation from a git URL needs', () => {
  const [checkout, own] = [join(folder, 'checkout'), 'sdk/typescript'];
  const sources = [own, 'contracts/src', 'libs/contract-bindings/src/main/resources/contracts', 'docs/openapi.json'];
  const filter = (path) => !/typescript\/(node_modules|dist|contracts|src\/generated.ts)$/.test(path);
  for (const source of sources) cpSync(resolve('../..', source), join(checkout, source), { recursive: true, filter });
  symlinkSync(resolve('node_modules'), join(checkout, own, 'node_modules'));
  const filesOf = (path) =>
    run('tar', '-tf', run('npm', 'pack', '--silent', '--ignore-scripts=false', path)).split('\n');

  assert.deepEqual(filesOf(join(checkout, own)).sort(), filesOf(resolve('.')).sort());
});

test("its types follow the app's ABI and the API's document", () => {
  writeFileSync(join(folder, 'app.ts'), `
    import { type Schemas, type XtStatus, defineRollup, devnet, superblockActions } from '@superblock/sdk';
    import { createClient, http, parseAbi } from 'viem';
    const client = createClient({ chain: defineRollup(devnet, 1), transport: http() }).extend(superblockActions(devnet));
    const abi = parseAbi(['function buy(uint256 seat) returns (uint256 price)']);
    const status: XtStatus = 'CANCELLING';
    // @ts-expect-error
    const unknown: XtStatus = 'LOST';
    const follow = ({ xtId }: Schemas['XtReport']) => client.waitForXt({ xtId });
    const spend = { token: '0x', amount: 1n } as const;
    client.sendXt({ calls: [{ chainId: 2, to: '0x', abi, functionName: 'buy', args: [1n] }, { to: '0x', value: 1n }] });
    const price: Promise<bigint> = client.quoteXt({ calls: [{ to: '0x', abi, functionName: 'buy', args: [1n] }] })
      .then(({ results: [first] }) => first);
    client.sendOrder({ address: '0x', abi, functionName: 'buy', args: [1n], spend }).then(client.waitForOrder);
    const bought: Promise<bigint> = client.buildRoute({ chainId: 2, calls: () => [] })
      .then((route) => client.quoteOrder({ ...route.order(1n), onchain: true })).then(({ result: [first] }) => first);
    client.buildOpenOrder({ address: '0x', abi, functionName: 'buy', args: [1n], spend }).then(client.waitForOpenOrder);
    // @ts-expect-error
    client.sendXt({ calls: [{ to: '0x', abi, functionName: 'buy', args: ['seven'] }] });
    // @ts-expect-error
    client.sendOrder({ address: '0x', abi, functionName: 'buy', args: ['seven'], spend });
    // @ts-expect-error
    client.sendOrder({ address: '0x', abi, functionName: 'sell', args: [1n], spend });
  `);
  run(resolve('node_modules/.bin/tsc'), '--noEmit', '--strict', '--skipLibCheck', '--module', 'nodenext', 'app.ts');
});

test('its interfaces compile with solc 0.8.4, and exclude no newer compiler', () => {
  assert.match(solc.version(), /^0\.8\.4\+/);
  const files = readdirSync(join(folder, 'node_modules/@superblock/sdk/contracts'));
  assert.deepEqual(files, ['ICallRouter.sol', 'IMailbox.sol', 'IOrders.sol', 'ITokenBridge.sol', 'ITokenBridgeV2.sol']);
  const find = createRequire(join(folder, 'app.js')).resolve;
  const source = (file) => ({ content: readFileSync(find(`@superblock/sdk/contracts/${file}`), 'utf8') });
  for (const file of files) assert.match(source(file).content, /^pragma solidity >=0\.8\.4;$/m, file);
  const input = {
    language: 'Solidity',
    sources: Object.fromEntries(files.map((file) => [file, source(file)])),
    settings: { outputSelection: { '*': { '*': ['abi'] } } },
  };
  const { errors, contracts } = JSON.parse(solc.compile(JSON.stringify(input)));
  assert.equal(errors, undefined);
  assert.deepEqual(Object.keys(contracts), files);
});
