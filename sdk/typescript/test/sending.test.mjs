import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inspect } from 'node:util';
import { encodeErrorResult, parseAbi } from 'viem';
import { XtFailedError } from '../dist/index.js';
import { A, B, app, id, inSequence, problem, start, stream } from './network.mjs';

// The test vector in docs/spec/xt.md, "xT ID".
const xt = {
  transactions: [{ chainId: A, rawTransactions: ['0xdead'] }, { chainId: B, rawTransactions: ['0xbeef', '0x01'] }],
};
const xtId = '0x55038f761c5a05bc413d5498dcc4d6721efe1eadb18891e14a1221df9151118d';
const signed = { chainId: A, user: app, permit: { nonce: '1' }, signature: '0x5160' };

const withoutPauses = (t) => t.mock.method(Math, 'random', () => 0);
const failureOf = (promise) => promise.then(() => assert.fail('it succeeded'), (error) => error);

const senders = {
  xts: { send: (client, more) => client.sendXt({ xt, ...more }), sent: xt, field: 'xt' },
  orders: {
    send: async (client, more) => (await client.sendOrder({ signed, ...more })).xtId, sent: signed, field: 'signed',
  },
};
for (const [path, { send, sent, field }] of Object.entries(senders)) {
  test(`an app that stops a post to ${path} can resume it, and its logs show no signature`, async (t) => {
    const stop = new AbortController();
    const { client } = await start(t, { [path]: () => () => stop.abort() });

    for (const limit of [{ signal: stop.signal }, { timeout: 50 }]) {
      const error = await failureOf(send(client, limit));
      assert.deepEqual([error.name, error[field]], ['WaitTimeoutError', sent]);
      assert.doesNotMatch(inspect(error, { depth: 9 }), /0xdead|0x5160/);
    }
  });
}

test("every error of a signed xT has the xT's ID", async (t) => {
  const { client } = await start(t, {
    xts: inSequence(problem(503, 'admission-paused'), () => {}), 'xts/simulate': () => ({ wouldCommit: false }),
  });
  await assert.rejects(client.sendXt({ xt: { ...xt } }), { problem: 'admission-paused', xtId });
  await assert.rejects(client.sendXt({ xt, timeout: 50 }), { name: 'WaitTimeoutError', xtId });
  await assert.rejects(client.simulateXt({ xt }), { name: 'XtFailedError', xtId });
  await assert.rejects(client.waitForXt({ xtId }), { problem: 'not-found', xtId });
});

test('by default, no wait ends while what the user signed can still run', async (t) => {
  const real = setTimeout;
  // Every timer between two minutes and a day fires at once.
  t.mock.method(globalThis, 'setTimeout', (then, millis, ...rest) =>
    real(then, millis > 120_000 && millis <= 86_400_000 ? 0 : millis, ...rest));
  const { client } = await start(t, {
    xts: () => ({ xtId }),
    orders: inSequence({ xtId }, problem(422, 'deadline-too-near')),
    [`xts/${xtId}`]: () => ({ status: 'QUEUED' }),
    [`xts/${xtId}/events`]: () => (response) => real(stream([{ id: 1, status: 'EXPIRED' }]), 50, response),
  });
  await assert.rejects(client.waitForXt({ xtId: await client.sendXt({ xt }) }), { status: 'EXPIRED' });
  await assert.rejects(client.waitForOrder(await client.sendOrder({ signed })), { problem: 'deadline-too-near' });
});

test("the error of an order's timeout resumes the wait, at the order's latest xT", async (t) => {
  withoutPauses(t);
  const { client } = await start(t, {
    orders: () => ({ xtId: id(2) }),
    [`xts/${id(1)}`]: () => () => {},
    [`xts/${id(2)}`]: inSequence(problem(404, 'not-found'), { status: 'BROKEN' }),
  });
  const error = await failureOf(client.waitForOrder({ xtId: id(1), signed, timeout: 50 }));

  assert.deepEqual([error.name, error.xtId], ['WaitTimeoutError', id(1)]);
  await assert.rejects(client.waitForOrder({ signed: error.signed }), { name: 'XtBrokenError', xtId: id(2) });
});

test('a broken xT is not reported as one without effect', async (t) => {
  const { client } = await start(t, { [`xts/${xtId}`]: () => ({ status: 'BROKEN' }) });
  const error = await failureOf(client.waitForXt({ xtId }));
  assert.deepEqual([error.name, error.xtId, error instanceof XtFailedError], ['XtBrokenError', xtId, false]);
});

const hostile = 'a\u001b[2J\u009b\r\u202eb';
const revertData = encodeErrorResult({ abi: parseAbi(['error Error(string)']), args: [hostile] });
const simulation = (reason) => [{ 'xts/simulate': () => ({ reason }) }, (client) => client.simulateXt({ xt })];
const rpcError = (error) => {
  const rollup = ({ method }) => (method === 'eth_call' ? { error } : { result: '0x60' });
  const route = (client) => client.buildRoute({ chainId: B, calls: () => [] });
  return [{ [`/rpc/${A}`]: rollup, [`/rpc/${B}`]: rollup }, route];
};
for (const [name, [routes, act]] of Object.entries({
  'a revert string': simulation({ chains: [B], revertData }),
  'a summary': simulation({ summary: hostile }),
  "a problem's detail": [{ xts: () => problem(422, 'no', { detail: hostile }) }, (client) => client.sendXt({ xt })],
  "a rollup's revert": rpcError({ code: 3, message: 'execution reverted', data: revertData }),
  "a rollup's error": rpcError({ code: -32602, message: hostile }),
})) {
  test(`${name} cannot control a terminal`, async (t) => {
    const error = await failureOf(act((await start(t, routes)).client));
    assert.match(error.message, /a\?\[2J\?\?\?b/);
    for (const text of [error.shortMessage, error.message, inspect(error, { depth: 9 })]) {
      assert.doesNotMatch(text.replaceAll('\n', ''), /\p{Cc}/u);
    }
  });
}
