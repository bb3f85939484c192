// Checks what store.mjs left behind, lets the waiting work finish, and takes all funds home.
import assert from 'node:assert/strict';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { deserialize } from 'node:v8';
import { reserveAbi } from '@superblock/sdk';
import { erc20Abi, maxUint256 } from 'viem';
import * as users from './users.mjs';

const { A, B, amount, asCall, balanceOf, bridge, eventually, get, gold, includeXt, mined, step } = users;
const { funder, holder, orderer, signer, sponsored } = users;
const stored = deserialize(readFileSync('stored.bin'));
const { wrapper, reserve } = stored;
const wrappersOf = (user) => balanceOf(user.b, wrapper, user.address);
const goldOf = (user) => balanceOf(user.a, gold.address, user.address);

/** Asserts that a response has all that it had before. It may have gained fields. */
function assertKeeps(now, before, path) {
  if (typeof before !== 'object' || before === null) return assert.equal(now, before, path);
  if (Array.isArray(before)) assert.equal(now?.length, before.length, path);
  for (const [key, value] of Object.entries(before)) assertKeeps(now?.[key], value, `${path}.${key}`);
}

step('Every record is still there.');
assert.equal(bridge.address, stored.bridge, "the SDK's bridge");
for (const [path, before] of stored.records) assertKeeps(await get(path), before, path);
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
for (const [user, whole] of moved) await eventually(async () => assert.equal(await wrappersOf(user), amount(whole)));
const locked = [...moved.values()].reduce((sum, whole) => sum + whole, 20);
assert.equal(await balanceOf(holder.a, gold.address, bridge.address), amount(locked));

step('The reserve is withdrawn, and all wrappers go home.');
const withdraw = { address: reserve, abi: reserveAbi, functionName: 'withdraw' };
const localBefore = await balanceOf(funder.b, gold.address, funder.address);
await mined(
  funder.b,
  funder.b.writeContract({ ...withdraw, args: [[wrapper, gold.address], maxUint256, funder.address] }),
);
assert.equal(await balanceOf(funder.b, gold.address, funder.address), localBefore + amount(30));
moved.set(funder, 2 + 20);
const [firstOfHolder] = await Promise.all(
  [...moved].map(async ([user, whole]) => {
    const before = await goldOf(user);
    const args = [BigInt(A), wrapper, amount(whole), user.address];
    const xtId = await includeXt(user.b, asCall({ ...bridge, functionName: 'send', args }));
    assert.equal(await goldOf(user), before + amount(whole));
    return xtId;
  }),
);
assert.equal(await holder.b.readContract({ address: wrapper, abi: erc20Abi, functionName: 'totalSupply' }), 0n);
assert.equal(await balanceOf(holder.a, gold.address, bridge.address), 0n);

step('The position is withdrawn.');
const route = await holder.a.buildRoute({ chainId: B, returnHome: B, returnToken: gold.address, calls: () => [] });
assert.equal(route.account, stored.account);
const last = await includeXt(holder.a, route.call(amount(20)));
const ofB = await holder.a.readContract({ ...bridge, functionName: 'wrapperOf', args: [BigInt(B), gold.address] });
assert.equal(await balanceOf(holder.a, ofB, holder.address), amount(20));

await holder.a.waitForXt({ xtId: last, until: 'FINALIZED' });
writeFileSync('reopened.json', JSON.stringify({ firstOfHolder }));
step('Final.');
