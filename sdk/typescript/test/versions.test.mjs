// Deploys the real contracts' versions step by step, and checks which one the SDK chooses. The tests run in order.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeDeployData, encodeFunctionData, erc20Abi, pad, parseEther, toHex, zeroAddress } from 'viem';
import { bridgeAbi, getReserveBytecode, reserveAbi, reserveBytecode } from '../dist/index.js';
import {
  a, abi as modelsAbi, b, deployVersion, forwardTo, install, newKey, send, sender, v1, wrapperOn,
} from './anvil.mjs';
import { A, B, abi, account, addresses as v2, app, start } from './network.mjs';

const gold = newKey().address;
await Promise.all([install('Erc2612', gold), install('Erc2612', gold, b), install('Wallet', app)]);

const connect = (t, settings) => start(t, {
  [`/rpc/${A}`]: forwardTo(a),
  [`/rpc/${B}`]: forwardTo(b),
  rollups: () => ({ rollups: [{ chainId: A, active: true }, { chainId: B, active: true }, { chainId: 5 }] }),
  relayer: () => ({ address: sender, spenders: [v1.orders, v2.orders] }),
  'orders/quote': () => ({ fee: '0', leastFee: '0', refundFee: '0', returnData: '0x' }),
}, settings);
const ofBridge = ({ bridge }, functionName, ...args) => ({ address: bridge, abi: bridgeAbi, functionName, args });
const asCall = ({ address, ...call }, value) => ({ to: address, ...call, value });
const accountIn = (version) => a.readContract(ofBridge(version, 'accountOf', A, account.address));
const toB = (more) => ({ chainId: B, spend: { token: gold, amount: 5n }, calls: () => [], ...more });
const sendEther = (version) => ofBridge(version, 'send', B, zeroAddress, 1n, app);
const lacks = (chainId) =>
  ({ name: 'VersionError', chainId, needed: 2, shortMessage: new RegExp(`^Rollup ${chainId}`) });

const returning = (word) => `0x7f${pad(word).slice(2)}60005260206000f3`;
const call = (rollup, account, { address: to, ...rest }) =>
  send({ account, to, data: encodeFunctionData(rest) }, rollup);

/** Locks 10 of a new token on B for A, and returns its wrapper on A and a way to take tokens from the bridge. */
async function lockedOnB(version) {
  const token = newKey().address;
  const ofToken = (functionName, ...args) => ({ address: token, abi: modelsAbi, functionName, args });
  await Promise.all([install('Usdt', token, b), b.setBalance({ address: version.bridge, value: parseEther('1') })]);
  await call(b, sender, ofToken('mint', sender, 10n));
  await call(b, sender, ofToken('approve', version.bridge, 10n));
  await call(b, sender, ofBridge(version, 'send', A, token, 10n, sender));
  const seize = () => call(b, version.bridge, ofToken('transfer', app, 2n));
  return { token, wrapper: await wrapperOn(a, version, B, token), seize };
}

async function reserveOnB(version, bytecode) {
  const args = [await wrapperOn(b, version, A, gold), zeroAddress, 0n, sender];
  const hash = await send({ data: encodeDeployData({ abi: reserveAbi, bytecode, args }) }, b);
  return (await b.getTransactionReceipt({ hash })).contractAddress;
}

test('a rollup without a bridge is named before anything is signed or simulated', async (t) => {
  const { client, signed, sentTo } = await connect(t);
  const order = { ...sendEther(v2), spend: { token: zeroAddress, amount: 1n } };

  await assert.rejects(client.buildRoute(toB()), lacks(A));
  await assert.rejects(client.getRemoteAccount(), lacks(A));
  await assert.rejects(client.buildOpenOrder(order), lacks(A));
  await assert.rejects(client.sendOrder({ ...order, spend: { token: gold } }), lacks(A));
  await assert.rejects(client.sendXt({ calls: [asCall(sendEther(v2), 1n)] }), lacks(A));
  await assert.rejects(client.waitForOpenOrder({ orderId: toHex(1, { size: 32 }) }), lacks(A));
  assert.deepEqual([signed, sentTo('xts/prepare')], [[], []]);
});

test('while only one rollup has version 2, a route uses version 1, and version 2 is refused', async (t) => {
  await Promise.all([deployVersion(1, a).then(() => deployVersion(2, a)), deployVersion(1, b)]);
  const [{ client }, { client: pinned }] = [await connect(t), await connect(t, { version: 2 })];

  const route = await client.buildRoute(toB());
  assert.deepEqual([route.version, route.call().to, route.account], [1, v1.bridge, await accountIn(v1)]);
  await assert.rejects(pinned.buildRoute(toB()), lacks(B));
  await assert.rejects(client.sendXt({ calls: [asCall(sendEther(v2), 1n)] }), lacks(B));
  await assert.rejects(client.buildOpenOrder(sendEther(v2)), lacks(B));

  await deployVersion(2, b);
  assert.equal((await client.buildRoute(toB())).version, 2);
});

test('the mere presence of version 1 selects nothing, and the addresses are those of the contracts', async (t) => {
  const { client } = await connect(t);
  let arrived;
  const route = await client.buildRoute(toB({ calls: ({ token }) => { arrived = token; return []; } }));

  assert.deepEqual([route.call().to, route.account], [v2.bridge, await accountIn(v2)]);
  assert.equal(arrived, await a.readContract(ofBridge(v2, 'wrapperOf', A, gold)));
  assert.equal(await client.getRemoteAccount(), route.account);
  const signed = await client.signOrder({ address: app, abi, functionName: 'buy', args: [7n], spend: { token: gold } });
  assert.equal(signed.spender, v2.orders);
});

test('a second route asks only for what can have changed', async (t) => {
  const { client, sentTo } = await connect(t);
  const count = () => sentTo(`/rpc/${A}`).length + sentTo(`/rpc/${B}`).length;
  await client.buildRoute(toB());
  const before = count();
  await client.buildRoute(toB());
  assert.equal(count() - before, 1);
});

test('a wrapper goes home through the bridge that minted it', async (t) => {
  const { client, sentTo } = await connect(t);
  for (const version of [v1, v2]) {
    const token = await wrapperOn(a, version, B, gold);
    const call = ofBridge(version, 'send', B, token, 1n, sender);

    assert.equal((await client.buildRoute(toB({ spend: { token, amount: 1n } }))).call().to, version.bridge);
    await assert.rejects(client.sendXt({ calls: [asCall(call)] }), { problem: 'not-found' });
    assert.equal(sentTo('xts/prepare').at(-1).body.legs[0].calls[0].to, version.bridge);
    const { spender, order } = await client.signOrder({ ...call, spend: { token } });
    assert.deepEqual([spender, order.app], [version.orders, version.bridge]);
    assert.equal(sentTo('orders/quote').at(-1).body.spender, version.orders);
  }
});

test("a call that names another version's wrapper is refused, and never sent elsewhere", async (t) => {
  const [{ client, signed, sentTo }, { client: pinned }] = [await connect(t), await connect(t, { version: 1 })];
  const mixed = (needed) => ({ name: 'VersionError', needed, chainId: undefined });
  for (const [called, own, needed] of [[v1, v2, 2], [v2, v1, 1]]) {
    const token = await wrapperOn(a, own, B, gold);
    const call = ofBridge(called, 'send', B, token, 1n, app);
    await assert.rejects(client.sendXt({ calls: [asCall(call)] }), mixed(needed));
    await assert.rejects(client.signOrder({ ...call, spend: { token } }), mixed(needed));
  }
  assert.deepEqual([signed, sentTo('xts/prepare')], [[], []]);

  const spend = { token: await wrapperOn(a, v2, B, gold), amount: 1n };
  await assert.rejects(pinned.buildRoute(toB({ spend })), mixed(2));
});

test('a route uses the version of its reserve, or of the wrapper that it offers', async (t) => {
  const { client } = await connect(t);
  const older = await reserveOnB(v1, getReserveBytecode({ version: 1 }));
  const newer = await reserveOnB(v2, reserveBytecode);
  const through = (...reserves) => toB({ calls: ({ token }) => reserves.map((reserve) => ({ reserve, token })) });
  const wrapper = await wrapperOn(b, v1, A, gold);

  const route = await client.buildRoute(through(older));
  assert.deepEqual(route.steps[0].args, [wrapper, 'offered', 0n, await accountIn(v1)]);
  assert.equal((await client.buildRoute(through(newer))).version, 2);
  assert.equal((await client.buildRoute(toB({ calls: () => [{ to: app, data: '0x', token: wrapper }] }))).version, 1);
  await assert.rejects(client.buildRoute(through(older, newer)), { name: 'VersionError' });
  await assert.rejects(client.buildOpenOrder(route.order()), { name: 'VersionError', shortMessage: /opened on chain/ });
});

test('a user keeps their older remote account, unless only the newer one holds what they withdraw', async (t) => {
  const [{ client }, { client: pinned }] = [await connect(t), await connect(t, { version: 2 })];
  const [older, newer] = [await accountIn(v1), await accountIn(v2)];
  await install('Wallet', older, b);
  const withdrawal = toB({ spend: undefined, returnHome: B, returnToken: gold });

  // No deposit bypasses the newest bridge's limits, which both admins must choose.
  for (const rollup of [a, b]) {
    assert.deepEqual([(await client.buildRoute(toB())).version, (await client.buildRoute(withdrawal)).version], [2, 1]);
    await rollup.setCode({ address: v2.mailbox, bytecode: returning(sender) });
    await call(rollup, sender, ofBridge(v2, 'setUnlimitedByDefault', true));
  }
  assert.equal((await client.buildRoute(toB())).account, older);
  assert.deepEqual([await client.getRemoteAccount(), await client.getRemoteAccount({ chainId: B })], [older, older]);
  assert.deepEqual([await pinned.getRemoteAccount(), (await pinned.buildRoute(toB())).account], [newer, newer]);
  assert.equal((await client.buildRoute(withdrawal)).account, older);

  const mint = { abi: [{ ...erc20Abi.find(({ name }) => name === 'transfer'), name: 'mint' }], args: [newer, 1n] };
  await send({ to: gold, data: encodeFunctionData(mint) }, b);
  assert.equal((await client.buildRoute(withdrawal)).account, newer);
});

test('a route for a contract uses its account, and pays it', async (t) => {
  const { client } = await connect(t);
  const route = await client.buildRoute(toB({ sender: app, returnToken: gold }));

  assert.equal(route.account, await a.readContract(ofBridge(v2, 'accountOf', A, app)));
  assert.equal(route.call(1n).args[0].receiver, app);
  assert.throws(() => route.order(1n), /is for the sender/);
});

const reverting = (errorName) => (error) => {
  assert.equal(error.revert?.errorName, errorName, error);
  return true;
};

test('version 1 takes no rebasing token, but lets a position in it be withdrawn', async (t) => {
  const [{ client, sentTo }, { client: pinned }] = [await connect(t), await connect(t, { version: 1 })];
  const token = newKey().address;
  // It responds to every function, and so to `sharesOf`.
  await Promise.all([a, b].map((rollup) => rollup.setCode({ address: token, bytecode: returning('0x01') })));
  const [spend, refusal] = [{ token, amount: 5n }, reverting('RebasingToken')];

  await assert.rejects(client.buildRoute(toB({ spend })), refusal);
  await assert.rejects(pinned.buildRoute(toB({ spend })), refusal);
  await assert.rejects(client.buildRoute(toB({ returnHome: B, returnToken: token })), refusal);
  await assert.rejects(client.sendXt({ calls: [asCall(ofBridge(v1, 'send', B, token, 5n, sender))] }), refusal);
  assert.deepEqual(sentTo('xts/prepare'), []);
  assert.equal((await client.buildRoute(toB({ spend: undefined, returnHome: B, returnToken: token }))).version, 1);
});

test('during a shortfall, version 1 takes no deposit, and its wrappers still go home', async (t) => {
  const { client } = await connect(t);
  const { token, wrapper, seize } = await lockedOnB(v1);
  const purchase = toB({ returnHome: B, returnToken: token });
  assert.equal((await client.buildRoute(purchase)).version, 1);

  await seize();

  await assert.rejects(client.buildRoute(purchase), reverting('TokenShortfall'));
  assert.equal((await client.buildRoute(toB({ spend: { token: wrapper, amount: 5n } }))).version, 1);
});

test('during a shortfall, a wrapper of version 2 goes home only with a minimum', async (t) => {
  const { client } = await connect(t);
  const { token, wrapper, seize } = await lockedOnB(v2);
  const spend = { token: wrapper, amount: 10n };
  const home = ofBridge(v2, 'send', B, wrapper, 10n, sender);
  await client.buildOpenOrder({ ...home, spend });

  await seize();

  const refusal = { name: 'XtFailedError', shortMessage: /holds 8 of the 10/, message: /name a minimum/ };
  await assert.rejects(client.sendXt({ calls: [asCall(home)] }), refusal);
  await assert.rejects(client.buildOpenOrder({ ...home, spend }), refusal);
  await assert.rejects(client.buildRoute(toB({ spend })), refusal);
  await client.buildOpenOrder({ ...home, spend, receive: { chainId: B, token, atLeast: 8n, receiver: sender } });
  await client.buildOpenOrder((await client.buildRoute(toB({ spend, returnToken: gold }))).order(1n));
});
