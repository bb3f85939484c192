// Injects seeded faults between the SDK and a devnet, and checks against balances that each payment is made as often as
// the SDK reports. OnchainOrdersIT runs this. Set SEED to draw other faults.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { describe, it } from 'node:test';
import { bridgeAbi, devnet, devnetGold, getAddresses, superblockActions } from '@superblock/sdk';
import { erc20Abi, parseEther, zeroAddress } from 'viem';
import { generatePrivateKey, privateKeyToAccount, privateKeyToAddress } from 'viem/accounts';
import { A, B, a, b, balanceOf, connect, eventually, mined, read, url, write } from './rollups.mjs';

const SEED = process.env.SEED ?? '1';
const ROUNDS = 3;
const AMOUNT = 1000n;
const FAULTS = ['none', 'none', 'request lost', 'response lost', 'overloaded', 'bad gateway', 'restart'];
const MAX_FAULTS_OF_A_ROUND = 3;

const bridge = { address: getAddresses(devnet).bridge, abi: bridgeAbi };
const transfer = (token, receiver) =>
  ({ abi: bridgeAbi, functionName: 'send', args: [BigInt(B), token, AMOUNT, receiver] });
const orderOf = (token, receiver, maxFee) =>
  ({ address: bridge.address, ...transfer(token, receiver), spend: { token, amount: AMOUNT }, maxFee });

/** Starts a proxy that disturbs the requests which follow a signature, and an app whose storage outlasts restarts. */
async function startApp(t, name) {
  const account = privateKeyToAccount(generatePrivateKey());
  await Promise.all([a, b].map((it) => mined(it, it.sendTransaction({ to: account.address, value: parseEther('1') }))));
  let [draws, faultsLeft, life] = [0, 0, new AbortController()];

  function drawFault(path) {
    if (faultsLeft === 0 || !/^\/api\/v1\/(xts|orders)($|\?|\/0x)/.test(path)) return 'none';
    const fault = FAULTS[createHash('sha256').update(`${SEED} ${name} ${draws++}`).digest()[0] % FAULTS.length];
    if (fault !== 'none') faultsLeft--;
    t.diagnostic(`${path.slice(0, 24)}: ${fault}`);
    return fault;
  }

  async function forward(request, response) {
    const body = request.method === 'POST' ? await buffer(request) : undefined;
    const fault = drawFault(request.url);
    if (fault === 'request lost') return response.destroy();
    if (fault === 'overloaded') return response.writeHead(503).end('{"type": "urn:superblock:problem:overloaded"}');
    const gone = new AbortController();
    response.on('close', () => gone.abort());
    const headers = { 'Content-Type': 'application/json' };
    const options = { method: request.method, headers, body, signal: gone.signal };
    const reply = await fetch(new URL(request.url, url), options);
    if (fault === 'bad gateway') return response.writeHead(502).end();
    if (fault === 'restart') life.abort();
    if (fault !== 'none') return response.destroy();
    response.writeHead(reply.status, { 'Content-Type': reply.headers.get('Content-Type') ?? 'text/plain' });
    return pipeline(reply.body, response);
  }

  const proxy = createServer((request, response) => forward(request, response).catch(() => response.destroy()));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  t.after(() => proxy.close().closeAllConnections());
  const items = new Map();
  const storage = { getItem: (key) => items.get(key) ?? null, setItem: (key, value) => items.set(key, value) };
  const network = { ...devnet, url: `http://127.0.0.1:${proxy.address().port}`, storage };
  const newClient = () => connect(A, account).extend(superblockActions({ ...network }));

  /** Runs `work`, and again with a new client after each restart. */
  async function untilDone(work) {
    for (;;) {
      if (life.signal.aborted) life = new AbortController();
      const { signal } = life;
      try {
        return await work(newClient(), signal);
      } catch (error) {
        if (!signal.aborted || !['AbortError', 'WaitTimeoutError'].includes(error.name)) throw error;
      }
    }
  }
  return { account, newClient, untilDone, allowFaults: () => { faultsLeft = MAX_FAULTS_OF_A_ROUND; } };
}

/** Resumes all stored orders, as a page does when it loads, and returns the number that have succeeded. */
async function resumeOrders({ untilDone }) {
  let paid = 0;
  await untilDone(async (client, signal) => {
    for (const signed of client.getPendingOrders()) {
      await client.waitForOrder({ signed, signal });
      paid++;
    }
  });
  return paid;
}

/** Each way makes two equal payments, and returns how many of them the SDK has reported as made. */
const WAYS = {
  'signed xTs': [zeroAddress, async ({ newClient, untilDone }, receiver) => {
    const calls = [{ to: bridge.address, ...transfer(zeroAddress, receiver), value: AMOUNT }];
    const sign = async (client) => client.signXt({ prepared: await client.prepareXt({ calls }) });
    // Both are signed before either is sent, so they have the same nonce.
    const xts = await Promise.all([newClient(), newClient()].map(sign));
    const send = (xt) => untilDone((client, signal) => client.sendXtSync({ xt, signal }));
    const ends = await Promise.allSettled(xts.map(send));
    for (const { reason } of ends.filter(({ status }) => status === 'rejected')) {
      assert.ok(['RequestFailedError', 'XtFailedError'].includes(reason.name), reason);
    }
    return ends.filter(({ status }) => status === 'fulfilled').length;
  }],
  'signed orders': [devnetGold, async (app, receiver) => {
    await write(a, { address: devnetGold, abi: erc20Abi }, 'transfer', app.account.address, parseEther('11'));
    const order = orderOf(devnetGold, receiver, parseEther('5'));
    await Promise.all([app.newClient(), app.newClient()].map((client) => client.signOrder(order)));
    return resumeOrders(app);
  }],
  'on-chain orders': [zeroAddress, async (app, receiver) => {
    for (const client of [app.newClient(), app.newClient()]) {
      const { calls: [call] } = await client.buildOpenOrder(orderOf(zeroAddress, receiver, parseEther('0.05')));
      await mined(client, client.sendTransaction(call));
    }
    return resumeOrders(app);
  }],
};

describe(`with the faults of seed ${SEED}`, { concurrency: true }, () => {
  for (const [name, [token, payTwice]] of Object.entries(WAYS)) {
    it(`${name} pay as often as they report`, async (t) => {
      const app = await startApp(t, name);
      const receiver = privateKeyToAddress(generatePrivateKey());
      const wrapper = await read(b, bridge, 'wrapperOf', A, token);
      let paid = 0;
      for (let round = 0; round < ROUNDS; round++) {
        app.allowFaults();
        paid += await payTwice(app, receiver);
      }

      assert.ok(paid > 0);
      assert.deepEqual(app.newClient().getPendingOrders(), []);
      await eventually(async () => assert.equal(await balanceOf(b, wrapper, receiver), BigInt(paid) * AMOUNT));
    });
  }
});
