import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeErrorResult, encodeFunctionData, encodePacked, parseAbi, parseTransaction, toHex } from 'viem';
import { XtFailedError, bindingHash, ordersAbi, routerAbi } from '../dist/index.js';
import { A, B, abi, account, addresses, app, id, inSequence, problem, seatTaken, start } from './network.mjs';

const calls = [{ to: app, abi, functionName: 'buy', args: [7n] }];
const serve = { to: addresses.router, data: encodeFunctionData({ abi: routerAbi, functionName: 'serve', args: [[A]] }) };
const now = () => Math.floor(Date.now() / 1000);

/** Prepares as the queue does. The binding fits whatever `change` makes of the response. */
const preparing = (change = () => {}) => (request) => {
  const fees = { nonce: 3, gas: 100_000, maxFeePerGas: 20, maxPriorityFeePerGas: 1 };
  const legs = [...request.legs, { chainId: B, calls: [{ from: request.serveFrom, ...serve }] }]
    .map(({ chainId, calls }) => ({ chainId, transactions: calls.map((call) => ({ ...fees, ...call })) }));
  const binding = { networkId: 'devnet', deadline: request.deadline ?? now() + 600 };
  const response = { wouldCommit: true, legs, binding, unsafeAlone: [] };
  change(response);
  const all = legs.flatMap(({ chainId, transactions }) => transactions.map((each) => (
    { ...each, chainId, value: BigInt(each.value ?? 0) }
  )));
  response.binding.hash = bindingHash('devnet', response.binding.deadline, all);
  return response;
};

test('the binding is that of the vector in docs/spec/xt.md', () => {
  const common = { to: app, nonce: 0, gas: 100_000n, maxFeePerGas: 2n, maxPriorityFeePerGas: 1n };
  const hash = bindingHash('devnet', 1_800_000_000, [
    { ...common, chainId: A, from: '0x9d8a62f656a8d1615c1294fd71e9cfb3e4855a4f' },
    { ...common, chainId: B, from: '0xb595b18c88b1f651ca387489067f855b5c8e6720' },
  ]);
  assert.equal(hash, '0x875efd9eb1329dab54495299b48917ce44747e52e3a823fa6d608328e31d3667');
});

test("a device's slow clock does not refuse an xT", async (t) => {
  const time = now();
  const { client } = await start(t, {
    'xts/prepare': preparing(({ binding }) => (binding.deadline = time + 600)),
    [`/rpc/${A}`]: () => ({ result: { timestamp: toHex(time) } }),
  });
  t.mock.method(Date, 'now', () => (time - 7200) * 1000);
  assert.equal((await client.prepareXt({ calls })).binding.deadline, time + 600);
});

test('sendXt signs the call and the added leg, bound to its own mailbox', async (t) => {
  const otherMailbox = own({ accessList: [{ address: app, storageKeys: [] }] });
  const routes = { 'xts/prepare': preparing(otherMailbox), xts: () => ({ xtId: id(1) }) };
  const { client, sentTo } = await start(t, routes, { apiKey: 'secret' });
  const deadline = now() + 60;

  assert.equal(await client.sendXt({ calls, deadline }), id(1));

  const [{ body, key }] = sentTo('xts');
  assert.equal(key, 'Bearer secret');
  const sent = body.transactions.map(({ rawTransactions: [raw] }) => parseTransaction(raw));
  assert.deepEqual(sent.map(({ chainId, data }) => [chainId, data]), [[A, encodeFunctionData(calls[0])], [B, serve.data]]);
  const hash = bindingHash('devnet', deadline, sent.map((each) => ({ ...each, from: account.address })));
  const entry = { address: addresses.mailbox.toLowerCase(), storageKeys: [hash, toHex(deadline, { size: 32 })] };
  for (const { accessList } of sent) assert.deepEqual(accessList, [entry]);
});

test('equal calls that are prepared alike become different xTs with the same tips', async (t) => {
  const { client, sentTo } = await start(t, { 'xts/prepare': preparing(), xts: () => ({ xtId: id(1) }) });
  const payment = { calls, deadline: now() + 60 };

  await Promise.all([client.sendXt(payment), client.sendXt(payment)]);

  const [one, other] = sentTo('xts').map(({ body }) => body.transactions.flatMap((leg) => leg.rawTransactions));
  assert.notDeepEqual(one, other);
  for (const { nonce, maxPriorityFeePerGas, maxFeePerGas } of [...one, ...other].map((raw) => parseTransaction(raw))) {
    assert.deepEqual([nonce, maxPriorityFeePerGas], [3, 1n]);
    assert.ok(maxFeePerGas >= 20n && maxFeePerGas < 20n + 2n ** 20n);
  }
});

for (const dataSuffix of ['0x8021', { value: '0x8021' }]) {
  test(`a client's dataSuffix as ${typeof dataSuffix} is kept, and hides no plain payment`, async (t) => {
    const { client } = await start(t, { 'xts/prepare': preparing() }, {}, { dataSuffix });
    const data = encodeFunctionData(calls[0]);

    const { transactions, unsafeAlone } =
      await client.prepareXt({ calls: [calls[0], { ...calls[0], dataSuffix: '0x01' }, { to: app, value: 1n }] });

    assert.deepEqual(transactions.map((each) => each.data), [`${data}8021`, `${data}01`, '0x8021', serve.data]);
    assert.deepEqual(unsafeAlone, [{ chainId: A, index: 2 }]);
  });
}

test('sendXt signs and binds an authorization, and nothing if the network drops it', async (t) => {
  const authorization = await account.signAuthorization({ address: app, chainId: A, nonce: 4 });
  const delegating = [{ ...calls[0], authorizationList: [authorization] }];
  const { client, sentTo } = await start(t, { 'xts/prepare': preparing(), xts: () => ({ xtId: id(1) }) });

  await client.sendXt({ calls: delegating });

  const { v: _, ...entry } = authorization;
  assert.deepEqual(sentTo('xts/prepare')[0].body.legs[0].calls[0].authorizationList, [entry]);
  const sent = sentTo('xts')[0].body.transactions.map(({ rawTransactions: [raw] }) => parseTransaction(raw));
  assert.deepEqual(sent.map(({ type }) => type), ['eip7702', 'eip1559']);
  assert.deepEqual(sent[0].authorizationList, [authorization]);

  const dropping = await start(t, { 'xts/prepare': preparing(own({ authorizationList: undefined })) });
  await assert.rejects(dropping.client.sendXt({ calls: delegating }), /binding belongs to other transactions/);
  assert.deepEqual(dropping.signed, []);
});

test('quoteXt decodes each result in the order of the calls, and prices every leg', async (t) => {
  let count = 0;
  const withResults = ({ legs }) => legs.forEach((leg) => {
    leg.results = leg.transactions.map(() => ({ gasUsed: 3800, l1Fee: '5', returnData: id(++count) }));
  });
  const baseFee = (wei) => () => ({ result: { baseFeePerGas: toHex(wei) } });
  const { client, signed } = await start(t, {
    'xts/prepare': preparing(withResults), [`/rpc/${A}`]: baseFee(1), '/rpc/5': baseFee(9), [`/rpc/${B}`]: baseFee(99),
  });

  const { results, fee } = await client.quoteXt({ calls: [calls[0], { chainId: 5, to: app, data: '0x01' }, calls[0]] });

  assert.deepEqual(results, [1n, id(3), 2n]);
  assert.equal(fee, 10_000n * (2n + 2n + 10n + 100n) + 4n * 5n);
  assert.deepEqual(signed, []);
});

test('prepareXt asks again while the network is overloaded', async (t) => {
  const next = inSequence(() => problem(503, 'overloaded'), preparing());
  const { client, sentTo } = await start(t, { 'xts/prepare': (request) => next()(request) });

  await client.prepareXt({ calls });

  assert.equal(sentTo('xts/prepare').length, 2);
});

const viewRequest = (chainId, bytes = 4) =>
  encodePacked(['uint64', 'address', 'address', 'bytes'], [chainId, app, app, `0x${'11'.repeat(bytes)}`]);
const ofRouter = (functionName, ...args) =>
  ({ to: addresses.router, data: encodeFunctionData({ abi: routerAbi, functionName, args }) });
const readViewResults = ofRouter('readViewResults', [viewRequest(B, 848)]);
const runViews = ofRouter('runViews', A, [viewRequest(B, 848)]);
const inFront = (leg, ...more) => ({ legs }) =>
  legs[leg].transactions.unshift(...more.map((call) => ({ ...legs[leg].transactions[0], ...call })));

for (const [name, far] of Object.entries({ alone: [runViews], 'before serve': [runViews, serve] })) {
  test(`sendXt signs readViewResults in front of the call, and runViews ${name}`, async (t) => {
    const withViews = (prepared) => {
      inFront(0, readViewResults)(prepared);
      inFront(1, ...far)(prepared);
      prepared.legs[1].transactions.pop();
    };
    const { client, signed } = await start(t, { 'xts/prepare': preparing(withViews), xts: () => ({ xtId: id(1) }) });

    await client.sendXt({ calls });

    assert.deepEqual(signed.map(({ chainId, data }) => [chainId, data]),
      [[A, readViewResults.data], [A, encodeFunctionData(calls[0])], ...far.map(({ data }) => [B, data])]);
  });
}

test('quoteXt leaves readViewResults and runViews out of the results, but not out of the fee', async (t) => {
  let count = 0;
  const withViews = ({ legs }) => {
    legs.pop();
    legs.forEach((leg, i) => {
      inFront(i, [readViewResults, runViews][i])({ legs });
      leg.results = leg.transactions.map(() => ({ gasUsed: 3800, l1Fee: '0', returnData: id(++count) }));
    });
  };
  const free = () => ({ result: { baseFeePerGas: '0x0' } });
  const { client } = await start(t, { 'xts/prepare': preparing(withViews), [`/rpc/${A}`]: free, [`/rpc/${B}`]: free });

  const { results, fee } = await client.quoteXt({ calls: [calls[0], { ...calls[0], chainId: B }, calls[0]] });

  assert.deepEqual([results, fee], [[2n, 5n, 3n], 50_000n]);
});

const own = (fields) => ({ legs }) => Object.assign(legs[0].transactions[0], fields);
const added = (fields) => ({ legs }) => Object.assign(legs[1].transactions[0], fields);
const createProxy = encodeFunctionData({ abi: routerAbi, functionName: 'createProxy', args: [1n, app] });
const attacks = {
  'another recipient': [own({ to: addresses.permit2 }), /binding belongs to other/],
  'other data': [own({ data: '0x1234' }), /binding belongs to other/],
  'a value': [own({ value: '1' }), /binding belongs to other/],
  'another nonce than the chosen one': [own({ nonce: 9 }), /binding belongs/, { calls: [{ ...calls[0], nonce: 4 }] }],
  'a further transaction': [({ legs }) => legs[0].transactions.push(legs[0].transactions[0]), /does not serve/],
  'a fee above the cap': [own({ maxFeePerGas: 1e13 }), /may cost 1\.000000\d+ ether, and maxFee allows 0.1/],
  'a fee above its own cap': [() => {}, /maxFee allows/, { maxFee: 3_999_999n }],
  'a far deadline': [({ binding }) => (binding.deadline += 3600), /over an hour away/],
  'a later deadline than the chosen one': [({ binding }) => binding.deadline++, /binding belongs/, { deadline: now() }],
  'an added leg for another contract': [added({ to: app }), /does not serve/],
  'an added leg for another function': [added({ data: createProxy }), /does not serve/],
  'an added leg with a value': [added({ value: '1' }), /binding belongs to other/],
  'an added leg on a rollup that has one': [({ legs }) => (legs[1].chainId = A), /two legs/],
  'nine added legs': [({ legs }) => [1, 2, 3, 4, 5, 6, 7, 8].map((chainId) => legs.push({ ...legs[1], chainId })), /many/],
  'an empty added leg': [({ legs }) => legs[1].transactions.pop(), /does not serve/],
  'two calls in front': [inFront(0, readViewResults, readViewResults), /does not serve/],
  'serve in front': [inFront(0, serve), /does not serve/],
  'a post in front': [inFront(0, ofRouter('post', B, app, '0x')), /does not serve/],
  'readViewResults on another contract': [inFront(0, { ...readViewResults, to: app }), /does not serve/],
  'readViewResults with a value': [inFront(0, { ...readViewResults, value: '1' }), /binding belongs/],
  'readViewResults from another sender': [inFront(0, { ...readViewResults, from: app }), /binding belongs/],
  'readViewResults in place of the call': [own(readViewResults), /binding belongs/],
  'readViewResults in an added leg': [inFront(1, ofRouter('readViewResults', [viewRequest(A)])), /does not serve/],
  'runViews behind serve':
    [({ legs: [, leg] }) => leg.transactions.push({ ...leg.transactions[0], ...runViews }), /not serve/],
  'readViewResults with more bytes':
    [inFront(0, { ...readViewResults, data: `${readViewResults.data}00` }), /adds views/],
  'no view request': [inFront(0, ofRouter('readViewResults', [])), /adds views/],
  'nine view requests': [inFront(0, ofRouter('readViewResults', Array(9).fill(viewRequest(B)))), /adds views/],
  'a long view request': [inFront(0, ofRouter('readViewResults', [viewRequest(B, 849)])), /adds views/],
  'a view request for a rollup without a leg':
    [inFront(0, ofRouter('readViewResults', [viewRequest(5)])), /adds views/],
  'runViews for its own rollup': [inFront(1, ofRouter('runViews', B, [viewRequest(B)])), /adds views/],
  "runViews with another rollup's view request": [inFront(1, ofRouter('runViews', A, [viewRequest(A)])), /adds views/],
  'no word on what is unsafe alone': [(response) => delete response.unsafeAlone, /does not say which/],
  'no legs': [({ legs }) => legs.splice(0), /cannot be read/],
};
for (const [name, [change, message, parameters]] of Object.entries(attacks)) {
  test(`nothing is signed if the network prepares ${name}`, async (t) => {
    const { client, signed } = await start(t, { 'xts/prepare': preparing(change) });
    await assert.rejects(client.sendXt({ calls, ...parameters }), { name: 'BadResponseError', message });
    assert.deepEqual(signed, []);
  });
}

const unsafeAlone = [{ chainId: A, index: 1 }];
const unsafe = {
  'a call that does not use the mailbox': [calls[0], (response) => Object.assign(response, { unsafeAlone })],
  'a payment that the network calls safe': [{ to: app, value: 1n }],
};
for (const [name, [call, change]] of Object.entries(unsafe)) {
  test(`${name} is signed only if the caller allows it`, async (t) => {
    const { client, signed } = await start(t, { 'xts/prepare': preparing(change), xts: () => ({ xtId: id(1) }) });
    const parameters = { calls: [...calls, call] };
    const refusal = { name: 'UnsafeAloneError', message: /transaction 1 on rollup 77777/, unsafeAlone };

    await assert.rejects(client.sendXt(parameters), refusal);
    await assert.rejects(client.signXt({ prepared: await client.prepareXt(parameters) }), refusal);
    assert.deepEqual(signed, []);

    assert.equal(await client.sendXt({ ...parameters, allowUnsafeAlone: true }), id(1));
    assert.equal(signed.length, 3);
  });
}

test('signXt refuses a prepared xT that has lost a transaction', async (t) => {
  const { client } = await start(t, { 'xts/prepare': preparing() });
  const prepared = await client.prepareXt({ calls });
  prepared.transactions.pop();
  await assert.rejects(client.signXt({ prepared }), /binding belongs to other/);
});

test("a failure names the rollup, and is decoded with the call's ABI", async (t) => {
  const { client } = await start(t, { 'xts/prepare': () => ({ wouldCommit: false, reason: seatTaken }) });
  await assert.rejects(client.prepareXt({ calls }), {
    name: 'XtFailedError',
    shortMessage: 'Rollup 88888 refused: seat taken (seat number: 7).',
    chainIds: [B],
    revert: { errorName: 'SeatTaken', args: [7n] },
  });
});

test('a failure on a network that traces names the call that failed', async (t) => {
  const failedCall = { chainId: B, address: app, contract: 'Hall', function: 'take', error: 'SeatTaken(seat: 7)' };
  const refusal = () => ({ wouldCommit: false, reason: { ...seatTaken, failedCall } });
  const { client } = await start(t, { 'xts/prepare': refusal });
  await assert.rejects(client.prepareXt({ calls }), {
    shortMessage: 'Rollup 88888 refused in Hall.take: seat taken (seat number: 7).',
    failedCall,
  });
  await assert.rejects(client.prepareXt({ calls: [{ to: app, data: '0x12' }] }), {
    shortMessage: 'Rollup 88888 refused in Hall.take: SeatTaken(seat: 7).',
    metaMessages: ['Docs: docs/apps/sending.md#xtfailederror in the Superblock repository'],
  });
});

const reverts = {
  'Rollup 88888 refused: you would receive 1, and the minimum is 2.':
    encodeErrorResult({ abi: ordersAbi, errorName: 'ReceivedTooLittle', args: [1n, 2n] }),
  'Rollup 88888 refused: sold out.': encodeErrorResult({ abi: parseAbi(['error Error(string)']), args: ['sold out'] }),
  'Rollup 88888 refused: a view of another rollup was not fetched; prepare the xT again, with at most eight views.':
    encodeErrorResult({ abi: routerAbi, errorName: 'ViewMissing', args: [viewRequest(A)] }),
  "Rollup 88888 refused: a view crosses only before the xT's first message; declare that function without view.":
    encodeErrorResult({ abi: routerAbi, errorName: 'ViewAfterMessage' }),
  "Rollup 88888 refused: a call to another rollup ran outside an xT, or through another network's mailbox.":
    encodeErrorResult({
      abi: parseAbi(['error Error(string)']),
      args: ["Superblock: this call crosses rollups. Use the network's wallet RPC or its SDK"],
    }),
  [seatTaken.summary]: seatTaken.revertData,
};
for (const [shortMessage, revertData] of Object.entries(reverts)) {
  test(`without an ABI a simulation says: ${shortMessage}`, async (t) => {
    const reason = { ...seatTaken, revertData };
    const { client } = await start(t, { 'xts/simulate': () => ({ wouldCommit: false, reason }) });
    await assert.rejects(client.simulateXt({ xt: { transactions: [] } }), { shortMessage });
  });
}

test('a refusal has the name of its problem, and an endless response is cut off', async (t) => {
  const { client } = await start(t, {
    xts: () => problem(429, 'signer-limit'),
    'xts/simulate': () => (response) => response.write(' '.repeat(5 << 20)),
  });
  const xt = { transactions: [] };
  await assert.rejects(client.sendXt({ xt }), { name: 'RequestFailedError', status: 429, problem: 'signer-limit' });
  await assert.rejects(client.simulateXt({ xt }), /too large/);
});

const OVERTAKEN = { status: 'ABORTED', reason: { kind: 'VOTED_DOWN', cause: 'MESSAGE_MISSING', chains: [B] } };

const ending = (end) => {
  const { status, reason } = typeof end === 'string' ? { status: end, reason: seatTaken } : end;
  return { xtId: id(1), status, timeline: [{ id: 1, xtId: id(1), event: status, status, results: [], reason }] };
};

/** Plays a queue that reuses every quote, and whose xTs end as given. Each simulation returns another quote. */
async function quoting(t, endings, onRequote = () => {}) {
  let simulations = 0;
  const simulated = (response) => {
    for (const leg of response.legs) leg.results = [{ gasUsed: 1, l1Fee: '0', returnData: id(1) }];
    response.quote = { inbox: [++simulations] };
  };
  const started = await start(t, {
    'xts/prepare': (body) => preparing(body.quote ? (it) => Object.assign(it, { reused: true }) : simulated)(body),
    'xts/prepare?simulate=true': preparing((response) => [simulated, onRequote].map((change) => change(response))),
    'xts?wait=INCLUDED': inSequence(...endings.map(ending)),
    [`/rpc/${A}`]: () => ({ result: {} }),
    [`/rpc/${B}`]: () => ({ result: {} }),
  });
  return { ...started, quote: await started.client.quoteXt({ calls }) };
}

for (const failure of ['ABORTED', 'EXPIRED']) {
  test(`sendXtSync reuses a quote, and quotes again when its xT is ${failure}`, async (t) => {
    const { client, quote, sentTo } = await quoting(t, ['INCLUDED', failure, 'INCLUDED']);

    for (let i = 0; i < 3; i++) assert.equal((await client.sendXtSync({ calls, quote })).status, 'INCLUDED');

    assert.deepEqual(sentTo('xts/prepare').map(({ body }) => body.quote?.inbox[0]), [undefined, 1, 1, 2]);
    assert.equal(sentTo('xts/prepare?simulate=true').length, 1);
    assert.equal(sentTo('xts?wait=INCLUDED').length, 4);
  });
}

for (const [when, endings, onRequote, sent] of [
  ['it was cancelled', ['CANCELLED'], undefined, 1],
  ['the second xT fails too', ['ABORTED'], undefined, 2],
  ['its simulation fails', ['ABORTED'], (response) => Object.assign(response, { wouldCommit: false }), 1],
]) {
  test(`an xT from a quote is not signed again if ${when}`, async (t) => {
    const { client, quote, signed } = await quoting(t, endings, onRequote);

    await assert.rejects(client.sendXtSync({ calls, quote }), { name: 'XtFailedError', xtId: id(1) });

    assert.equal(signed.length, 2 * sent);
  });
}

test('a simulated xT is prepared again only if its messages have changed', async (t) => {
  const { client, signed } = await quoting(t, [OVERTAKEN, 'INCLUDED', 'ABORTED', OVERTAKEN]);

  assert.equal((await client.sendXtSync({ calls })).status, 'INCLUDED');
  assert.equal(signed.length, 2 * 2);
  await assert.rejects(client.sendXtSync({ calls }), { name: 'XtFailedError' });
  assert.equal(signed.length, 2 * 3);
  await assert.rejects(client.sendXtSync({ calls }), { name: 'XtFailedError' });
  assert.equal(signed.length, 2 * 5);
});

test('an aborted xT is final, so its calls are sent again although their nonce has moved', async (t) => {
  const { client, quote } = await quoting(t, ['ABORTED', 'INCLUDED'], ({ legs }) => legs[0].transactions[0].nonce++);
  assert.equal((await client.sendXtSync({ calls, quote })).status, 'INCLUDED');
});

test('only sendXtSync takes a quote, because it sees the xT fail', async (t) => {
  const { client, quote } = await quoting(t, ['INCLUDED']);
  const refusal = { name: 'InvalidInputError', field: 'quote' };

  await assert.rejects(client.sendXt({ calls, quote }), refusal);
  await assert.rejects(client.sendXtSync({ calls, quote: quote.prepared }), refusal);
  await assert.rejects(client.sendXtSync({ xt: { transactions: [] }, quote }), refusal);
});

test("a failure inside a route names the route's call, not a library's selector", () => {
  const routeCall = { number: 3, function: encodeFunctionData(calls[0]).slice(0, 10) };
  const failedCall = { chainId: B, address: app, function: '0x1e6473f9', error: '', routeCall };

  assert.equal(new XtFailedError({ reason: { ...seatTaken, failedCall } }, abi).shortMessage,
    'Rollup 88888 refused in call 3 of the route, buy: seat taken (seat number: 7).');
});
