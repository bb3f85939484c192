// Checks what store.mjs left behind, lets the waiting work finish, adds version 2 if it is missing, and takes the
// old funds home.
import assert from 'node:assert/strict';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { deserialize } from 'node:v8';
import { getAddresses, reserveAbi } from '@superblock/sdk';
import { erc20Abi, maxUint256 } from 'viem';
import * as users from './users.mjs';
import { joinUnderTraffic, newWrapperOf, useVersion2 } from './version2.mjs';

const { A, B, amount, asCall, balanceOf, bridge, eventually, get, gold, includeOrder, includeXt, mined, step } = users;
const { funder, holder, opener, orderer, signer, sponsored, trader, version } = users;
const stored = deserialize(readFileSync('stored.bin'));
const { wrapper, reserve, lockedAtGenesis } = stored;
for (const [key, value] of stored.items) users.storedItems.set(key, value);
// The changelog's upgrade step for orders that name no spender.
for (const signed of [stored.finishedOrder.signed, stored.waitingOrder.signed, stored.unsentOrder]) {
  signed.spender ??= getAddresses({ ...users.network, version }).orders;
}
const wrappersOf = (user) => balanceOf(user.b, wrapper, user.address);
const goldOf = (user) => balanceOf(user.a, gold.address, user.address);

/** Asserts that a response has all that it had before. It may have gained fields. */
function assertKeeps(now, before, path) {
  if (typeof before !== 'object' || before === null) return assert.equal(now, before, path);
  if (Array.isArray(before)) assert.equal(now?.length, before.length, path);
  for (const [key, value] of Object.entries(before)) assertKeeps(now?.[key], value, `${path}.${key}`);
}

/** Reads a record. An xT that calls no version of the contracts names the newest, so take the oldest from its list. */
async function recordAt(path) {
  const record = await get(path);
  const callsAVersion = ({ contracts: it, calls }) => calls.some(({ to }) => to === it.orders || to === it.bridge);
  if (version > 1 || !path.endsWith('/calls') || stored.records.get(path).some(callsAVersion)) return record;
  return record.map(({ contracts, ...leg }) => ({ ...leg, contracts: { ...contracts, ...contracts.versions[0] } }));
}

step('Every record is still there.');
assert.equal(bridge.address, stored.bridge, "the SDK's bridge");
for (const [path, before] of stored.records) assertKeeps(await recordAt(path), before, path);
if (version > 1) {
  const pending = orderer.a.getPendingOrders().map(({ signature }) => signature);
  assert.deepEqual(pending, [stored.waitingOrder.signed.signature], "the orders in the SDK's storage");
}
assert.equal((await orderer.a.sendOrder({ signed: stored.finishedOrder.signed })).xtId, stored.finishedOrder.xtId);

step('The unpublished superblock reaches L1 as it was built.');
const { number, hash, includedXts } = stored.unpublished;
assert.equal((await get(`xts/${stored.settledXt}`)).status, 'SETTLED');
await users.fundPublisher(1000);
await signer.a.waitForXt({ xtId: stored.settledXt, until: 'PUBLISHED' });
assertKeeps(await get(`superblocks/${number}`), { hash, includedXts }, 'the superblock');

step('The waiting work completes.');
const fillGap = { to: sponsored.address, nonce: stored.missingNonce };
const [next] = await Promise.all([
  sponsored.wallet.waitForTransactionReceipt({ hash: stored.nextTx }),
  mined(sponsored.wallet, sponsored.wallet.sendTransaction(fillGap)),
  mined(sponsored.wallet, stored.heldTx),
  orderer.a.waitForOrder({ ...stored.waitingOrder, until: 'INCLUDED' }),
  ...stored.waitingXts.map((xtId) => signer.a.waitForXt({ xtId, until: 'INCLUDED' })),
]);

const stoppedAt = statSync('old.log').mtime;
const { timeline } = await get(`xts/${stored.waitingXts.at(-1)}`);
assert.ok(new Date(timeline.find(({ event }) => event === 'COMMITTED').at) > stoppedAt, 'this build committed the xT');

step('It has run exactly once.');
// A sponsored transaction whose nonce is next gets a minute to cross. After a slower restart, it fails with a receipt.
const moved = new Map([
  [holder, 10],
  [funder, 2],
  [signer, 1 + 2],
  [orderer, 1 + 2],
  [sponsored, 1 + (next.status === 'success' ? 2 : 0) + 4],
]);
if (version > 1) moved.set(opener, 1);
async function assertMoved(inReserve) {
  for (const [user, whole] of moved) await eventually(async () => assert.equal(await wrappersOf(user), amount(whole)));
  const locked = [...moved.values()].reduce((sum, whole) => sum + whole, inReserve);
  assert.equal(await balanceOf(holder.a, gold.address, bridge.address), lockedAtGenesis + amount(locked));
}
await assertMoved(20);

if (version === 1) moved.set(trader, await joinUnderTraffic());

step('Version 2 works, and so do the old orders and the reserve.');
async function exchangeAtReserve() {
  const before = await balanceOf(trader.b, gold.address, trader.address);
  const route = await trader.a.buildRoute({
    chainId: B,
    spend: { token: gold.address, amount: amount(5) },
    calls: ({ token }) => [{ reserve, token, receiver: trader.address }],
  });
  await includeOrder(trader.a, { ...route.order(), maxFee: amount(1) });
  assert.equal(await balanceOf(trader.b, gold.address, trader.address), before + amount(5));
}
await Promise.all([
  version === 1 && useVersion2(),
  exchangeAtReserve(),
  includeOrder(orderer.a, { signed: stored.unsentOrder }),
]);
assert.equal((await includeOrder(orderer.a, { signed: stored.finishedOrder.signed })).xtId, stored.finishedOrder.xtId);
moved.set(orderer, 1 + 2 + 4);
await assertMoved(20 + 5);

if (version === 1) {
  step('A wrapper migrates.');
  const goldBefore = await goldOf(signer);
  await signer.b.migrateWrapper({ token: wrapper });
  assert.equal(await balanceOf(signer.b, await newWrapperOf(gold.address), signer.address), amount(moved.get(signer)));
  assert.equal(await wrappersOf(signer), 0n);
  assert.equal(await goldOf(signer), goldBefore);
  moved.delete(signer);
}

if (stored.openOrder) {
  step('The order that was open is refunded.');
  await assert.rejects(opener.a.waitForOpenOrder(stored.openOrder), { name: 'OrderRefundedError' });
}

step('The reserve is withdrawn, and the other wrappers go home.');
const withdraw = { address: reserve, abi: reserveAbi, functionName: 'withdraw' };
const localBefore = await balanceOf(funder.b, gold.address, funder.address);
await mined(
  funder.b,
  funder.b.writeContract({ ...withdraw, args: [[wrapper, gold.address], maxUint256, funder.address] }),
);
assert.equal(await balanceOf(funder.b, gold.address, funder.address), localBefore + amount(25));
moved.set(funder, 2 + 20 + 5);
/** Returns a transfer or a route that takes wrappers home. A route must find the bridge that has minted them. */
async function wayHome(user, amount) {
  const transfer = { ...bridge, functionName: 'send', args: [BigInt(A), wrapper, amount, user.address] };
  if (user !== orderer) return asCall(transfer);
  const calls = () => [asCall({ ...gold, functionName: 'transfer', args: [user.address, amount] })];
  return (await user.b.buildRoute({ chainId: A, spend: { token: wrapper, amount }, calls })).call();
}
const [firstOfHolder] = await Promise.all(
  [...moved].map(async ([user, whole]) => {
    const before = await goldOf(user);
    const xtId = await includeXt(user.b, await wayHome(user, amount(whole)));
    assert.equal(await goldOf(user), before + amount(whole));
    return xtId;
  }),
);
assert.equal(await holder.b.readContract({ address: wrapper, abi: erc20Abi, functionName: 'totalSupply' }), lockedAtGenesis);
assert.equal(await balanceOf(holder.a, gold.address, bridge.address), lockedAtGenesis);

step('The position is withdrawn.');
const route = await holder.a.buildRoute({ chainId: B, returnHome: B, returnToken: gold.address, calls: () => [] });
assert.equal(route.account, stored.account);
const last = await includeXt(holder.a, route.call(amount(20)));
const ofB = await holder.a.readContract({ ...bridge, functionName: 'wrapperOf', args: [BigInt(B), gold.address] });
assert.equal(await balanceOf(holder.a, ofB, holder.address), amount(20));

await holder.a.waitForXt({ xtId: last, until: 'FINALIZED' });
writeFileSync('reopened.json', JSON.stringify({ firstOfHolder }));
step('Final.');
