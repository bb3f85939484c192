// Makes the released network store one of everything, and notes it in stored.bin for reopen.mjs.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { serialize } from 'node:v8';
import { reserveAbi, reserveBytecode } from '@superblock/sdk';
import { maxUint256 } from 'viem';
import * as users from './users.mjs';

const { A, B, amount, asCall, balanceOf, bridge, eventually, get, gold, includeXt, mined, move, order, step } = users;
const { funder, holder, opener, orderer, signer, sponsored, version } = users;

step('The holder locks tokens, and the funder opens a reserve.');
await Promise.all(
  [holder, funder, signer, sponsored].map(({ a }) =>
    mined(a, a.writeContract({ ...gold, functionName: 'approve', args: [bridge.address, maxUint256] })),
  ),
);
// A devnet's own reserves may hold wrappers from its genesis on.
const lockedAtGenesis = await balanceOf(holder.a, gold.address, bridge.address);
await includeXt(holder.a, asCall(move(holder, 10)));
const wrapper = await holder.b.readContract({ ...bridge, functionName: 'wrapperOf', args: [BigInt(A), gold.address] });
const terms = [wrapper, gold.address, 0n, funder.address];
const { contractAddress: reserve } = await mined(
  funder.b,
  funder.b.deployContract({ abi: reserveAbi, bytecode: reserveBytecode, args: terms }),
);
await mined(funder.b, funder.b.writeContract({ ...gold, functionName: 'transfer', args: [reserve, amount(50)] }));

step('The holder opens a position, and an order and a sponsored transaction run.');
const route = await holder.a.buildRoute({
  chainId: B,
  spend: { token: gold.address, amount: amount(20) },
  calls: ({ token }) => [{ reserve, token }],
});
const [, finishedOrder, { transactionHash: finishedTx }] = await Promise.all([
  includeXt(holder.a, route.call()),
  orderer.a.sendOrder(order(orderer, 1)),
  mined(sponsored.wallet, sponsored.wallet.writeContract(move(sponsored, 1))),
]);
await orderer.a.waitForOrder({ ...finishedOrder, until: 'INCLUDED' });
assert.equal(await balanceOf(holder.b, gold.address, route.account), amount(20));

const filledOrder = version > 1 && await users.open(opener, 1);
if (filledOrder) await opener.a.waitForOpenOrder(filledOrder);

step('An xT aborts, and the others become final.');
spawnSync(`${process.env.SUPERBLOCK}/superblock`, ['demo', 'bridge-no-funds']);
const ended = await eventually(async () => {
  const { items } = await get('xts');
  assert.deepEqual(new Set(items.map((xt) => xt.status)), new Set(['ABORTED', 'FINALIZED']));
  return Promise.all(items.map((xt) => get(`xts/${xt.xtId}`)));
});
const final = ended.filter((xt) => xt.status === 'FINALIZED');
const { items: commitments } = await get(`chains/${B}/commitments`);
const paths = [
  ...ended.flatMap(({ xtId }) => [`xts/${xtId}`, `xts/${xtId}/calls`]),
  ...final.flatMap(({ superblock }) => [`superblocks/${superblock}`, `superblocks/${superblock}/proofs/${A}`]),
  ...final.flatMap(({ blocks }) => blocks.map(({ hash }) => `blocks/${hash}`)),
  `relayer/transactions/${finishedTx}`,
  `chains/${B}/commitments/${commitments[0].hash}`,
  ...(filledOrder ? [`orders/${filledOrder.orderId}`] : []),
];
const records = new Map(await Promise.all(paths.map(async (path) => [path, await get(path)])));

step('The publisher runs out of ether, so a superblock stays unpublished.');
await users.fundPublisher(0);
const settledXt = await includeXt(signer.a, asCall(move(signer, 1)));
await signer.a.waitForXt({ xtId: settledXt, until: 'SETTLED' });
const unpublished = await eventually(async () => get(`superblocks/${(await get(`xts/${settledXt}`)).superblock}`));

step('The leader stalls before a decision, so xTs, an order and sponsored transactions wait.');
const signXt = async (user) => user.a.signXt({ prepared: await user.a.prepareXt({ calls: [asCall(move(user, 2))] }) });
const [firstXt, secondXt] = await Promise.all([signXt(signer), signXt(funder)]);
const signedOrder = await orderer.a.signOrder(order(orderer, 2));
const unsentOrder = await orderer.a.signOrder({ ...order(orderer, 4), deadline: Math.floor(Date.now() / 1000) + 3600 });
// No xT can meet this order's minimum, so it is still open at the upgrade.
const unreachable = { chainId: B, token: wrapper, atLeast: amount(1000) };
const openOrder = version > 1 && await users.open(opener, 2, {
  receive: unreachable,
  deadline: Math.floor(Date.now() / 1000) + 75,
});
const nonce = await sponsored.wallet.getTransactionCount(sponsored);
const sendTx = (whole, nonce) => sponsored.wallet.writeContract({ ...move(sponsored, whole), nonce, gas: 1_000_000n });
const failpoint = (record) => `failpoints/slot.decided.${record}`;
const awaitStall = (record) => eventually(() => assert.ok(existsSync(`${failpoint(record)}.reached`), `no ${record}`));
for (const record of ['StartSc', 'Decided']) {
  writeFileSync('pause', 'pause');
  renameSync('pause', failpoint(record));
}
// The relayer can simulate only until the rollups vote, because their next blocks then wait for the decision.
const waitingXts = [await signer.a.sendXt({ xt: firstXt })];
await awaitStall('StartSc');
const sent = Promise.all([
  funder.a.sendXt({ xt: secondXt }),
  orderer.a.sendOrder({ signed: signedOrder }),
  sendTx(2, nonce),
  sendTx(4, nonce + 2),
]);
await eventually(async () => assert.equal((await get('xts')).items.filter((xt) => xt.status === 'QUEUED').length, 4));
rmSync(`${failpoint('StartSc')}.reached`);
await awaitStall('Decided');
const [queuedXt, waitingOrder, nextTx, heldTx] = await sent;
waitingXts.push(queuedXt);
for (const xtId of [...waitingXts, waitingOrder.xtId]) assert.match((await get(`xts/${xtId}`)).status, /QUEUED|STARTED/);
assert.equal((await get(`relayer/transactions/${heldTx}`)).held, true);
assert.equal((await get(`xts/${settledXt}`)).status, 'SETTLED');

writeFileSync(
  'stored.bin',
  serialize({
    records,
    unpublished,
    settledXt,
    waitingXts,
    finishedOrder,
    waitingOrder,
    unsentOrder,
    nextTx,
    heldTx,
    missingNonce: nonce + 1,
    bridge: bridge.address,
    lockedAtGenesis,
    openOrder,
    items: users.storedItems,
    wrapper,
    reserve,
    account: route.account,
  }),
);
step('Stored.');
