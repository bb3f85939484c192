// Deploys the real contracts' versions step by step, and checks which one the SDK chooses. The tests run in order.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeDeployData, encodeFunctionData, erc20Abi, toHex, zeroAddress } from 'viem';
import { bridgeAbi, getReserveBytecode, reserveAbi, reserveBytecode } from '../dist/index.js';
import { a, b, deployVersion, forwardTo, install, newKey, send, sender, v1, wrapperOn } from './anvil.mjs';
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
