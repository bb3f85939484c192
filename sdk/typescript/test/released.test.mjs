// Users' funds stay at these addresses. See contracts/README.md, "Released contracts".
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { keccak256 } from 'viem';
import { bridgeV2CodeHash, initCode } from '../dist/generated.js';
import { devnet, getAddresses } from '../dist/index.js';

const pins = readFileSync(new URL('../../../contracts/released.json', import.meta.url), 'utf8');
const { 1: version, 2: second } = JSON.parse(pins);

test('version 1 of the contracts keeps its addresses', () => {
  assert.deepEqual(getAddresses({ ...devnet, version: 1 }), {
    ...version.devnet.addresses,
    permit2: '0x000000000022D473030F116dDEE9F6B43aC78BA3',
  });
});

test('version 1 of the contracts keeps its init code', () => {
  const contracts = {
    router: 'CallRouter',
    adapter: 'Erc7786Adapter',
    orders: 'Orders',
    bridge: 'TokenBridge',
    reserve: 'Reserve',
  };
  for (const [name, contract] of Object.entries(contracts)) {
    assert.equal(keccak256(initCode[name]), version.initCodeHashes[contract], contract);
  }
});

test('version 2 of the contracts keeps its addresses and its init code', () => {
  const { orders, bridge } = getAddresses({ ...devnet, version: 2 });
  assert.deepEqual({ orders, bridge }, second.devnet.addresses);
  assert.equal(keccak256(initCode.ordersV2), second.initCodeHashes.OrdersV2);
  assert.equal(keccak256(initCode.reserveV2), second.initCodeHashes.ReserveV2);
  assert.equal(bridgeV2CodeHash, second.initCodeHashes.TokenBridgeV2);
});
