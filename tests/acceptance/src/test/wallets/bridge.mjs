// Sends ether over the bridge, checks a quoted fee, and prints the gas for docs/apps/bridge.md. FirstAppTest runs this
// in the first app's folder, after the recipes.
import assert from 'node:assert/strict';
import { encodeFunctionData, maxUint40, parseEther, zeroAddress } from 'viem';
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts';
import { A, B, a, b, bridge, me, read, readJson, writeXt } from './devnet.mjs';
import { swapRouter } from './uniswap.mjs';

const { gold, goldOnB, silver, uniswap } = readJson('web/deployment.json');
const stranger = privateKeyToAddress(generatePrivateKey());
const amount = parseEther('1');

const { remote } = await a.getExecutors();
const order = { ...bridge, functionName: 'sendAndCall', args: [swap(remote)], spend: { token: gold, amount } };
await assert.rejects(a.quoteOrder({ ...order, address: stranger }), /Rollup 77777 has no contract at/);
for (const turn of ['first', 'later']) {
  await report(`${turn} order`, await a.waitForOrder({ ...await a.sendOrder(order), until: 'INCLUDED' }));
  await report(`${turn} move`, await writeXt(a, bridge, 'send', B, gold, amount, stranger));
}
await report('later swap', await writeXt(a, bridge, 'sendAndCall', swap(await read(a, bridge, 'executorOf', A, me))));

const calls = [{ to: bridge.address, abi: bridge.abi, functionName: 'send', args: [B, zeroAddress, 5n, me], value: 5n }];
const { results, fee, prepared } = await a.quoteXt({ calls });
assert.deepEqual(results, [5n]);
const xtId = await a.sendXt({ xt: await a.signXt({ prepared }) });
const paid = await report('first move of a token', await a.waitForXt({ xtId, until: 'INCLUDED' }));
assert.ok(paid > fee / 2n && paid < fee * 2n, `it was quoted ${fee}, and paid ${paid}`);
await writeXt(b, bridge, 'send', A, await read(b, bridge, 'wrapperOf', A, zeroAddress), 5n, stranger);
assert.equal(await a.getBalance({ address: stranger }), 5n);

function swap(executor) {
  const sale = [goldOnB, silver, 3000, executor, maxUint40, amount, 0n, 0n];
  const data = encodeFunctionData({ abi: swapRouter.abi, functionName: 'exactInputSingle', args: [sale] });
  return [B, gold, amount, uniswap, data, B, silver, 1n, me];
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
