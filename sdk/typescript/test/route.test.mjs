import assert from 'node:assert/strict';
import { test } from 'node:test';
import { encodeErrorResult, encodeFunctionData, maxUint256, zeroAddress } from 'viem';
import { XtFailedError, bridgeAbi } from '../dist/index.js';
import { A, B, abi, account, app, bridgeRollup, seatTaken, start } from './network.mjs';

const token = `0x${'70'.repeat(20)}`;
const remote = `0x${'77'.repeat(20)}`;

/** Builds a route on a rollup where the token is at home, and where every call returns one address. */
async function routeOf(t, calls, more) {
  const { client } = await start(t, { [`/rpc/${A}`]: bridgeRollup(remote), [`/rpc/${B}`]: bridgeRollup(remote) });
  return client.buildRoute({ chainId: B, spend: { token, amount: 5n }, calls, ...more });
}

const buy = (seat, more) => ({ to: app, abi, functionName: 'buy', args: [seat], ...more });

test('a route shows its calls, and marks where the offered amount goes', async (t) => {
  const route = await routeOf(t, ({ amount }) => [buy(amount, { token }), buy(7n), buy(7n, { token, amount: 2n })]);
  const [{ calls, returnToken }] = route.call().args;

  assert.deepEqual(calls.map((it) => [it.token, it.amount, it.amountAt]),
    [[token, maxUint256, 4], [zeroAddress, 0n, 0], [token, 2n, 0]]);
  assert.equal(calls[0].data, encodeFunctionData(buy(0n)));
  assert.equal(returnToken, token);
  assert.deepEqual(route.steps.map(({ args, offer }) => [args[0], offer?.amount]),
    [['offered', 'all'], [7n, undefined], [7n, 2n]]);
});

test("a route's failure is decoded with the ABIs of its calls", async (t) => {
  const route = await routeOf(t, () => [buy(7n)]);
  const failedCall = { address: app, function: encodeFunctionData(buy(7n)).slice(0, 10) };

  for (const { abi: ofRoute } of [route.call(), route.order()]) {
    assert.equal(new XtFailedError({ reason: { ...seatTaken, failedCall } }, ofRoute).shortMessage,
      `Rollup 88888 refused in ${app}.buy: seat taken (seat number: 7).`);
  }
});

test('the refusal of a receiver says why, and is decoded', () => {
  const detail = `a payment would be lost: its receiver ${app} is a wrapped token's contract`;
  const revertData = encodeErrorResult({ abi: bridgeAbi, errorName: 'ReceiverCannotSpend', args: [app] });
  const error = new XtFailedError({ reason: { chains: [88888], detail, revertData } });

  assert.equal(error.shortMessage, `Rollup 88888 refused: ${detail}.`);
  assert.equal(error.revert.errorName, 'ReceiverCannotSpend');
});

test('a route refuses an amount that it cannot place', async (t) => {
  await assert.rejects(routeOf(t, ({ amount }) => [buy(amount)]), /names no `token`/);
  const twice = ({ amount }) => [{ to: app, token, data: encodeFunctionData(buy(amount)) + amount.toString(16) }];
  await assert.rejects(routeOf(t, twice), /more than once/);
});

test("an order that spends nothing has the proceeds paid to the user's executor, for the fee", async (t) => {
  const route = await routeOf(t, () => [], { spend: undefined, returnToken: token });

  assert.deepEqual([route.order(1n).feeFromProceeds, route.order(1n).args[0].receiver], [true, remote]);
  assert.equal(route.call(1n).args[0].receiver, account.address);
  assert.throws(() => route.order(), /needs a minimum/);
});

test('a route that neither spends nor returns a token says how to pay for its order', async (t) => {
  const { client } = await start(t, { [`/rpc/${A}`]: bridgeRollup(remote), [`/rpc/${B}`]: bridgeRollup(remote) });
  const route = await client.buildRoute({ chainId: B, calls: () => [buy(7n)] });

  await assert.rejects(client.quoteOrder(route.order()), /pays its fee in a token. Name it as `spend: { token }`/);
});
