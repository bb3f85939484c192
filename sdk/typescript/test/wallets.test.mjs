// Signs orders with odd wallets and tokens, and runs them through the real Orders and Permit2 on anvil.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  concat, createWalletClient, custom, domainSeparator, encodeFunctionData, erc20Abi, hashTypedData, pad, parseEther,
  parseSignature, serializeCompactSignature, serializeErc6492Signature, signatureToCompactSignature, slice, toHex,
} from 'viem';
import { bridgeAbi, crosschainTokenAbi, defineRollup, superblockActions } from '../dist/index.js';
import { a, abi, b, deployVersion, forwardTo, install, newKey, send, sender, write } from './anvil.mjs';
import { A, B, addresses, app, id, start } from './network.mjs';

const ORDER = 'PermitWitnessTransferFrom';

const approve = (account, to, value) =>
  send({ account, to, data: encodeFunctionData({ abi, functionName: 'approve', args: [addresses.permit2, value] }) });

await Promise.all([a, b].map((rollup) => deployVersion(2, rollup)));

/** Makes a user with 1,000 of a new token, and a browser wallet whose `signs` and `sends` a test may replace. */
async function newUser(t, model, { domain = { version: '1', chainId: A }, ether = '1' } = {}) {
  const [key, { address: token }] = [newKey(), newKey()];
  const { address } = key;
  await install(model, token);
  await write(token, 'mint', address, 1000n);
  await a.setBalance({ address, value: parseEther(ether) });
  if (model !== 'Usdt') {
    await write(token, 'setDomain', domainSeparator({ domain: { name: 'Gold', verifyingContract: token, ...domain } }));
  }
  const { network } = await start(t, {
    relayer: () => ({ address: sender, spenders: [addresses.orders] }),
    'orders/quote': () => ({ fee: '0', leastFee: '0', returnData: '0x' }),
    [`/rpc/${A}`]: forwardTo(a),
    [`/rpc/${B}`]: forwardTo(b),
  });
  const request = async ({ method, params }) => {
    if (method === 'eth_signTypedData_v4') {
      const typedData = JSON.parse(params[1]);
      user.prompts.push(typedData.primaryType);
      return user.signs(await key.signTypedData(typedData), hashTypedData(typedData));
    }
    if (method !== 'eth_sendTransaction') return a.request({ method, params });
    user.prompts.push('approve');
    return user.sends(params[0]);
  };
  const chain = defineRollup(network, A);
  const client = createWalletClient({ account: address, chain, transport: custom({ request }) })
    .extend(superblockActions(network));
  const payment = {
    address: token, abi: erc20Abi, functionName: 'transfer', args: [app, 100n], spend: { token, amount: 100n },
    receive: { chainId: A, token, atLeast: 100n, receiver: app },
  };
  const user = {
    address,
    token,
    prompts: [],
    signs: (signature) => signature,
    sends: ({ to, data }) => send({ account: address, to, data }),
    order: (more) => client.signOrder({ ...payment, ...more }),
  };
  return user;
}

/** Sends an order as a relayer does. Its minimum proves that the tokens have arrived. */
function run({ user, permit, order, signature, approval }) {
  let call = '0x';
  if (approval) {
    const { value, deadline, daiNonce } = approval;
    const { v, r, s } = parseSignature(approval.signature);
    const terms = daiNonce === undefined ? [value, deadline] : [daiNonce, deadline, true];
    call = encodeFunctionData({ abi, functionName: 'permit', args: [user, addresses.permit2, ...terms, v, r, s] });
  }
  return write(addresses.orders, 'execute', user, permit, order, signature, call);
}

const withLowV = (signature) =>
  concat([slice(signature, 0, 64), toHex(parseSignature(signature).yParity, { size: 1 })]);
const compact = (signature) => serializeCompactSignature(signatureToCompactSignature(parseSignature(signature)));
const wrapped = (signature) => serializeErc6492Signature({ address: app, data: '0x1234', signature });
const never = () => new Promise(() => {});

for (const [name, [model, domain, signs]] of Object.entries({
  "a permit like DAI's": ['Dai'],
  'a domain of version 2': ['Erc2612', { version: '2', chainId: A }],
  'a domain without a version': ['Erc2612', { chainId: A }],
  'a domain with the chain as its salt': ['Erc2612', { version: '1', salt: toHex(A, { size: 32 }) }],
  'a v of 0 or 1': ['Erc2612', undefined, withLowV],
  'compact signatures': ['Erc2612', undefined, compact],
})) {
  test(`with ${name}, a new user signs twice and needs no ether`, async (t) => {
    const user = await newUser(t, model, { domain, ether: '0' });
    user.signs = signs ?? user.signs;
    await run(await user.order());
    assert.deepEqual(user.prompts, ['Permit', ORDER]);
  });
}

for (const [model, prompt] of [['Erc2612', 'Permit'], ['Dai', 'Permit'], ['Usdt', 'approve']]) {
  test(`four orders at once and a later one share one ${prompt} of ${model}, in any order`, async (t) => {
    const user = await newUser(t, model);
    const orders = [...await Promise.all([1, 2, 3, 4].map(() => user.order())), await user.order()];
    for (const order of orders.reverse()) await run(order);
    assert.deepEqual(user.prompts, [prompt, ...Array(5).fill(ORDER)]);
    assert.equal((await user.order()).approval, undefined);
  });
}

test('an old allowance of a token like USDT is set to zero first', async (t) => {
  const user = await newUser(t, 'Usdt');
  await approve(user.address, user.token, 99n);
  await run(await user.order());
  assert.deepEqual(user.prompts, ['approve', 'approve', ORDER]);
});

test('what cannot work says why before any prompt', async (t) => {
  const user = await newUser(t, 'Erc2612', { domain: { version: '1', chainId: B }, ether: '0' });
  await assert.rejects(user.order({ spend: { token: user.token, amount: 1001n } }), { problem: 'too-few-tokens' });
  await assert.rejects(user.order(), { problem: 'no-ether' });
  await write(user.token, 'pause');
  await assert.rejects(user.order(), { problem: 'token-refused', shortMessage: /paused/ });
  assert.deepEqual(user.prompts, []);
});

test('an approval that is rejected, lowered or left pending ends the wait, and blocks no later order', async (t) => {
  const user = await newUser(t, 'Usdt');
  const { sends } = user;
  user.sends = () => Promise.reject(Object.assign(new Error('No.'), { code: 4001 }));
  await assert.rejects(user.order(), { problem: 'not-approved', shortMessage: /User rejected/ });
  user.sends = () => approve(user.address, user.token, 5n);
  await assert.rejects(user.order(), { problem: 'not-approved', shortMessage: /may move 5, and needs 100/ });
  user.sends = never;
  await assert.rejects(user.order({ timeout: 300 }), { problem: 'timeout' });
  user.sends = sends;
  await run(await user.order());
});

for (const [name, reply] of [['its own hash', () => id(7)], ['nothing', never]]) {
  test(`a smart wallet responds to the approval with ${name}, and wraps its signature`, async (t) => {
    const user = await newUser(t, 'Erc2612', { ether: '0' });
    await install('Wallet', user.address);
    user.sends = ({ to, data }) => write(user.address, 'run', to, data).then(reply);
    user.signs = wrapped;
    await run(await user.order());
    assert.deepEqual(user.prompts, ['approve', ORDER]);
  });
}

test('an order waits for a Safe that signs on chain', async (t) => {
  const user = await newUser(t, 'Usdt');
  await approve(user.address, user.token, 100n);
  await install('Wallet', user.address);
  user.signs = (_, hash) => (setTimeout(() => write(user.address, 'sign', hash), 300), '0x');
  await run(await user.order());
});

test('a delegated account is a key on every rollup, but its delegate must take signatures', async (t) => {
  const user = await newUser(t, 'Erc2612');
  const delegate = newKey().address;
  await a.setCode({ address: user.address, bytecode: concat(['0xef0100', delegate]) });
  await assert.rejects(user.order(), { problem: 'signature-refused' });
  await install('Usdt', delegate);
  await assert.rejects(user.order(), { problem: 'signature-refused' });
  assert.deepEqual(user.prompts, []);
  await install('Wallet', delegate);
  user.signs = withLowV;
  await run(await user.order());
  await user.order({ receive: { chainId: B, token: app, atLeast: 1n } });
});

for (const hours of [-2, 2]) {
  test(`an order takes its time from the rollup, although the device's clock is off by ${hours} hours`, async (t) => {
    const user = await newUser(t, 'Erc2612', { ether: '0' });
    const now = Number((await a.getBlock()).timestamp);
    const { now: real } = Date;
    t.mock.method(Date, 'now', () => real() + hours * 3_600_000);
    await assert.rejects(user.order({ deadline: now + 5 }), /at least 15 seconds/);
    assert.deepEqual(user.prompts, []);
    const signed = await user.order();
    assert.ok(Math.abs(Number(signed.permit.deadline) - now - 900) < 60);
    await run(signed);
  });
}

test('no order pays a smart wallet on a rollup that lacks it', async (t) => {
  const [user, friend] = [await newUser(t, 'Usdt'), await newUser(t, 'Erc2612')];
  const { address, token } = user;
  await approve(address, token, 100n);
  await install('Wallet', address);
  const ofBridge = (functionName, ...args) =>
    ({ address: addresses.bridge, abi: bridgeAbi, functionName, args, receive: undefined });
  const farCall = (data) =>
    ofBridge('sendAndCall', [B, token, 100n, [[app, token, 0n, 0, data]], A, token, 0n, address]);
  const onB = concat(['0x0001000003', toHex(B, { size: 3 }), '0x14', address]);
  const traps = [
    ofBridge('send', B, token, 100n, address),
    farCall(pad(address)),
    { abi: crosschainTokenAbi, functionName: 'crosschainTransfer', args: [onB, 100n], receive: undefined },
    { receive: { chainId: B, token, atLeast: 0n } },
  ];
  const refusal = { problem: 'no-receiver', shortMessage: /no code on rollup 88888/ };
  for (const trap of traps) await assert.rejects(user.order(trap), refusal);
  await assert.rejects(friend.order(traps[0]), refusal);
  await assert.rejects(user.order({ args: [address, 1n], receive: undefined }), /Say in `receive`/);
  assert.deepEqual([...user.prompts, ...friend.prompts], []);

  await user.order(farCall('0x'));
  const receive = { chainId: B, token, atLeast: 1n, receiver: app };
  await user.order({ ...ofBridge('send', B, token, 100n, app), receive });
  await install('Wallet', address, b);
  for (const trap of traps) await user.order(trap);
});

test('a smart wallet that its approval deploys is caught before it signs the order', async (t) => {
  const user = await newUser(t, 'Erc2612', { ether: '0' });
  user.signs = wrapped;
  user.sends = ({ to, data }) => install('Wallet', user.address).then(() => write(user.address, 'run', to, data));
  await assert.rejects(user.order({ receive: { chainId: B, token: app, atLeast: 1n } }), { problem: 'no-receiver' });
  assert.deepEqual(user.prompts, ['Permit', 'approve']);
});
