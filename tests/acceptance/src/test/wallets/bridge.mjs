// Sends ether over the bridge, checks a quoted fee, a view and the refusals of routes, and prints the gas for
// docs/apps/tokens.md. FirstAppIT runs this in the first app's folder, after the recipes.
import assert from 'node:assert/strict';
import { devnetEtherReserve, reserveAbi, reserveBytecode } from '@superblock/sdk';
import { encodeFunctionData, erc20Abi, maxUint40, parseEther, zeroAddress } from 'viem';
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts';
import { A, B, a, b, bridge, deploy, me, read, readJson, router, write, writeXt } from './devnet.mjs';
import { swapRouter } from './uniswap.mjs';

const { gold, weth, uniswap } = readJson('web/deployment.json');
const stranger = privateKeyToAddress(generatePrivateKey());
const amount = parseEther('1');

const wrapper = await read(b, bridge, 'wrapperOf', A, gold);
const reserveCode = { abi: reserveAbi, bytecode: reserveBytecode };
const { address: goldReserve } = await deploy(b, reserveCode, wrapper, gold, 500n, me);
await write(b, { address: gold, abi: erc20Abi }, 'transfer', goldReserve, 75n * amount);

const delivery = (reserve, minimum, spent = amount) => a.buildRoute({
  chainId: B, spend: { token: gold, amount: spent },
  calls: ({ token }) => [{ reserve, token, receiver: stranger, minimum }],
});
const order = (await delivery(goldReserve, parseEther('0.9995'))).order();
await assert.rejects(a.quoteOrder({ ...order, address: stranger }), /Rollup 77777 has no contract at/);
const sent = await a.sendOrder({ ...order, maxFee: (await a.quoteOrder(order)).fee });
await report('first order of a delivery', await a.waitForOrder({ ...sent, until: 'INCLUDED' }));
assert.equal(await read(b, { address: gold, abi: erc20Abi }, 'balanceOf', stranger), parseEther('0.9995'));
for (const round of ['first', 'later']) {
  await report(`${round} move`, await writeXt(a, bridge, 'send', B, gold, amount, stranger));
}

for (const [terms, refusal] of [
  [[goldReserve, 1n, 1000n * amount], /has too little liquidity/],
  [[devnetEtherReserve, 1n], /does not exchange the token/],
  [[goldReserve, amount], /you would receive 9995/],
]) await assert.rejects(a.quoteXt({ calls: [(await delivery(...terms)).call()] }), refusal);
await assert.rejects(delivery(stranger, 1n), { name: 'NoReserveError', shortMessage: new RegExp(stranger, 'i') });

const purchase = (ether, last, more) => a.buildRoute({
  chainId: B, spend: { token: zeroAddress, amount: ether }, returnToken: gold, ...more,
  calls: (context) => [
    { reserve: devnetEtherReserve, token: context.token },
    { to: uniswap, token: zeroAddress, data: buyGold(context) },
    ...last,
  ],
});
const home = [{ reserve: goldReserve, token: gold }];
const tooLarge = await purchase(amount, home);
await assert.rejects(a.sendXt({ calls: [tooLarge.call(1n)] }),
  new RegExp(`${goldReserve} has too little liquidity`, 'i'));
await assert.rejects(a.sendOrder(tooLarge.order(1n)), /cannot spend ether/);
assert.throws(() => tooLarge.call(), /needs a minimum/);
const bought = await a.sendXt({ calls: [(await purchase(amount / 100n, home)).call(1n)] });
await report('later route', await a.waitForXt({ xtId: bought, until: 'INCLUDED' }));
const asWrapper = await purchase(amount, [], { returnHome: B, returnToken: gold });
await a.quoteXt({ calls: [asWrapper.call(90n * amount)] });
const nothing = await a.buildRoute({ chainId: B, returnToken: gold, calls: () => [] });
const withoutMinimum = { args: [{ ...nothing.order(1n).args[0], minimum: 0n }], limitOrder: true };
await assert.rejects(a.quoteOrder({ ...nothing.order(1n), ...withoutMinimum }), /the app pays only 0/);

// A call takes one GOLD. The route delivers exactly that, or more, and does what its quote says by key and by order.
const goldOf = (rollup, owner) => read(rollup, { address: gold, abi: erc20Abi }, 'balanceOf', owner);
const payment = { to: gold, abi: erc20Abi, functionName: 'transfer', args: [stranger, amount] };
for (const [spend, deliver] of [[{}, { amount }], [{ amount: 2n * amount }, {}]]) {
  const parameters = {
    chainId: B, spend: { token: gold, ...spend }, deliver: { token: gold, ...deliver }, calls: () => [payment],
  };
  const [route, { spent, change, leftBehind }] = [await a.buildRoute(parameters), await a.quoteRoute(parameters)];
  assert.deepEqual([spent - change, leftBehind], [spend.amount ? 1001499500000000000n : 1000500250125062532n, []]);
  const balances = () => Promise.all([goldOf(a, me), goldOf(b, stranger), goldOf(b, route.account)]);
  const [mine, theirs, kept] = await balances();
  await a.sendXtSync({ calls: [route.call()] });
  const byOrder = await a.sendOrder({ ...route.order(), maxFee: (await a.quoteOrder(route.order())).fee });
  await a.waitForOrder(byOrder);
  const cost = 2n * (spent - change) + byOrder.signed.order.fee;
  assert.deepEqual(await balances(), [mine - cost, theirs + 2n * amount, kept]);
}

const calls = [{ to: bridge.address, abi: bridge.abi, functionName: 'send', args: [B, zeroAddress, 5n, me], value: 5n }];
const { results, fee, prepared } = await a.quoteXt({ calls });
assert.deepEqual(results, [5n]);
const xtId = await a.sendXt({ xt: await a.signXt({ prepared }) });
const paid = await report('move of ether', await a.waitForXt({ xtId, until: 'INCLUDED' }));
assert.ok(paid > fee / 2n && paid < fee * 2n, `it was quoted ${fee}, and paid ${paid}`);
await writeXt(b, bridge, 'send', A, await read(b, bridge, 'wrapperOf', A, zeroAddress), 5n, stranger);
assert.equal(await a.getBalance({ address: stranger }), 5n);

// This contract passes its call data to the proxy of B's GOLD, in a static call.
await write(a, router, 'createProxy', B, gold);
const proxy = await read(a, router, 'proxyOf', B, gold);
const bytecode = `0x602e8060095f395ff3365f5f3760205f365f73${proxy.slice(2)}5afa3d5f5f3e602a573d5ffd5b3d5ff3`;
const { address: reader } = await deploy(a, { abi: [], bytecode });
const viewed = await a.quoteXt({ calls: [{ to: reader, abi: erc20Abi, functionName: 'decimals' }] });
assert.deepEqual([viewed.results, viewed.prepared.transactions.map(({ chainId }) => chainId)], [[18], [A, A, B]]);

function buyGold({ amount: ether, account }) {
  const sale = [weth, gold, 3000, account, maxUint40, ether, 0n, 0n];
  return encodeFunctionData({ abi: swapRouter.abi, functionName: 'exactInputSingle', args: [sale] });
}

/** Prints the gas of each leg, between that of the coordinator's begin and end. Returns what the legs have paid. */
async function report(name, { results }) {
  const gas = [];
  let fees = 0n;
  for (const { chainId, transactions } of results) {
    const rollup = chainId === A ? a : b;
    const { blockHash, transactionIndex: first } = await rollup.waitForTransactionReceipt(transactions[0]);
    const top = (await rollup.getBlock({ blockHash })).transactions.slice(first - 1, first + transactions.length + 1);
    const receipts = await Promise.all(top.map((hash) => rollup.getTransactionReceipt({ hash })));
    gas.push(...receipts.map((each) => each.gasUsed));
    for (const { gasUsed, effectiveGasPrice } of receipts.slice(1, -1)) fees += gasUsed * effectiveGasPrice;
  }
  console.log(`${name}: ${gas.join(' + ')} = ${gas.reduce((sum, each) => sum + each)}`);
  return fees;
}
