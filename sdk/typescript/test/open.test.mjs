// Opens, fills and refunds on-chain orders with the real Orders on anvil, beside a relayer that the test plays.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  createClient, decodeFunctionData, encodeErrorResult, encodeFunctionData, erc20Abi, http, parseEther, parseGwei,
  zeroAddress,
} from 'viem';
import { bridgeAbi, superblockActions } from '../dist/index.js';
import { a, abi, b, deployVersion, forwardTo, install, newKey, send, sender, write } from './anvil.mjs';
import {
  A, B, abi as shopAbi, account, addresses, app, id, problem, seatTaken, start, stream, webStorage,
} from './network.mjs';

const { address: me } = account;
const { orders } = addresses;
const [shop, gold] = [newKey().address, newKey().address];
await Promise.all([a, b].map((rollup) => deployVersion(2, rollup)));
await a.setBalance({ address: me, value: parseEther('100') });
await a.setCode({ address: shop, bytecode: '0x604260005260206000f3' }); // It takes any call, and returns 0x42.
await install('Usdt', gold);
await write(gold, 'mint', me, 1000n);

const purchase = {
  address: shop, abi: shopAbi, functionName: 'buy', args: [7n], spend: { token: zeroAddress, amount: 100n }, maxFee: 5n,
};

async function connect(t, quote) {
  const routes = {
    [`/rpc/${A}`]: forwardTo(a),
    [`/rpc/${B}`]: forwardTo(b),
    relayer: () => ({ address: sender, spenders: [orders] }),
    'orders/quote': () => ({ fee: '5', leastFee: '4', refundFee: '2', returnData: id(42), ...quote }),
  };
  const started = await start(t, routes, { storage: webStorage() });
  const build = (more) => started.client.buildOpenOrder({ ...purchase, ...more });
  /** Fills an order, and has the network report that as an xT. */
  const fill = async ({ calls }, xtId = id(1)) => report(await write(orders, 'fill', me, termsOf(calls)), xtId);
  async function report(hash, xtId) {
    const { logs } = await a.request({ method: 'eth_getTransactionReceipt', params: [hash] });
    const xt = { xtId, status: 'INCLUDED', results: [{ chainId: A, transactions: [{ hash, logs }] }] };
    routes[`xts/${xtId}`] = () => xt;
    routes[`xts?hash=${hash}`] = () => ({ items: [{ ...xt, results: undefined }] });
    return hash;
  }
  return { ...started, routes, build, fill, report };
}

const termsOf = (calls) => decodeFunctionData({ abi, data: calls.at(-1).data }).args[0];
async function open({ calls }) {
  let hash;
  for (const call of calls) hash = await send({ account: me, ...call });
  return hash;
}
async function expire({ fillDeadline }) {
  await a.setNextBlockTimestamp({ timestamp: BigInt(fillDeadline + 1) });
  await a.mine({ blocks: 1 });
}
async function until(isDone) {
  while (!isDone()) await sleep(10);
}

test('an order spends ether with one call, and is followed by its hash', async (t) => {
  const { client, routes, build, fill, signed, sentTo } = await connect(t);
  const quote = await client.quoteOrder({ ...purchase, onchain: true });
  const order = await build({ quote });

  assert.deepEqual([quote.result, quote.fee, quote.refundFee, order.fee, order.refundFee], [0x42n, 5n, 2n, 5n, 2n]);
  assert.deepEqual(sentTo('orders/quote').map(({ body }) => [body.onchain, body.token]),
    [[true, zeroAddress], [true, zeroAddress]]);
  assert.deepEqual(order.calls.map(({ to, value }) => [to, value]), [[orders, 105n]]);
  const hash = await open(order);
  delete routes[`xts?hash=${await fill(order)}`];
  routes[`orders/${order.orderId}`] = () => ({ status: 'FILLED', xtId: id(1) });

  const { xtId, orderId, returned } = await client.waitForOpenOrder({ hash });
  assert.deepEqual([xtId, orderId, returned, signed], [id(1), order.orderId, id(42), []]);
  assert.equal(await a.getBalance({ address: shop }), 100n);
});

test('an order that would fail is not built, even with a recent quote', async (t) => {
  const { client, routes, build } = await connect(t);
  const quote = await client.quoteOrder({ ...purchase, onchain: true });
  routes['orders/quote'] = () => problem(422, 'would-fail', { reason: seatTaken });
  await assert.rejects(build({ quote }), { name: 'XtFailedError', shortMessage: /seat taken/ });
});

const tooLittle = problem(422, 'would-fail', {
  reason: { chains: [A], revertData: encodeErrorResult({ abi, errorName: 'ReceivedTooLittle', args: [1n, 9n] }) },
});

test('an order whose minimum is out of reach is built only as a limit order', async (t) => {
  const { client, routes, build } = await connect(t);
  const reachable = routes['orders/quote'];
  routes['orders/quote'] = ({ receive }) => (receive ? tooLittle : reachable());
  const receive = { chainId: A, token: gold, atLeast: 9n };
  const refusal = { name: 'XtFailedError', shortMessage: /you would receive 1, and the minimum is 9/ };

  await assert.rejects(client.quoteOrder({ ...purchase, receive, onchain: true }), refusal);
  await assert.rejects(build({ receive }), refusal);
  await assert.rejects(build({ receive, inBatch: true }), refusal);
  assert.deepEqual(client.getPendingOrders(), []);
  await client.quoteOrder({ ...purchase, receive, onchain: true, limitOrder: true });
  assert.equal(termsOf((await build({ receive, limitOrder: true })).calls).order.receiveAtLeast, 9n);
  await build({ receive: { ...receive, atLeast: 0n } });
});

test("an order may rely on its batch's earlier calls, and then offers maxFee", async (t) => {
  const { routes, build } = await connect(t);
  routes['orders/quote'] = () => problem(422, 'balance-too-low');
  await assert.rejects(build(), { problem: 'balance-too-low' });
  const { fee, refundFee } = await build({ inBatch: true, maxFee: 8n });
  assert.deepEqual([fee, refundFee], [8n, 8n]);

  routes['orders/quote'] = () => problem(422, 'token-not-accepted');
  await assert.rejects(build({ inBatch: true }), { problem: 'token-not-accepted' });
});

test('an on-chain order is pending from before its transaction until a wait reports its outcome', async (t) => {
  const { client, build, fill } = await connect(t);
  const [{ abi: _, ...filled }, unsent] = [await build(), await build()];
  assert.deepEqual(client.getPendingOrders()[0], filled);
  await open(filled);
  await assert.rejects(client.waitForOpenOrder({ ...filled, timeout: 1 }), { name: 'WaitTimeoutError' });
  await fill(filled);
  await expire(unsent);

  const [first, second] = client.getPendingOrders();
  assert.equal((await client.waitForOrder({ signed: first })).xtId, id(1));
  await assert.rejects(client.waitForOrder({ signed: second }), { name: 'OrderNotOpenedError' });
  assert.deepEqual(client.getPendingOrders(), []);
});

test("an empty signed order with an order's ID as its nonce does not pass for that order", async (t) => {
  const { client, routes, build, fill, report, signed, sentTo } = await connect(t, { fee: '0', leastFee: '0' });
  const order = await build();
  await open(order);
  const twin = await client.signOrder({ ...purchase, spend: { token: gold } });
  const permit = { ...twin.permit, nonce: BigInt(order.orderId) };
  const signature = await account.signTypedData({ ...signed[0], message: { ...signed[0].message, ...permit } });
  await report(await write(orders, 'execute', me, permit, twin.order, signature, '0x'), id(2));
  routes[`orders/${order.orderId}`] = () => ({ status: 'FILLED', xtId: id(2) });

  let hasEnded = false;
  const waiting = client.waitForOpenOrder(order).finally(() => { hasEnded = true; });
  await until(() => hasEnded || sentTo(`orders/${order.orderId}`).length > 1);
  assert.equal(hasEnded, false);
  await fill(order);
  assert.equal((await waiting).xtId, id(1));
});

test('a token gets an exact approval whatever it has today, after a reset if it is like USDT', async (t) => {
  const { build } = await connect(t);
  const inGold = () => build({ spend: { token: gold, amount: 100n } });
  const approved = ({ calls }) =>
    calls.slice(0, -1).map(({ data }) => decodeFunctionData({ abi: erc20Abi, data }).args);
  const approve = (amount) =>
    send({ account: me, to: gold, data: encodeFunctionData({ abi, functionName: 'approve', args: [orders, amount] }) });

  assert.deepEqual(approved(await inGold()), [[orders, 105n]]);
  await approve(9n);
  const order = await inGold();
  assert.deepEqual(approved(order), [[orders, 0n], [orders, 105n]]);
  await open(order);
  await approve(105n);
  const batch = [await inGold(), await inGold()];
  for (const each of batch) await open(each);
});

test("a relayer cannot keep the input as a refund's fee, and a deadline must be one that Orders takes", async (t) => {
  const { build } = await connect(t, { refundFee: '100' });
  const fromProceeds = { feeFromProceeds: true, receive: { chainId: A, token: gold, atLeast: 1n }, maxFee: 1000n };
  const refundFeeOf = async (more) => termsOf((await build(more)).calls).refundFee;
  assert.deepEqual([await refundFeeOf(), await refundFeeOf(fromProceeds)], [5n, 0n]);
  assert.deepEqual([await refundFeeOf({ maxRefundFee: 0n }), await refundFeeOf({ maxRefundFee: 999n })], [0n, 5n]);
  assert.equal(await refundFeeOf({ ...fromProceeds, maxRefundFee: 7n }), 7n);
  const now = Number((await a.getBlock()).timestamp);
  await assert.rejects(build({ deadline: now + 8 * 86_400 }), { field: 'deadline', shortMessage: /seven days/ });
  await assert.rejects(build({ deadline: now + 30 }), { field: 'deadline', shortMessage: /60 seconds/ });
});

test('a signed order cannot spend ether, but its fee may come from proceeds in ether', async (t) => {
  const { client, sentTo } = await connect(t);
  await assert.rejects(client.signOrder(purchase), /buildOpenOrder/);

  const receive = { chainId: A, token: zeroAddress, atLeast: 1n };
  const { permit } = await client.signOrder({ ...purchase, spend: undefined, receive, feeFromProceeds: true });
  assert.deepEqual(permit.permitted, { token: zeroAddress, amount: 0n });
  assert.equal(sentTo('orders/quote')[0].body.proceedsToken, zeroAddress);
});

test('a smart account that is not deployed yet does not pay its own address on another rollup', async (t) => {
  const { network, client: { chain } } = await connect(t);
  const smart = { type: 'smart', address: newKey().address };
  const client = createClient({ account: smart, chain, transport: http() }).extend(superblockActions(network));
  const args = [B, zeroAddress, 100n, smart.address];
  const order = { ...purchase, address: addresses.bridge, abi: bridgeAbi, functionName: 'send', args };
  await assert.rejects(client.buildOpenOrder(order), { problem: 'no-receiver' });
});

test('the rollup finds the xT while the relayer is down or lies', async (t) => {
  const { client, routes, build, fill, sentTo } = await connect(t);
  const [order, other] = [await build(), await build()];
  await open(other);
  await fill(other, id(2));
  routes[`xts/${id(3)}`] = () => ({ xtId: id(3), status: 'BROKEN', results: [] });
  const lies = [{ status: 'REFUNDED' }, { status: 'FILLED', xtId: id(2) }, { status: 'FILLED', xtId: id(3) }];
  routes[`orders/${order.orderId}`] = () => lies.shift() ?? problem(503, 'unavailable');

  const waiting = client.waitForOpenOrder({ orderId: order.orderId });
  await open(order);
  await until(() => sentTo(`orders/${order.orderId}`).length > 3);
  await fill(order);
  assert.equal((await waiting).xtId, id(1));
});

test('an order that has run without a known xT ends the wait, and is not reported as lost', async (t) => {
  const { client, routes, build, fill } = await connect(t);
  const order = await build();
  await open(order);
  const hash = await fill(order);
  routes[`xts?hash=${hash}`] = () => ({ items: [] });
  await expire(order);

  await assert.rejects(client.waitForOpenOrder(order), { name: 'BadResponseError', shortMessage: /has run in/ });
});

test("a refund ends the wait, after an outage of the rollup, and with the relayer's reason", async (t) => {
  const { client, routes, build } = await connect(t);
  const order = await build();
  const hash = await open(order);
  routes[`orders/${order.orderId}`] = () => ({ status: 'OPEN', reason: 'it fails', revertData: seatTaken.revertData });
  await assert.rejects(client.waitForOpenOrder({ ...order, timeout: 1 }), { name: 'WaitTimeoutError' });
  await expire(order);
  await write(orders, 'refund', order.orderId, sender);
  let failures = 5;
  routes[`/rpc/${A}`] = (body) => (failures-- > 0 ? problem(503, 'unavailable') : forwardTo(a)(body));

  await assert.rejects(client.waitForOpenOrder({ ...order, hash }), {
    name: 'OrderRefundedError', orderId: order.orderId, reason: 'it fails', shortMessage: /seat taken/,
  });
});

test('an order that nobody refunds ends the wait with the calls that recover it', async (t) => {
  const { client, routes, build } = await connect(t);
  const [frozen, forgotten] = [await build(), await build()];
  await open(frozen);
  await open(forgotten);
  routes[`orders/${frozen.orderId}`] = () => ({ status: 'OPEN', refundProblem: 'The user is frozen.' });
  await assert.rejects(client.waitForOpenOrder({ ...frozen, timeout: 300 }), { name: 'WaitTimeoutError' });

  await expire(forgotten);
  const stuck = await client.waitForOpenOrder(frozen).catch((error) => error);
  assert.deepEqual([stuck.name, stuck.orderId], ['OrderStuckError', frozen.orderId]);
  assert.match(stuck.shortMessage, /is frozen/);
  await assert.rejects(client.waitForOpenOrder({ ...forgotten, timeout: 300 }), { name: 'WaitTimeoutError' });
  await expire({ fillDeadline: forgotten.fillDeadline + 300 });
  await assert.rejects(client.waitForOpenOrder(forgotten), { name: 'OrderStuckError', refundProblem: undefined });
  assert.equal(client.getPendingOrders().length, 2);

  const receiver = newKey().address;
  await open({ calls: stuck.callsTo(receiver) });
  assert.equal(await a.getBalance({ address: receiver }), 105n);
  await assert.rejects(client.waitForOpenOrder(frozen), { name: 'OrderRefundedError' });
});

test("a wait takes the relayer's reports from one stream", async (t) => {
  const { client, routes, build, fill, sentTo } = await connect(t);
  const order = await build();
  await open(order);
  let events;
  routes[`orders/${order.orderId}/events`] = () => (response) => {
    events = response;
    stream([{ status: 'OPEN' }])(events);
  };

  const waiting = client.waitForOpenOrder(order);
  await until(() => events);
  await fill(order);
  stream([{ status: 'FILLED', xtId: id(1) }])(events);

  assert.equal((await waiting).xtId, id(1));
  assert.equal(sentTo(`orders/${order.orderId}/events`).length, 1);
});

test("among a bundle's orders, the user or the ID selects one", async (t) => {
  const { client, routes, build, fill } = await connect(t);
  const [first, second] = [await build(), await build()];
  const receiptOf = (hash) => a.request({ method: 'eth_getTransactionReceipt', params: [hash] });
  const hashes = [await open(first), await send(first.calls[0]), await open(second)];
  const receipts = await Promise.all(hashes.map(receiptOf));
  const bundle = (...parts) => {
    const result = { ...receipts[0], logs: parts.flatMap((index) => receipts[index].logs) };
    routes[`/rpc/${A}`] = (body) => (body.method === 'eth_getTransactionReceipt' ? { result } : forwardTo(a)(body));
    return { hash: id(9) };
  };
  await fill(first);
  await fill(second, id(2));

  assert.equal((await client.waitForOpenOrder(bundle(1, 2))).xtId, id(2));
  await assert.rejects(client.waitForOpenOrder(bundle(0, 1, 2)), { field: 'orderId', shortMessage: /several/ });
  assert.equal((await client.waitForOpenOrder({ ...bundle(0, 1, 2), orderId: first.orderId })).xtId, id(1));
  await assert.rejects(client.waitForOpenOrder(bundle(1)), { name: 'OrderNotOpenedError', problem: 'no-order' });
});

test('a transaction that reverts or never comes has opened nothing', async (t) => {
  const { client, build } = await connect(t);
  const order = await build();
  const hash = await a.sendTransaction({ ...order.calls[0], account: me, chain: null, value: 1n, gas: 500_000n });

  await assert.rejects(client.waitForOpenOrder({ hash }), { name: 'OrderNotOpenedError', problem: 'reverted' });
  await expire(order);
  await assert.rejects(client.waitForOpenOrder(order), { name: 'OrderNotOpenedError', problem: 'expired' });
});

for (const isCancelled of [false, true]) {
  test(`a transaction is followed when its wallet ${isCancelled ? 'cancels it' : 'speeds it up'}`, async (t) => {
    const { client, build, fill, sentTo } = await connect(t);
    const order = await build();
    const nonce = await a.getTransactionCount({ address: me });
    const sendWith = (gwei, call) =>
      a.sendTransaction({ ...call, account: me, chain: null, nonce, gas: 500_000n, gasPrice: parseGwei(gwei) });
    await a.setAutomine(false);
    const outcome = client.waitForOpenOrder({ hash: await sendWith('2', order.calls[0]) }).catch((error) => error);
    await until(() => sentTo(`/rpc/${A}`).some(({ body }) => body.method === 'eth_getTransactionCount'));

    await sendWith('4', isCancelled ? { to: app } : order.calls[0]);
    await a.mine({ blocks: 1 });
    await a.setAutomine(true);
    if (!isCancelled) await fill(order);

    const { xtId, problem: why } = await outcome;
    assert.deepEqual([xtId, why], isCancelled ? [undefined, 'replaced'] : [id(1), undefined]);
  });
}
