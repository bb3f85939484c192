// Creates wallets on A that have one ether, and nothing on B. A wallet's `send` takes a list of calls, and returns the
// receipt of the ordinary transaction that has made the last of them. Its `gasPaid` is what that has cost the wallet.
import assert from 'node:assert/strict';
import {
  concat, encodeFunctionData, encodePacked, pad, parseEther, parseEventLogs, size, zeroAddress,
} from 'viem';
import { toPackedUserOperation } from 'viem/account-abstraction';
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts';
import { encodeExecuteData } from 'viem/experimental/erc7821';
import * as artifacts from './artifacts.mjs';
import { A, a, connect, deploy, mined, read, write } from './rollups.mjs';

const DELEGATE_CALL = 1;

const [singleton, multiSend, delegate, entryPoint] = await Promise.all(
  [artifacts.Safe, artifacts.MultiSendCallOnly, artifacts.BatchWallet, artifacts.EntryPoint].map((it) => deploy(a, it)),
);
const factory = await deploy(a, artifacts.SimpleAccountFactory, entryPoint.address);

const fund = (to) => mined(a, a.sendTransaction({ to, value: parseEther('1') }));

const paidBySender = (receipt) => ({ ...receipt, gasPaid: receipt.gasUsed * receipt.effectiveGasPrice });

async function newKey() {
  const key = connect(A, privateKeyToAccount(generatePrivateKey()));
  await fund(key.account.address);
  return key;
}

export async function plainAccount() {
  const key = await newKey();
  async function send(calls) {
    let receipt;
    for (const call of calls) receipt = await mined(key, key.sendTransaction(call));
    return paidBySender(receipt);
  }
  return { address: key.account.address, account: key.account, send };
}

/** A Safe 1.4.1 with one owner, which batches calls through MultiSendCallOnly. */
export async function safe() {
  const [owner, { address }] = await Promise.all([newKey(), deploy(a, artifacts.SafeProxy, singleton.address)]);
  const contract = { address, abi: singleton.abi };
  const none = zeroAddress;
  await write(owner, contract, 'setup', [owner.account.address], 1n, none, '0x', none, none, 0n, none);
  await fund(address);

  async function send(calls) {
    const packed = calls.map(({ to, value = 0n, data }) =>
      encodePacked(['uint8', 'address', 'uint256', 'uint256', 'bytes'], [0, to, value, BigInt(size(data)), data]));
    const batch = encodeFunctionData({ abi: multiSend.abi, functionName: 'multiSend', args: [concat(packed)] });
    const transaction = [multiSend.address, 0n, batch, DELEGATE_CALL, 0n, 0n, 0n, none, none];
    const hash = await read(a, contract, 'getTransactionHash', ...transaction, await read(a, contract, 'nonce'));
    const signature = await owner.account.sign({ hash });
    return { ...(await write(owner, contract, 'execTransaction', ...transaction, signature)), gasPaid: 0n };
  }
  return { address, send };
}

/** An account without code, whose first transaction carries both its EIP-7702 authorization and a batch. */
export async function newEip7702Account() {
  const key = await newKey();
  const { address } = key.account;

  async function send(calls) {
    assert.equal(await a.getCode({ address }), undefined);
    const authorization = await key.signAuthorization({ contractAddress: delegate.address, executor: 'self' });
    const data = encodeExecuteData({ calls });
    const receipt = await mined(key, key.sendTransaction({ to: address, data, authorizationList: [authorization] }));
    assert.equal(await a.getCode({ address }), concat(['0xef0100', delegate.address]));
    return paidBySender(receipt);
  }
  return { address, send };
}

/** A SimpleAccount behind EntryPoint 0.8. Its first operation deploys it, and it repays the bundler's gas. */
export async function erc4337Account() {
  const owner = privateKeyToAccount(generatePrivateKey());
  const address = await read(a, factory, 'getAddress', owner.address, 0n);
  const [bundler] = await Promise.all([newKey(), fund(address)]);

  async function send(calls) {
    const args = [calls.map(({ to, value = 0n, data }) => ({ target: to, value, data }))];
    const operation = toPackedUserOperation({
      sender: address,
      nonce: 0n,
      factory: factory.address,
      factoryData: encodeFunctionData({ abi: factory.abi, functionName: 'createAccount', args: [owner.address, 0n] }),
      callData: encodeFunctionData({ abi: artifacts.SimpleAccount.abi, functionName: 'executeBatch', args }),
      verificationGasLimit: 500_000n,
      callGasLimit: 500_000n,
      preVerificationGas: 60_000n,
      ...(await a.estimateFeesPerGas()),
      signature: pad('0x', { size: 65 }),
    });
    const hash = await read(a, entryPoint, 'getUserOpHash', operation);
    const signed = { ...operation, signature: await owner.sign({ hash }) };
    // The EntryPoint catches a call that runs out of gas, so an estimate would be too low.
    const bundle = { ...entryPoint, functionName: 'handleOps', args: [[signed], bundler.account.address] };
    const receipt = await mined(bundler, bundler.writeContract({ ...bundle, gas: 1_500_000n }));
    const [event] = parseEventLogs({ abi: entryPoint.abi, eventName: 'UserOperationEvent', logs: receipt.logs });
    assert.ok(event.args.success);
    // What the operation has not used of its prefund stays in the EntryPoint.
    return { ...receipt, gasPaid: event.args.actualGasCost + await read(a, entryPoint, 'balanceOf', address) };
  }
  return { address, send };
}
