// Adds version 2 of the contracts to the reopened network, as its rollups' admins would.
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { bridgeAbi, getAddresses } from '@superblock/sdk';
import { encodeFunctionData, zeroAddress } from 'viem';
import * as users from './users.mjs';

const { A, B, amount, balanceOf, bridge, gold, includeOrder, mined, newcomer, order, step, trader } = users;

const newBridge = { address: getAddresses(users.network).bridge, abi: bridgeAbi };

export const newWrapperOf = (token) =>
  newcomer.b.readContract({ ...newBridge, functionName: 'wrapperOf', args: [BigInt(A), token] });

const etherOrder = {
  ...newBridge,
  functionName: 'send',
  args: [BigInt(B), zeroAddress, amount(1), newcomer.address],
  spend: { token: zeroAddress, amount: amount(1) },
  maxFee: amount(1),
};

/** Runs a command with the options that UpgradeIT has put into a variable. */
async function rollupCommand(words, variable) {
  const line = ['rollup', ...`${words} ${process.env[variable]}`.split(' ')];
  const { stdout } = await promisify(execFile)(`${process.env.SUPERBLOCK}/superblock`, line)
    .catch((error) => assert.fail(`${error.message}${error.stdout}`));
  return stdout;
}

/** Returns the bridge through which a user without funds in either version is routed. */
async function bridgeOfNewRoute() {
  const spend = { token: gold.address, amount: 1n };
  const route = await newcomer.a.buildRoute({ chainId: B, spend, calls: () => [] });
  return route.call().to;
}

/** Asks the relayer for a quote without the SDK, which would refuse the order itself. */
async function relayersRefusalOf({ address: app, spend: { token, amount }, ...call }) {
  const data = encodeFunctionData(call);
  const spender = getAddresses(users.network).orders;
  const user = newcomer.address;
  const unsigned = { chainId: A, user, spender, token, amount: `${amount}`, app, data, onchain: true };
  const response = await fetch(`${users.network.url}/api/v1/orders/quote`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(unsigned),
  });
  const { detail } = await response.json();
  assert.equal(response.status, 422, detail);
  return detail;
}

async function joinBothRollups() {
  for (const rollup of [newcomer.a, newcomer.b]) assert.equal(await rollup.getCode(newBridge), undefined);

  step('A gains version 2, which is refused while B lacks it.');
  assert.match(await rollupCommand('join --ether-per-hour 100', 'JOIN_A'), new RegExp(newBridge.address, 'i'));
  const lacksIt = new RegExp(`rollup ${B}\\b.*version 2|version 2.*rollup ${B}\\b`, 'i');
  await assert.rejects(newcomer.a.buildOpenOrder(etherOrder), lacksIt);
  assert.match(await relayersRefusalOf(etherOrder), lacksIt);
  assert.equal(await bridgeOfNewRoute(), bridge.address);

  step('B gains version 2.');
  assert.match(await rollupCommand('join --ether-per-hour 100', 'JOIN_B'), new RegExp(newBridge.address, 'i'));
  assert.equal(await bridgeOfNewRoute(), newBridge.address);
}

/** Joins both rollups while the trader sends one order of version 1 after another. Returns the number of orders. */
export async function joinUnderTraffic() {
  let isJoining = true;
  async function trade() {
    let orders = 0;
    for (; isJoining; orders++) await includeOrder(trader.a, order(trader, 1));
    return orders;
  }
  const joined = joinBothRollups().finally(() => {
    isJoining = false;
  });
  const [orders] = await Promise.all([trade(), joined]);
  return orders;
}

/** Moves ether by an on-chain order, and GOLD by a signed order once both admins have chosen its limit. */
export async function useVersion2() {
  const { calls } = await newcomer.a.buildOpenOrder(etherOrder);
  const { transactionHash: hash } = await mined(newcomer.a, newcomer.a.sendTransaction(calls[0]));
  await newcomer.a.waitForOpenOrder({ hash });
  assert.equal(await balanceOf(newcomer.b, await newWrapperOf(zeroAddress), newcomer.address), amount(1));

  const goldOrder = { ...order(newcomer, 1), ...newBridge };
  await assert.rejects(newcomer.a.quoteOrder(goldOrder), (error) => error.revert?.errorName === 'LimitNotChosen');
  const limit = `limit --token ${gold.address} --home ${A} --per-hour ${amount(1000)}`;
  await Promise.all(['ADMIN_A', 'ADMIN_B'].map((admin) => rollupCommand(limit, admin)));
  await includeOrder(newcomer.a, goldOrder);
  assert.equal(await balanceOf(newcomer.b, await newWrapperOf(gold.address), newcomer.address), amount(1));
}
