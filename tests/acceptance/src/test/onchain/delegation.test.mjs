// An account without code crosses in its first transaction, which carries its EIP-7702 authorization and a batch.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { bindingHash, bridgeAbi, devnet, getAddresses, superblockActions } from '@superblock/sdk';
import { concat, createWalletClient, http, parseEther, parseGwei, publicActions, zeroAddress } from 'viem';
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts';
import { encodeExecuteData } from 'viem/experimental/erc7821';
import { BatchWallet } from './artifacts.mjs';
import { a, b, balanceOf, connect, deploy, eventually, mined, read, url } from './rollups.mjs';

const AMOUNT = 1000n;
const FUNDS = parseEther('1');
const network = { ...devnet, url };
const bridge = { address: getAddresses(network).bridge, abi: bridgeAbi };
const [onA, onB] = await Promise.all([a, b].map((rollup) => deploy(rollup, BatchWallet)));

/** Creates an account with ether on both rollups, and the call with which it bridges some as a batch. */
async function newUser(home, far, delegate) {
  const account = privateKeyToAccount(generatePrivateKey());
  const { address } = account;
  await Promise.all([a, b].map((rollup) => mined(rollup, rollup.sendTransaction({ to: address, value: FUNDS }))));
  const client = connect(home.chain.id, account).extend(superblockActions(network));
  const args = [BigInt(far.chain.id), zeroAddress, AMOUNT, address];
  const data = encodeExecuteData({
    calls: [{ to: bridge.address, abi: bridgeAbi, functionName: 'send', args, value: AMOUNT }],
  });
  const transport = http(`${url}/wallet/${home.chain.id}`);
  return {
    address,
    client,
    wallet: createWalletClient({ account, chain: home.chain, transport, pollingInterval: 250 }).extend(publicActions),
    async batch(options = { executor: 'self' }) {
      const authorization = await client.signAuthorization({ contractAddress: delegate.address, ...options });
      return { to: address, data, authorizationList: [authorization] };
    },
    async assertCrossed() {
      const wrapper = await read(far, bridge, 'wrapperOf', home.chain.id, zeroAddress);
      await eventually(async () => {
        assert.equal(await balanceOf(far, wrapper, address), AMOUNT);
        assert.equal(await home.getCode({ address }), concat(['0xef0100', delegate.address]).toLowerCase());
      });
    },
  };
}

describe('a transaction with an authorization', { concurrency: true }, () => {
  for (const [home, far, delegate] of [[a, b, onA], [b, a, onB]]) {
    const on = (name, run) => test(`on ${home.chain.id} ${name}`, async () => run(await newUser(home, far, delegate)));

    on('crosses by the SDK, with one tip, and uses two nonces', async ({ address, client, batch, assertCrossed }) => {
      const tip = parseGwei('20');
      const { prepared } = await client.quoteXt({ calls: [{ ...await batch(), maxPriorityFeePerGas: tip }] });
      assert.deepEqual(prepared.transactions.map((each) => each.maxPriorityFeePerGas), [tip, tip]);

      await client.sendXt({ xt: await client.signXt({ prepared }) });

      assert.equal(await home.getTransactionCount({ address, blockTag: 'pending' }), 2);
      await assertCrossed();
    });

    on('is refused with a wrong nonce, and changes nothing if it aborts', async ({ address, client, batch }) => {
      await assert.rejects(client.prepareXt({ calls: [await batch({})] }), /sign it with nonce 1/);
      const prepared = await client.prepareXt({ calls: [await batch()] });
      const { binding, transactions } = prepared;
      transactions[1].gas = 40_000n;
      binding.hash = bindingHash(binding.networkId, binding.deadline, transactions);

      await assert.rejects(client.sendXtSync({ xt: await client.signXt({ prepared }) }), { status: 'ABORTED' });

      assert.equal(await home.getCode({ address }), undefined);
      assert.equal(await home.getTransactionCount({ address, blockTag: 'pending' }), 0);
      assert.deepEqual(await Promise.all([a, b].map((rollup) => rollup.getBalance({ address }))), [FUNDS, FUNDS]);
    });

    on('crosses by the wallet RPC with its estimate', async ({ address, wallet, batch, assertCrossed }) => {
      const hash = await wallet.sendTransaction(await batch());

      assert.equal(await wallet.getTransactionCount({ address, blockTag: 'pending' }), 2);
      assert.equal((await mined(wallet, hash)).type, 'eip7702');
      await assertCrossed();
    });

    on('crosses by the wallet RPC behind a pending one', async ({ address, wallet, batch, assertCrossed }) => {
      const hash = await wallet.sendTransaction({ ...await batch({ nonce: 2 }), nonce: 1, gas: 1_500_000n });
      await wallet.sendTransaction({ to: address, nonce: 0 });

      await mined(wallet, hash);
      await assertCrossed();
    });
  }
});
