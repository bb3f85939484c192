import assert from 'node:assert/strict';
import { test } from 'node:test';
import { erc20Abi } from 'viem';
import { devnet, getAddresses, superblockActions } from '../dist/index.js';
import { A, B, abi, addresses, app, bridgeRollup, id, start } from './network.mjs';

const typo = addresses.permit2.replace(/3$/, '4');
const call = { to: app, abi, functionName: 'buy', args: [7n] };
const spend = { token: app, amount: 1n };
const receive = { chainId: B, token: app, atLeast: 1n };

const xt = (more) => (client) => client.sendXt({ calls: [call], ...more });
const second = (more) => xt({ calls: [call, more] });
const order = (more) => (client) =>
  client.sendOrder({ address: app, abi, functionName: 'buy', args: [7n], spend, ...more });
const open = (more) => (client) =>
  client.buildOpenOrder({ address: app, abi, functionName: 'buy', args: [7n], spend, ...more });
const route = (more) => (client) => client.buildRoute({ chainId: B, spend, calls: () => [], ...more });
const step = (more) => route({ calls: () => [more] });

const mistakes = [
  ['calls[1].to', /checksum/, second({ to: typo, value: 1n })],
  ['calls[1].from', /checksum/, second({ ...call, from: typo })],
  ['calls[1].to', /missing/, second({ value: 1n })],
  ['calls[1].to', /missing/, second({ to: undefined, data: '0x1234' })],
  ['calls[1].to', /missing/, second({ abi, functionName: 'buy', args: [7n] })],
  ['calls[1].address', /`to`/, second({ ...call, address: addresses.bridge })],
  ['calls[1].input', /not a known field/, second({ to: app, input: '0x1234' })],
  ['calls[1].authorizationList[0].yParity', /missing/,
    second({ ...call, authorizationList: [{ address: app, chainId: B, nonce: 0 }] })],
  ['authorizationList', /not a known field/, xt({ authorizationList: [] })],
  ['calls[1].data', /`abi`/, second({ ...call, data: '0x1234' })],
  ['calls[1].abi', /missing/, second({ to: app, functionName: 'buy', args: [7n], value: 1n })],
  ['calls[1].data', /hex/, second({ to: app, data: '0xcaf' })],
  ['calls[1].value', /whole number/, second({ ...call, value: 0.5 })],
  ['calls[1].value', /whole number/, second({ ...call, value: -1n })],
  ['calls[1].gas', /whole number/, second({ ...call, gas: 90000.7 })],
  ['calls[1].chainId', /number/, second({ ...call, chainId: 88888n })],
  ['calls[1].args', /checksum/, second({ to: app, abi: erc20Abi, functionName: 'approve', args: [typo, 1n] })],
  ['calls[1].args[0]', /bigint/, second({ ...call, args: [1.1e21] })],
  ['calls', /list/, xt({ calls: call })],
  ['deadline', /seconds/, xt({ deadline: 1_800_000_000_000 })],
  ['value', /not a known field/, xt({ value: 1n })],
  ['calls', /`xt`/, xt({ xt: { transactions: [] } })],
  ['timeout', /milliseconds/, xt({ timeout: '5s' })],
  ['address', /checksum/, order({ address: typo })],
  ['value', /not a known field/, order({ value: 1n })],
  ['deadline', /seconds/, order({ deadline: 1_800_000_000_000 })],
  ['spend.token', /checksum/, order({ spend: { ...spend, token: typo } })],
  ['receive.receiver', /checksum/, order({ receive: { ...receive, receiver: typo } })],
  ['receive.atLeast', /missing/, order({ receive: { ...receive, atLeast: undefined } })],
  ['receive.recipient', /not a known field/, order({ receive: { ...receive, recipient: app } })],
  ['feeFromProceeds', /true or false/, order({ feeFromProceeds: 'false' })],
  ['recieve', /not a known field/, (client) => client.quoteOrder({ ...call, to: undefined, recieve: receive })],
  ['onchain', /true or false/, (client) => client.quoteOrder({ ...call, to: undefined, address: app, onchain: 1 })],
  ['onchain', /not a known field/, order({ onchain: true })],
  ['value', /not a known field/, open({ value: 1n })],
  ['maxRefundFee', /whole number/, open({ maxRefundFee: 0.1 })],
  ['hash', /`orderId`/, (client) => client.waitForOpenOrder({ xtId: id(1) })],
  ['orderId', /64 hex/, (client) => client.waitForOpenOrder({ orderId: app })],
  ['token', /older bridge/, (client) => client.migrateWrapper({ token: app })],
  ['amuont', /not a known field/, (client) => client.migrateWrapper({ token: app, amuont: 1n })],
  ['chainId', /number/, (client) => client.getRemoteAccount({ chainId: 88888n })],
  ['version', /one of 1, 2/, async () => superblockActions({ ...devnet, version: '1' })],
  ['sender', /checksum/, route({ sender: typo })],
  ['receiver', /checksum/, route({ receiver: typo })],
  ['spend.amount', /missing/, route({ spend: { token: app } })],
  ['spend.amount', /missing/, route({ spend: { token: app }, deliver: { token: app } })],
  ['spend.token', /missing/, route({ spend: undefined, deliver: { token: app, amount: 1n } })],
  ['calls', /missing/, route({ calls: undefined })],
  ['returnToken', /missing/, route({ proceedsToken: app })],
  ['reserves[0]', /checksum/, route({ reserves: [typo] })],
  ['maxReserveFee', /millionths/, route({ maxReserveFee: 0.3 })],
  ['returnToken', /missing/, route({ returnHome: B })],
  ['calls[0].value', /zeroAddress/, step({ ...call, value: 1n })],
  ['calls[0].to', /checksum/, step({ ...call, to: typo })],
  ['calls[0].data', /`abi`/, step({ ...call, data: '0x1234' })],
  ['calls[0].minimun', /not a known field/, step({ reserve: app, token: app, minimun: 1n })],
  ['calls[0].receiver', /checksum/, step({ reserve: app, token: app, receiver: typo })],
  ['minimum', /whole number/, async (client) => (await route({ returnToken: app })(client)).call(0.5)],
  ['until', /INCLUDED/, (client) => client.waitForXt({ xtId: id(1), until: 'finalized' })],
  ['xtId', /missing/, (client) => client.waitForXt({ hash: id(1) })],
  ['mailbox', /checksum/, async () => getAddresses({ mailbox: typo })],
  ['mailbox', /missing/, async () => superblockActions({ url: 'http://127.0.0.1' })],
];
for (const [field, message, act] of mistakes) {
  test(`nothing is signed if ${field} has the mistake ${message}`, async (t) => {
    const rollup = bridgeRollup(app);
    const { client, signed } = await start(t, { [`/rpc/${A}`]: rollup, [`/rpc/${B}`]: rollup });
    await assert.rejects(act(client), { name: 'InvalidInputError', field, shortMessage: message });
    assert.deepEqual(signed, []);
  });
}

test('correct input in another form reaches the network', async (t) => {
  const { client, sentTo } = await start(t, {});
  const lower = typo.toLowerCase();
  const calls = [{ ...call, address: app, value: 5, nonce: undefined }, { to: lower }, { data: '0x6000' }];

  await assert.rejects(client.sendXt({ calls }), { problem: 'not-found' });

  assert.deepEqual(sentTo('xts/prepare')[0].body.legs[0].calls.map(({ to, value }) => [to, value]),
    [[app, '5'], [lower, '0'], [undefined, '0']]);
});
