// Builds routes from tokens, and runs them on the destination's real bridge and reserves with `quoteRoute`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  createClient, encodeDeployData, encodeFunctionData, getAddress, http, keccak256, maxUint256, pad, parseEther, toHex,
  zeroAddress,
} from 'viem';
import { privateKeyToAddress } from 'viem/accounts';
import {
  bridgeAbi, defineRollup, getReserveBytecode, mailboxAbi, reserveAbi, superblockActions,
} from '../dist/index.js';
import { a, abi, b, create, deployVersion, forwardTo, install, newKey, send, sender, v1, wrapperOn } from './anvil.mjs';
import { A, B, account, addresses as v2, problem, start } from './network.mjs';

const ETH = zeroAddress;
const ADMIN_SLOT = 36;
const [gold, goldOnB, item, shop] = [1, 2, 3, 4].map(() => newKey().address);
const onB = (account, to, abi, functionName, ...args) =>
  send({ account, to, data: encodeFunctionData({ abi, functionName, args }) }, b);

const admin = privateKeyToAddress(keccak256(toHex('superblock devnet owner')));
await Promise.all([a, b].map((rollup) => deployVersion(1, rollup).then(() => deployVersion(2, rollup))));
await Promise.all([
  install('Usdt', gold), install('Usdt', goldOnB, b), install('Usdt', item, b), install('Shop', shop, b),
  ...[admin, shop, v1.bridge, v2.bridge].map((address) => b.setBalance({ address, value: parseEther('100') })),
]);
await create(b, 'Mailbox', admin);
await b.setStorageAt({ address: v2.mailbox, index: ADMIN_SLOT, value: pad(admin) });
await onB(admin, v2.bridge, bridgeAbi, 'setUnlimitedByDefault', true);
// The mailbox of A only has to name its admin.
await a.setCode({ address: v2.mailbox, bytecode: `0x7f${pad(sender).slice(2)}60005260206000f3` });
const unlimited = encodeFunctionData({ abi: bridgeAbi, functionName: 'setUnlimitedByDefault', args: [true] });
await send({ to: v2.bridge, data: unlimited });

/** Deploys a reserve with this stock of both tokens, and returns its entry in the network's list. */
async function open(token, local, fee, stock, version = 2) {
  const contracts = version === 1 ? v1 : v2;
  const wrapper = await wrapperOn(b, contracts, A, token);
  const args = [wrapper, local, fee, sender];
  const data = encodeDeployData({ abi: reserveAbi, bytecode: getReserveBytecode({ version }), args });
  const address = getAddress((await b.getTransactionReceipt({ hash: await send({ data }, b) })).contractAddress);
  await onB(contracts.bridge, wrapper, abi, 'mint', address, stock);
  await (local === ETH ? b.setBalance({ address, value: stock }) : onB(sender, local, abi, 'mint', address, stock));
  return { chainId: B, address, wrapper, local, funder: sender, fee };
}

const ofEther = await open(ETH, ETH, 500, parseEther('10'));
const ofGold = await open(gold, goldOnB, 500, parseEther('10'));
const cheapOfEther = await open(ETH, ETH, 100, parseEther('1'));
const cheapOfGold = await open(gold, goldOnB, 100, parseEther('1'));

const connect = (t, reserves = [ofEther, ofGold], settings) => start(t, {
  [`/rpc/${A}`]: forwardTo(a),
  [`/rpc/${B}`]: forwardTo(b),
  reserves: () => (Array.isArray(reserves) ? { reserves } : reserves),
}, settings);
const atShop = (functionName, ...args) => ({ to: shop, abi, functionName, args });
const price = parseEther('0.1');
const purchase = (more) => ({
  chainId: B, spend: { token: ETH }, deliver: { token: ETH, amount: price },
  calls: () => [{ ...atShop('buy', item), token: ETH, amount: price }], ...more,
});
const sale = (amount, more) => ({
  chainId: B, spend: { token: gold, amount }, deliver: { token: goldOnB }, returnToken: ETH,
  calls: ({ token, amount }) => [{ ...atShop('swap', token, amount, ETH), token }], ...more,
});
const reservesOf = ({ steps }) => steps.filter((step) => step.functionName === 'exchange').map(({ to }) => to);
const lessFee = (amount) => amount * 9995n / 10_000n;

test('a route from tokens has reserves in both directions, and is quoted without an account or funds', async (t) => {
  const { client, network } = await connect(t);
  const visitor = createClient({ chain: defineRollup(network, A), transport: http() })
    .extend(superblockActions(network));
  const amount = parseEther('1');

  const route = await client.buildRoute(sale(amount));
  assert.deepEqual(route.steps.map(({ to }) => to), [ofGold.address, shop, ofGold.address, ofEther.address]);
  assert.deepEqual(route.steps[0].args, [ofGold.wrapper, 'offered', lessFee(amount), route.account]);
  assert.deepEqual(await visitor.quoteRoute(sale(amount)),
    { spent: amount, returned: lessFee(2n * lessFee(amount)), change: 0n, leftBehind: [] });
  await assert.rejects(visitor.buildRoute(sale(amount)), /needs a client with an account/);
});

test('an exact output spends the least that pays the price, by key and by order', async (t) => {
  const { client } = await connect(t);
  const spent = 100_050_025_012_506_254n;
  assert.deepEqual([lessFee(spent), lessFee(spent - 1n)], [price, price - 1n]);

  assert.deepEqual(await client.quoteRoute(purchase()),
    { spent, returned: 0n, change: 0n, leftBehind: [{ token: item, amount: 1n }] });
  const route = await client.buildRoute(purchase({ spend: { token: ETH, amount: parseEther('0.101') } }));
  assert.deepEqual([route.spend.amount, route.call().value, route.order().spend.amount], [spent, spent, spent]);
  await assert.rejects(client.buildRoute(purchase({ spend: { token: ETH, amount: price } })),
    { field: 'spend.amount', shortMessage: new RegExp(`needs ${spent}`) });
});

test('change goes home, unless the app keeps it, and then the quote lists it', async (t) => {
  const { client } = await connect(t);
  const spent = parseEther('0.101');
  const rest = lessFee(spent) - price;
  const overpaid = purchase({ spend: { token: ETH, amount: spent }, deliver: { token: ETH } });
  const bought = { token: item, amount: 1n };

  assert.deepEqual(await client.quoteRoute(overpaid),
    { spent, returned: 0n, change: lessFee(rest), leftBehind: [bought] });
  assert.deepEqual(await client.quoteRoute({ ...overpaid, keepChange: true }),
    { spent, returned: 0n, change: 0n, leftBehind: [{ token: ETH, amount: rest }, bought] });
});

test('change and proceeds go home together, and proceeds in the delivered token are no change', async (t) => {
  const { client } = await connect(t);
  const half = (bought) => ({ token }) => [{ ...atShop('swap', token, 10_000n, bought), token }];

  assert.deepEqual(await client.quoteRoute(sale(20_000n, { calls: half(ETH) })),
    { spent: 20_000n, returned: 19_990n, change: lessFee(9990n), leftBehind: [] });
  const asWrapper = sale(20_000n, { calls: half(goldOnB), returnHome: B, returnToken: goldOnB });
  assert.deepEqual(await client.quoteRoute(asWrapper), { spent: 20_000n, returned: 29_990n, change: 0n, leftBehind: [] });
});

test("a quote shows proceeds that the route does not bring home, and a token's first transfer", async (t) => {
  const { client } = await connect(t, problem(500, 'unused'));
  const fresh = newKey().address;
  await install('Usdt', fresh);
  const calls = ({ token }) => [{ ...atShop('swap', token, 3n, goldOnB), token }];
  const route = { chainId: B, spend: { token: fresh, amount: 5n }, calls, returnToken: gold };

  assert.deepEqual(await client.quoteRoute(route),
    { spent: 5n, returned: 0n, change: 2n, leftBehind: [{ token: goldOnB, amount: 6n }] });
});

test('a quote lists a token that the route never names, and ERC-1155 tokens', async (t) => {
  const { client } = await connect(t);
  const calls = () => [atShop('reward', maxUint256 ^ BigInt(item))];

  assert.deepEqual((await client.quoteRoute({ chainId: B, calls })).leftBehind,
    [{ token: item, amount: 3n }, { token: shop, id: 5n, amount: 5n }]);
});

test('a route without calls withdraws the whole balance through a reserve', async (t) => {
  const { client } = await connect(t);
  const owner = newKey().address;
  const withdrawal = { chainId: B, sender: owner, calls: () => [], proceedsToken: goldOnB, returnToken: gold };
  await onB(sender, goldOnB, abi, 'mint', (await client.buildRoute(withdrawal)).account, 10_000n);

  assert.equal((await client.quoteRoute(withdrawal)).returned, 9995n);
});

test('a reserve pays a receiver exactly', async (t) => {
  const { client } = await connect(t);
  const delivery = { chainId: B, spend: { token: gold }, deliver: { token: goldOnB, amount: 9995n, receiver: sender } };

  assert.deepEqual((await client.buildRoute(delivery)).steps.map(({ args }) => args),
    [[ofGold.wrapper, 'offered', 9995n, sender]]);
  assert.deepEqual(await client.quoteRoute(delivery), { spent: 10_000n, returned: 0n, change: 0n, leftBehind: [] });
  await assert.rejects(client.buildRoute({ ...delivery, deliver: { ...delivery.deliver, token: ofGold.wrapper } }),
    { field: 'deliver.receiver' });
});

test('each direction takes the cheapest reserve that has the liquidity', async (t) => {
  const { client } = await connect(t, [ofEther, ofGold, cheapOfEther, cheapOfGold]);
  const chosen = async (amount) => reservesOf(await client.buildRoute(sale(parseEther(amount))));

  assert.deepEqual(await chosen('0.4'), [cheapOfGold.address, cheapOfGold.address, cheapOfEther.address]);
  assert.deepEqual(await chosen('0.6'), [cheapOfGold.address, cheapOfGold.address, ofEther.address]);
  assert.deepEqual(await chosen('2'), [ofGold.address, ofGold.address, ofEther.address]);
  await assert.rejects(client.quoteRoute(sale(parseEther('6'))),
    { name: 'XtFailedError', shortMessage: new RegExp(`${ofEther.address} has too little liquidity`) });
  await assert.rejects(chosen('20'),
    { name: 'NoReserveError', liquidity: { needed: parseEther('19.99'), stock: parseEther('10') } });
});

test("an app's own reserves replace the list, and a network without a list has none", async (t) => {
  const { client, sentTo } = await connect(t, problem(404, 'not-found'));

  const own = await client.buildRoute(purchase({ reserves: [ofGold.address, cheapOfEther.address] }));
  assert.deepEqual([reservesOf(own)[0], sentTo('reserves')], [cheapOfEther.address, []]);
  await assert.rejects(client.buildRoute(purchase({ reserves: [ofGold.address] })), /None of your `reserves`/);
  await assert.rejects(client.buildRoute(purchase({ reserves: [shop] })), new RegExp(`no reserve at ${shop}`));
  await assert.rejects(client.buildRoute(purchase()), { name: 'NoReserveError', shortMessage: /operator to list one/ });
});

test('an entry of the list counts only if the code at its address has the terms that it claims', async (t) => {
  const dear = await open(ETH, ETH, 900_000, parseEther('10'));
  const refusals = [
    [{ ...ofEther, address: shop, fee: 0 }, /does not have the code of a reserve/],
    [{ ...ofEther, address: sender, fee: 0 }, /does not have the code of a reserve/],
    [{ ...dear, fee: 0 }, /does not have the code of a reserve/],
    [{ ...ofEther, address: cheapOfGold.address, fee: 100 }, /does not have the code of a reserve/],
    [dear, /charges 900000 millionths, and maxReserveFee is 3000/],
    [{ ...ofEther, chainId: A }, /operator to list one/],
    [{ ...ofEther, fee: -1 }, /operator to list one/],
    [{ ...ofEther, address: 7 }, /operator to list one/],
    [null, /operator to list one/],
  ];
  for (const [entry, shortMessage] of refusals) {
    const { client } = await connect(t, [entry]);
    await assert.rejects(client.buildRoute(purchase()), { name: 'NoReserveError', shortMessage });
  }
  const { client } = await connect(t, [...refusals.map(([entry]) => entry), ofEther]);
  assert.equal(reservesOf(await client.buildRoute(purchase()))[0], ofEther.address);
});

test("a reserve in the route's own calls must be genuine too", async (t) => {
  const { client } = await connect(t);
  // This copy reports a reserve's terms, but its code differs.
  const fake = newKey().address;
  await b.setCode({ address: fake, bytecode: `${await b.getCode({ address: ofEther.address })}00` });
  const through = (reserve) =>
    ({ chainId: B, spend: { token: ETH, amount: price }, calls: ({ token }) => [{ reserve, token }] });

  for (const action of [client.buildRoute, client.quoteRoute]) {
    await assert.rejects(action(through(fake)), { name: 'NoReserveError', shortMessage: /code of a reserve/ });
    await assert.rejects(action(through(shop)), { name: 'NoReserveError', shortMessage: /has no reserve at/ });
  }
  assert.deepEqual(reservesOf(await client.buildRoute(through(ofEther.address))), [ofEther.address]);
});

test("a quote's failure is decoded, and a call that needs another rollup says so", async (t) => {
  const { client } = await connect(t);
  const crossing = { to: v2.mailbox, abi: mailboxAbi, functionName: 'read', args: [A, shop, 0n, '0x'] };
  const underpaid = { ...atShop('buy', item), token: ETH, amount: 1n };

  await assert.rejects(client.quoteRoute(purchase({ calls: () => [underpaid] })),
    { name: 'XtFailedError', shortMessage: 'Rollup 88888 refused: wrong price (paid: 1).' });
  await assert.rejects(client.quoteRoute(purchase({ calls: () => [crossing] })), /only quoteXt and quoteOrder/);
});

test('the list never selects an older version, and an older account counts only if it has reserves', async (t) => {
  const older = await open(ETH, ETH, 500, parseEther('10'), 1);
  const versionWith = async (reserves, more) =>
    (await (await connect(t, reserves)).client.buildRoute(purchase(more))).version;

  await assert.rejects(versionWith([older]), { name: 'NoReserveError' });
  assert.equal(await versionWith([], { reserves: [older.address] }), 1);
  const { client } = await connect(t, [older], { version: 1 });
  assert.deepEqual((await client.quoteRoute(purchase())).leftBehind, [{ token: item, amount: 1n }]);

  await install('Wallet', await a.readContract({
    address: v1.bridge, abi: bridgeAbi, functionName: 'accountOf', args: [A, account.address],
  }), b);
  assert.deepEqual([await versionWith([older, ofEther]), await versionWith([ofEther])], [1, 2]);
});
