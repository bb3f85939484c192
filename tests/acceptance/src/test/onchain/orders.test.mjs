// Opens orders by ordinary transactions. OnchainOrdersIT runs this against a devnet.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  OrderRefundedError, bridgeAbi, devnet, devnetEtherReserve, devnetGold, getAddresses, ordersAbi, superblockActions,
} from '@superblock/sdk';
import { erc20Abi, parseEther, zeroAddress } from 'viem';
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts';
import { TaxedToken, Tickets } from './artifacts.mjs';
import { A, B, LIMIT_MS, a, b, balanceOf, connect, deploy, mined, read, url, write } from './rollups.mjs';
import { erc4337Account, newEip7702Account, plainAccount, safe } from './wallets.mjs';
import { buyTicket } from './without-sdk.mjs';

const network = { ...devnet, url };
const bridge = { address: getAddresses(network).bridge, abi: bridgeAbi };
const orders = { address: getAddresses(network).orders, abi: ordersAbi };
const reserve = devnetEtherReserve;
const gold = { address: devnetGold, abi: erc20Abi };

const TICKET = 7n;
const SPENT = parseEther('0.1');
const lessReserveFee = (amount) => amount * 9995n / 10_000n;
const PRICE = lessReserveFee(SPENT);
const MAX_FEE = parseEther('0.05');

const SMART_WALLETS = [
  ['a Safe', safe],
  ['a new EIP-7702 account', newEip7702Account],
  ['an ERC-4337 account', erc4337Account],
];
const WALLETS = [['a plain account', plainAccount], ...SMART_WALLETS];

const [shop, ...buyers] = await Promise.all([
  deploy(b, Tickets, PRICE),
  ...WALLETS.map(async ([name, create]) => [name, await create()]),
]);

const sdkOf = (wallet) => connect(A, wallet.account ?? wallet.address).extend(superblockActions(network));
const newAddress = () => privateKeyToAddress(generatePrivateKey());
const wrappersOf = async (token, owner) => balanceOf(b, await read(b, bridge, 'wrapperOf', A, token.address), owner);
const ticketsOf = async ({ address }) =>
  read(b, shop, 'balanceOf', await read(b, bridge, 'accountOf', A, address), TICKET);

const buying = ({ address: to, abi }, token) => [
  { reserve, token },
  { to, abi, functionName: 'buy', args: [TICKET], token: zeroAddress },
];
const selling = ({ address: to, abi }) => [
  { to, abi, functionName: 'sell', args: [TICKET] },
  { reserve, token: zeroAddress },
];

function bridging(token, amount, receiver) {
  return { ...bridge, functionName: 'send', args: [BigInt(B), token, amount, receiver], spend: { token, amount } };
}

/** Has a wallet open an order, and follows it by the transaction's hash until both rollups have mined it. */
async function fill(wallet, order) {
  const client = sdkOf(wallet);
  const opening = await client.buildOpenOrder({ maxFee: MAX_FEE, ...order });
  const receipt = await wallet.send(opening.calls);
  const xt = await client.waitForOpenOrder({ hash: receipt.transactionHash, timeout: LIMIT_MS });
  return { ...opening, receipt, xt };
}

/** Has a wallet sign an order, and waits until both rollups have mined it. */
async function relay(wallet, order) {
  const client = sdkOf(wallet);
  const sent = await client.sendOrder({ maxFee: MAX_FEE, ...order });
  await client.waitForOrder({ ...sent, timeout: LIMIT_MS });
  return { fee: sent.signed.order.fee };
}

async function purchase(wallet) {
  const spend = { token: zeroAddress, amount: SPENT };
  const route = await sdkOf(wallet).buildRoute({ chainId: B, spend, calls: ({ token }) => buying(shop, token) });
  return fill(wallet, route.order());
}

/** Waits for an xT's blocks, and says how many blocks each rollup has made from the opening one up to them. */
async function blocksUntil({ results }, opening) {
  const { timestamp: openedAt } = await a.getBlock({ blockNumber: opening.blockNumber });
  const counts = results.map(async ({ chainId, transactions: [{ hash }] }) => {
    const rollup = chainId === A ? a : b;
    const { blockNumber } = await mined(rollup, hash);
    let count = 0n;
    while ((await rollup.getBlock({ blockNumber: blockNumber - count })).timestamp > openedAt) count++;
    return `${count} on ${chainId}`;
  });
  return (await Promise.all(counts)).join(', ');
}

async function assertBuysATicket(name, wallet, buy) {
  const { receipt, fee, xt } = await buy();
  console.log(`Blocks from opening to result, for ${name}: ${await blocksUntil(xt, receipt)}`);

  assert.equal(await ticketsOf(wallet), 1n);
  assert.ok(fee > 0n);
  assert.equal(await a.getBalance(wallet), parseEther('1') - SPENT - fee - receipt.gasPaid);
  assert.equal(await b.getBalance(wallet), 0n);
}

describe('an on-chain order', { concurrency: true }, () => {
  it('is refunded without its user if it misses its minimum', async () => {
    const [wallet, dealer] = await Promise.all([plainAccount(), deploy(b, Tickets, PRICE)]);
    const client = sdkOf(wallet);
    const route = await client.buildRoute({
      chainId: B,
      spend: { token: zeroAddress, amount: SPENT },
      calls: ({ token }) => [...buying(dealer, token), ...selling(dealer)],
      returnToken: zeroAddress,
    });
    const deadline = Number((await a.getBlock()).timestamp) + 60;
    const order = { ...route.order(lessReserveFee(PRICE)), maxFee: MAX_FEE, deadline };
    const { calls, refundFee, abi } = await client.buildOpenOrder(order);
    await write(b, dealer, 'setBid', PRICE - 10n);
    const receipt = await wallet.send(calls);

    const outcome = client.waitForOpenOrder({ hash: receipt.transactionHash, abi, timeout: 60_000 + LIMIT_MS });
    await assert.rejects(outcome, (error) => {
      assert.ok(error instanceof OrderRefundedError, error);
      assert.equal(error.revert?.errorName, 'ReturnedTooLittle');
      return true;
    });

    assert.ok(refundFee > 0n);
    assert.equal(await a.getBalance(wallet), parseEther('1') - receipt.gasPaid - refundFee);
    assert.equal(await a.getTransactionCount(wallet), 1);
    assert.equal(await b.getBalance(dealer), 0n);
  });

  // These run one at a time, so that the printed block counts are those of a quiet network.
  describe('is filled', { concurrency: false }, () => {
    for (const [name, wallet] of buyers) {
      it(`and buys an ERC-1155 on B with ether from A, for ${name}`, () =>
        assertBuysATicket(name, wallet, () => purchase(wallet)));
    }

    it('and does so without the SDK', async () => {
      const wallet = await plainAccount();
      await assertBuysATicket('no SDK', wallet, () => buyTicket(wallet, shop.address, TICKET, SPENT));
    });

    describe('in a token, with its approval in the same batch', { concurrency: true }, () => {
      for (const [name, create] of SMART_WALLETS) {
        it(`for ${name}`, async () => {
          const [wallet, friend] = [await create(), newAddress()];
          await write(a, gold, 'transfer', wallet.address, parseEther('10'));

          const order = { ...bridging(gold.address, parseEther('3'), friend), maxFee: parseEther('5') };
          const { calls, fee } = await fill(wallet, order);

          assert.deepEqual(calls.map(({ to }) => to), [gold.address, orders.address]);
          assert.ok(fee > 0n);
          assert.equal(await balanceOf(a, gold.address, wallet.address), parseEther('7') - fee);
          assert.equal(await read(a, gold, 'allowance', wallet.address, orders.address), 0n);
          assert.equal(await wrappersOf(gold, friend), parseEther('3'));
        });
      }
    });

    describe('like a signed order', { concurrency: true }, () => {
      for (const [kind, run, transfers] of [['on-chain', fill, 3n], ['signed', relay, 2n]]) {
        it(`with its fee from proceeds in ether (${kind})`, async () => {
          const [wallet, receiver] = [await plainAccount(), newAddress()];
          await purchase(wallet);
          const sale = { chainId: B, calls: () => selling(shop), returnToken: zeroAddress, receiver };

          const { fee } = await run(wallet, (await sdkOf(wallet).buildRoute(sale)).order(PRICE / 2n));

          assert.ok(fee > 0n);
          assert.equal(await a.getBalance({ address: receiver }), lessReserveFee(PRICE) - fee);
          assert.equal(await ticketsOf(wallet), 0n);
        });

        it(`and moves what arrives of a token with a tax of 1 % (${kind})`, async () => {
          const [wallet, token] = await Promise.all([plainAccount(), deploy(a, TaxedToken)]);
          await write(a, token, 'mint', wallet.address, 1_000_000n);

          await run(wallet, bridging(token.address, 1_000_000n, wallet.address));

          // The token passes the escrow of an on-chain order, the executor and the bridge.
          const arrived = 1_000_000n * 99n ** transfers / 100n ** transfers;
          assert.equal(await wrappersOf(token, wallet.address), arrived);
          assert.equal(await balanceOf(a, token.address, bridge.address), arrived);
          assert.equal(await read(a, token, 'totalSupply'), arrived);
        });
      }
    });
  });
});
