import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  decodeFunctionData, encodeAbiParameters, encodeEventTopics, encodeFunctionData, encodeFunctionResult, erc20Abi,
  stringify,
} from 'viem';
import { ordersAbi, superblockActions } from '../dist/index.js';
import {
  A, B, abi, account, addresses, app, id, inSequence, overloaded, problem, seatTaken, start, stream, webStorage,
} from './network.mjs';

const token = `0x${'70'.repeat(20)}`;
const relayer = `0x${'88'.repeat(20)}`;
const terms = { address: relayer, spenders: [addresses.orders] };
const quote = { fee: '5', leastFee: '4', returnData: '0x' };
const parameters = {
  address: app,
  abi,
  functionName: 'buy',
  args: [7n],
  spend: { token, amount: 100n },
  receive: { chainId: B, token, atLeast: 90n },
  maxFee: 5n,
};

const allowed = { allowance: 105n };

/** Plays a rollup whose token has these functions. */
const rollup = (functions, logs = []) => ({ id: number, method, params }) => {
  const results = {
    eth_chainId: `0x${A.toString(16)}`,
    eth_getBlockByNumber: { timestamp: '0x60000000' },
    eth_getCode: params?.[0] === addresses.bridge ? '0x60' : '0x',
    eth_getTransactionReceipt: { status: '0x1', blockNumber: '0x1', logs },
  };
  if (method !== 'eth_call') {
    return { id: number, ...(method in results ? { result: results[method] } : { error: { code: -32601 } }) };
  }
  if (params[0].to === addresses.permit2) return { id: number, result: id(0) };
  const { functionName } = decodeFunctionData({ abi: erc20Abi, data: params[0].data });
  return functionName in functions
    ? { id: number, result: encodeFunctionResult({ abi: erc20Abi, functionName, result: functions[functionName] }) }
    : { id: number, error: { code: 3, message: 'execution reverted' } };
};

const executed = (nonce, address = addresses.orders) => ({
  address,
  topics: encodeEventTopics({ abi: ordersAbi, eventName: 'OrderExecuted', args: { user: account.address, nonce, app } }),
  data: encodeAbiParameters([{ type: 'bytes' }], ['0xcafe']),
});
const included = (logs, logsCut = false) => () => (
  { status: 'INCLUDED', results: [{ chainId: A, transactions: [{ hash: id(9), logs, logsCut }] }] }
);

async function relaying(t, functions, more, settings, ofClient) {
  const routes = {
    relayer: () => terms, 'orders/quote': () => quote,
    [`/rpc/${A}`]: rollup(functions), [`/rpc/${B}`]: rollup({}), orders: () => ({ xtId: id(1) }), ...more,
  };
  return { routes, ...await start(t, routes, { apiKey: 'secret', ...settings }, ofClient) };
}

test('an order needs one signature, names Orders as the spender, and pays the fee on top', async (t) => {
  const { client, signed, sentTo } = await relaying(t, allowed);
  await client.sendOrder({ ...parameters, deadline: 1_800_000_000 });

  assert.deepEqual(signed.map(({ message }) => message.spender), [addresses.orders]);
  const [{ body, key }] = sentTo('orders');
  assert.equal(key, undefined);
  assert.deepEqual(body, {
    chainId: A,
    user: account.address,
    spender: addresses.orders,
    permit: { permitted: { token, amount: '105' }, nonce: `${signed[0].message.nonce}`, deadline: '1800000000' },
    order: {
      app,
      data: encodeFunctionData(parameters),
      receiver: account.address,
      receiveChainId: B,
      receiveToken: token,
      receiveAtLeast: '90',
      relayer,
      fee: '5',
      feeFromProceeds: false,
    },
    signature: await account.signTypedData(signed[0]),
  });
});

test('an order may spend nothing but the fee', async (t) => {
  const { client } = await relaying(t, allowed);
  const { permit } = await client.signOrder({ ...parameters, spend: { token } });
  assert.equal(permit.permitted.amount, 5n);
  await assert.rejects(client.signOrder({ ...parameters, spend: undefined }), /pays its fee in a token/);
});

const hostileTerms = {
  'asks for too much': [{ fee: '7', leastFee: '6' }, /its fee is 6, and maxFee allows 5/],
  'asks for a fee that nobody has allowed': [{}, /maxFee allows 0/, { maxFee: undefined }],
  'asks for a negative fee': [{ fee: '-1' }, /cannot be read/],
  'names another spender': [{ spenders: [relayer] }, /does not use the Orders contract/],
};
for (const [name, [change, message, own]] of Object.entries(hostileTerms)) {
  test(`nothing is signed if the relayer ${name}`, async (t) => {
    const { client, signed } = await relaying(t, allowed, {
      relayer: () => ({ ...terms, ...change }),
      'orders/quote': () => ({ ...quote, ...change }),
    });
    await assert.rejects(client.sendOrder({ ...parameters, ...own }), { name: 'BadResponseError', message });
    assert.deepEqual(signed, []);
  });
}

test('the signed fee is the quoted one, or maxFee while that is enough', async (t) => {
  const { client } = await relaying(t, allowed);
  assert.equal((await client.signOrder({ ...parameters, maxFee: 9n })).order.fee, 5n);
  assert.equal((await client.signOrder({ ...parameters, maxFee: 4n })).order.fee, 4n);
});

for (const [status, name] of [[422, 'too-much-gas'], [422, 'token-not-accepted'], [503, 'rollup-unavailable']]) {
  test(`the refusal ${name} comes before any prompt`, async (t) => {
    const { client, signed } = await relaying(t, allowed, { 'orders/quote': () => problem(status, name) });
    await assert.rejects(client.sendOrder(parameters), { name: 'RequestFailedError', problem: name });
    assert.deepEqual(signed, []);
  });
}

test('an order may still commit if one of its tries had no clear response', async (t) => {
  const { client } = await relaying(t, allowed, { orders: inSequence(problem(503, 'unavailable'), overloaded(3600)) });

  const signed = await client.signOrder(parameters);
  await assert.rejects(client.sendOrder({ signed, timeout: 1500 }), { name: 'WaitTimeoutError' });
});

test('an order is followed to its next xT, past a busy relayer, with the same signature', async (t) => {
  const { client, routes, signed, sentTo } = await relaying(t, allowed, {
    orders: inSequence({ xtId: id(1) }, problem(503, 'relayer-busy'), { xtId: id(2) }),
    [`xts/${id(1)}`]: () => ({ status: 'EXPIRED' }),
  });
  const order = await client.sendOrder(parameters);
  routes[`xts/${id(2)}`] = included([executed(order.signed.permit.nonce)]);

  const { xtId, returned } = await client.waitForOrder(order);

  assert.deepEqual([xtId, returned, signed.length], [id(2), '0xcafe', 1]);
  const bodies = sentTo('orders').map(({ body }) => body);
  assert.deepEqual(bodies, Array(3).fill(bodies[0]));
});

test("after an abort the relayer's refusal is decoded with the app's ABI", async (t) => {
  const { client } = await relaying(t, allowed, {
    orders: inSequence({ xtId: id(1) }, problem(422, 'would-fail', { reason: seatTaken })),
    [`xts/${id(1)}`]: () => ({ status: 'ABORTED' }),
  });
  await assert.rejects(client.waitForOrder(await client.sendOrder(parameters)), /88888 refused: seat taken/);
});

test('an order is followed past its commit, until it is included', async (t) => {
  const { client, routes } = await relaying(t, allowed);
  const order = await client.sendOrder(parameters);
  routes[`xts/${id(1)}`] = () => ({ ...included([executed(order.signed.permit.nonce)])(), status: 'COMMITTED' });
  routes[`xts/${id(1)}/events`] = () => stream([{ id: 1, status: 'INCLUDED' }]);
  assert.equal((await client.waitForOrder(order)).status, 'INCLUDED');
});

test('a broken order is not sent again', async (t) => {
  const { client, sentTo } = await relaying(t, allowed, { [`xts/${id(1)}`]: () => ({ status: 'BROKEN' }) });
  await assert.rejects(client.waitForOrder(await client.sendOrder(parameters)), { name: 'XtBrokenError' });
  assert.equal(sentTo('orders').length, 1);
});

test("another order's xT, or an event of another contract, is no success", async (t) => {
  const { client, routes } = await relaying(t, allowed);
  const order = await client.sendOrder(parameters);
  const { nonce } = order.signed.permit;
  routes[`xts/${id(1)}`] = included([executed(nonce ^ 1n), executed(nonce, app)]);
  await assert.rejects(client.waitForOrder(order), /does not hold your order/);
});

test('if the logs are cut, the receipt decides', async (t) => {
  const { client, routes } = await relaying(t, allowed, { [`xts/${id(1)}`]: included([], true) });
  const order = await client.sendOrder(parameters);
  await assert.rejects(client.waitForOrder(order), /does not hold your order/);
  routes[`/rpc/${A}`] = rollup(allowed, [executed(order.signed.permit.nonce)]);
  assert.equal((await client.waitForOrder(order)).returned, '0xcafe');
});

const wouldFail = problem(422, 'would-fail', { reason: seatTaken });
const nonceOf = (sent) => sent.body.permit.nonce;

for (const [when, orders] of [
  ['at once', () => inSequence(wouldFail, { xtId: id(2) })],
  ['after an abort', () => inSequence({ xtId: id(1) }, wouldFail, { xtId: id(2) })],
]) {
  test(`the next order takes the nonce of one that was refused ${when}, so that only one of them can run`, async (t) => {
    const { client, sentTo } = await relaying(t, allowed, {
      orders: orders(), [`xts/${id(1)}`]: () => ({ status: 'ABORTED' }),
    });
    await assert.rejects(client.sendOrder(parameters).then(client.waitForOrder), {
      name: 'OrderRefusedError', problem: 'would-fail', revert: { errorName: 'SeatTaken', args: [7n] },
      shortMessage: /seat taken.* may still run/,
    });
    const refused = nonceOf(sentTo('orders')[0]);

    await Promise.all([client.sendOrder(parameters), client.sendOrder(parameters)]);
    await client.sendOrder(parameters);

    assert.deepEqual(sentTo('orders').slice(-3).map(nonceOf).filter((nonce) => nonce === refused), [refused]);
  });
}

test("a refused order's nonce outlasts a declined prompt, but not the order's acceptance", async (t) => {
  const { client } = await relaying(t, allowed, { orders: inSequence(wouldFail, wouldFail, { xtId: id(1) }) });
  const { signed } = await client.sendOrder(parameters).catch((error) => error);
  t.mock.method(client.account, 'signTypedData', () => Promise.reject(new Error('declined')), { times: 1 });
  await assert.rejects(client.sendOrder(parameters), /declined/);

  const { signed: second } = await client.sendOrder(parameters).catch((error) => error);
  assert.equal(second.permit.nonce, signed.permit.nonce);

  await client.sendOrder({ signed: second });
  assert.notEqual((await client.signOrder(parameters)).permit.nonce, signed.permit.nonce);
});

test('an order that somebody else has run is not reported as one without effect', async (t) => {
  const { client, routes } = await relaying(t, allowed, {
    orders: inSequence({ xtId: id(1) }, problem(422, 'deadline-too-near')),
    [`xts/${id(1)}`]: () => ({ status: 'EXPIRED' }),
  });
  const order = await client.sendOrder(parameters);
  const { nonce } = order.signed.permit;
  const bitmap = encodeAbiParameters([{ type: 'uint256' }], [1n << (nonce % 256n)]);
  const others = routes[`/rpc/${A}`];
  routes[`/rpc/${A}`] = (call) =>
    (call.params?.[0]?.to === addresses.permit2 ? { id: call.id, result: bitmap } : others(call));

  await assert.rejects(client.waitForOrder(order), { name: 'NonceUsedError', signed: order.signed });
  assert.notEqual((await client.signOrder(parameters)).permit.nonce, nonce);
});

test("the relayer's word that a nonce is used counts while the rollup cannot confirm it", async (t) => {
  const reason = { chains: [A], revertData: '0x756688fe' };
  const { client } = await relaying(t, allowed, { orders: () => problem(422, 'would-fail', { reason }) });
  await assert.rejects(client.sendOrder(parameters), { name: 'NonceUsedError' });
});

function newStorage(items = new Map()) {
  return { items, getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value) };
}

test('a stored order stays pending until a wait reports its outcome, and only for its user', async (t) => {
  const { client, routes, network } = await relaying(t, allowed, {}, { storage: newStorage() });
  const { signed: { approval, quote, ...sent } } = await client.sendOrder(parameters);
  await assert.rejects(client.waitForOrder({ signed: sent, timeout: 50 }), { name: 'WaitTimeoutError' });

  assert.deepEqual(client.getPendingOrders(), [sent]);
  assert.deepEqual(superblockActions(network)({ ...client, account: { address: app } }).getPendingOrders(), []);
  routes[`xts/${id(1)}`] = included([executed(sent.permit.nonce)]);
  assert.equal((await client.waitForOrder({ signed: client.getPendingOrders()[0] })).returned, '0xcafe');
  assert.deepEqual(client.getPendingOrders(), []);
});

test('after a reload, a refused order is not resumed, and the next order takes its nonce', async (t) => {
  const storage = newStorage();
  const before = await relaying(t, allowed, { orders: () => wouldFail }, { storage });
  const { signed } = await before.client.sendOrder(parameters).catch((error) => error);

  // The SDK's memory is kept by URL, so another server with the same stored orders stands for a reload.
  const [stored] = storage.items.values();
  const { items, setItem } = newStorage();
  const reloaded = { setItem, getItem: (key) => items.get(key) ?? stored };
  const { client } = await relaying(t, { allowance: 210n }, {}, { storage: reloaded });
  assert.deepEqual(client.getPendingOrders(), []);
  const next = await Promise.all([client.signOrder(parameters), client.signOrder(parameters)]);
  assert.equal(next.filter(({ permit }) => permit.nonce === signed.permit.nonce).length, 1);
});

test('an order is in localStorage by default, as soon as it is signed', async (t) => {
  const original = Object.getOwnPropertyDescriptor(globalThis, 'localStorage');
  Object.defineProperty(globalThis, 'localStorage', { value: webStorage(), configurable: true });
  t.after(() => Object.defineProperty(globalThis, 'localStorage', original));
  const { client } = await relaying(t, allowed);
  const { client: without } = await relaying(t, allowed, {}, { storage: null });

  const { signature } = await client.signOrder(parameters);
  await without.signOrder(parameters);

  assert.deepEqual(client.getPendingOrders().map((order) => order.signature), [signature]);
  assert.equal(localStorage.length, 1);
});

test('a signature that comes after the caller has given up is not stored', async (t) => {
  const { client } = await relaying(t, allowed, {}, { storage: webStorage() });
  const stop = new AbortController();
  t.mock.method(client.account, 'signTypedData', (message) => {
    stop.abort();
    return account.signTypedData(message);
  }, { times: 1 });
  await assert.rejects(client.signOrder({ ...parameters, signal: stop.signal }), { name: 'AbortError' });

  const { signature } = await client.signOrder(parameters);
  assert.deepEqual(client.getPendingOrders().map((order) => order.signature), [signature]);
});

test("a tab that has not seen another tab's write yet does not overwrite its order", async (t) => {
  const storage = webStorage();
  const { client, network } = await relaying(t, allowed, {}, { storage });
  const late = { ...webStorage(), setItem: storage.setItem, removeItem: storage.removeItem };

  await client.sendOrder(parameters);
  await superblockActions({ ...network, storage: late })(client).sendOrder(parameters);

  assert.equal(client.getPendingOrders().length, 2);
});

test('a nonce that was refused in another tab is taken over, but not after that tab has used it', async (t) => {
  const storage = webStorage();
  const { client, routes } = await relaying(t, allowed, { orders: () => wouldFail }, { storage });
  const refuse = async () => (await client.sendOrder(parameters).catch((error) => error)).signed.permit.nonce;
  const nonce = await refuse();
  const written = [...storage.items];

  storage.items.clear();
  assert.notEqual(await refuse(), nonce);

  storage.items.clear();
  for (const [key, value] of written) storage.setItem(key, value);
  routes.orders = () => ({ xtId: id(1) });
  assert.equal((await client.sendOrder(parameters)).signed.permit.nonce, nonce);
  assert.notEqual((await client.sendOrder(parameters)).signed.permit.nonce, nonce);
});

test("the refusal of an order does not remove another tab's order with its nonce", async (t) => {
  const orders = inSequence({ xtId: id(1) }, problem(409, 'nonce-taken'));
  const { client } = await relaying(t, allowed, { orders }, { storage: webStorage() });
  const { signed } = await client.sendOrder(parameters);

  await assert.rejects(client.sendOrder({ signed: { ...signed, signature: '0x01' } }), { problem: 'nonce-taken' });

  assert.deepEqual(client.getPendingOrders().map((order) => order.signature), [signed.signature]);
});

test('no number of newer orders displaces one that can still run', async (t) => {
  const { client } = await relaying(t, allowed, {}, { storage: webStorage() });
  const signatures = [];
  for (let i = 0; i < 34; i++) signatures.push((await client.sendOrder(parameters)).signed.signature);
  assert.deepEqual(client.getPendingOrders().map((order) => order.signature), signatures);
});

test('the one list in which an earlier release stored all orders still opens', async (t) => {
  const storage = webStorage();
  const { client, routes, network } = await relaying(t, allowed, {}, { storage });
  const [sent, refused] = [await client.signOrder(parameters), await client.signOrder(parameters)];
  storage.items.clear();
  storage.setItem(`superblock orders ${network.url} ${network.mailbox} ${A} ${account.address}`.toLowerCase(),
    stringify([{ signed: sent, isRefused: false }, { signed: refused, isRefused: true }]));

  const [signed, ...others] = client.getPendingOrders();
  assert.deepEqual([signed.permit, signed.order, others], [sent.permit, sent.order, []]);
  routes[`xts/${id(1)}`] = included([executed(sent.permit.nonce)]);
  await client.waitForOrder({ signed });
  assert.deepEqual(client.getPendingOrders(), []);
  assert.equal((await client.signOrder(parameters)).permit.nonce, refused.permit.nonce);
});

test("a signed order keeps its client's dataSuffix, and its quote checks the minimum", async (t) => {
  const { client, sentTo } = await relaying(t, allowed, {}, {}, { dataSuffix: '0x8021' });
  const { order } = await client.signOrder(parameters);

  const [{ body: { data, receive } }] = sentTo('orders/quote');
  assert.deepEqual([order.data, data], Array(2).fill(`${encodeFunctionData(parameters)}8021`));
  assert.deepEqual(receive, { chainId: B, token, atLeast: '90', receiver: account.address });
});

test('a storage that is damaged or full fails no order', async (t) => {
  for (const stored of ['{', '7', '[{"signed":{"permit":{}}}]']) {
    const storage = { getItem: () => stored, setItem: () => assert.fail('The quota is exceeded.') };
    const { client } = await relaying(t, allowed, {}, { storage });
    assert.deepEqual([(await client.sendOrder(parameters)).xtId, client.getPendingOrders().length], [id(1), 1]);
  }
});

/** Plays a rollup on which only the user has no code. */
const withContracts = (request) => (request.method === 'eth_getCode' && request.params[0] !== account.address
  ? { id: request.id, result: '0x60' }
  : rollup(allowed)(request));

test('an order carries its quote to the relayer, and later orders of its shape need no other', async (t) => {
  const gas = { chainId: A };
  const quoted = () => ({ ...quote, returnData: id(1), quote: gas });
  const { client, sentTo } = await relaying(t, allowed, {
    [`/rpc/${A}`]: withContracts, 'orders/quote': quoted,
  });
  await client.sendOrder(parameters);
  const shown = await client.quoteOrder(parameters);

  await client.sendOrder({ ...parameters, quote: shown, args: [8n], spend: { token, amount: 50n } });

  assert.equal(sentTo('orders/quote').length, 2);
  assert.equal(sentTo('relayer').length, 2);
  assert.deepEqual(sentTo('orders').map(({ body }) => [body.quote, body.order.fee]), [[gas, '5'], [gas, '5']]);
  await client.sendOrder({ ...parameters, quote: shown, address: token });
  assert.equal(sentTo('orders/quote').length, 3);
  await assert.rejects(client.sendOrder({ ...parameters, quote: shown, maxFee: 3n }), /maxFee allows 3/);
  await assert.rejects(client.sendOrder({ ...parameters, quote: 5n }), { field: 'quote' });
});

test("an order's quote is renewed when it is old, or when its fee was too low", async (t) => {
  const { client, routes, sentTo } = await relaying(t, allowed, {
    [`/rpc/${A}`]: withContracts,
    'orders/quote': () => ({ ...quote, returnData: id(1) }),
  });
  const quoted = { ...parameters, quote: await client.quoteOrder(parameters) };
  routes.orders = inSequence(problem(422, 'fee-too-low'), { xtId: id(1) });
  await assert.rejects(client.sendOrder(quoted), { problem: 'fee-too-low' });

  await client.sendOrder(quoted);
  await client.sendOrder(quoted);
  assert.equal(sentTo('orders/quote').length, 2);
  const later = Date.now() + 30_001;
  t.mock.method(Date, 'now', () => later);
  await client.sendOrder(quoted);
  assert.equal(sentTo('orders/quote').length, 3);
});
