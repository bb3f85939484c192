import { setTimeout as pause } from 'node:timers/promises';
import {
  createWalletClient, defineChain, encodeFunctionData, formatEther, getContractAddress, http, keccak256, parseEther,
  parseEventLogs, publicActions, toHex,
} from 'viem';
import { privateKeyToAccount } from 'viem/accounts';
import { compiled } from './compile.js';

const url = process.env.SUPERBLOCK_URL ?? 'http://127.0.0.1:8080';
// The mailbox and this funded test account are the same on every devnet.
const mailbox = '0xeb9ae8b6c39a217aaa8e933154c7b4d175905ae7';
const account = privateKeyToAccount(keccak256(toHex('superblock devnet user 2')));

await fetch(url).catch(() => {
  console.error(`No network answers at ${url}. Start one with ./superblock devnet, or set SUPERBLOCK_URL.`);
  process.exit(1);
});

// 1. Connect to a rollup, and work out which address the contract will get there.
async function connect(id: number, name: string) {
  const chain = defineChain({
    id,
    name: `rollup ${id}`,
    nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 },
    rpcUrls: { default: { http: [`${url}/rpc/${id}`] } },
  });
  const client = createWalletClient({ account, chain, transport: http(), pollingInterval: 250 }).extend(publicActions);
  const nonce = await client.getTransactionCount({ address: account.address, blockTag: 'pending' });
  const address = getContractAddress({ from: account.address, nonce: BigInt(nonce) });
  return { id, name, client, address, ...compiled(name) };
}
type Contract = Awaited<ReturnType<typeof connect>>;

// 2. Deploy a contract with an ordinary transaction, and tell it which peer to trust.
async function deploy({ client, abi, bytecode, name, id }: Contract, peer: Contract) {
  const hash = await client.deployContract({ abi, bytecode, args: [mailbox, peer.id, peer.address] });
  await client.waitForTransactionReceipt({ hash });
  console.log(`Deployed ${name} on rollup ${id}`);
}

async function api(path: string, body?: object) {
  const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(`${url}/api/v1/${path}`, body && request);
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

function leg({ id, abi, address }: Contract, functionName: string, args: unknown[], value = 0n) {
  const data = encodeFunctionData({ abi, functionName, args });
  return { chainId: id, calls: [{ from: account.address, to: address, data, value: toHex(value) }] };
}

async function buy(seat: number) {
  console.log(`Buying seat ${seat}`);
  const session = Date.now();

  // 3. Let the network try both calls together, and fill in nonces, gas, fees and the binding.
  const prepared = await api('xts/prepare', {
    legs: [leg(shop, 'buy', [session, seat], parseEther('1')), leg(theatre, 'reserve', [session])],
  });
  if (!prepared.wouldCommit) return console.log(`  It would not commit: ${prepared.reason.detail}`);

  // 4. Sign both legs, and send them as one xT.
  const legs = await Promise.all([shop, theatre].map(async (contract, i) => (
    { ...contract, raw: await account.signTransaction(prepared.legs[i].transactions[0]) }
  )));
  let xt = await api('xts', { transactions: legs.map(({ id, raw }) => ({ chainId: id, rawTransactions: [raw] })) });

  // 5. Wait for the decision, then for the receipts.
  do {
    await pause(250);
    xt = await api(`xts/${xt.xtId}`);
  } while (['QUEUED', 'STARTED'].includes(xt.status));
  if (xt.final && xt.status !== 'FINALIZED') return console.log(`  ${xt.status}: ${xt.reason?.summary}`);
  console.log('  COMMITTED');
  for (const { client, abi, raw, id } of legs) {
    const { status, logs } = await client.waitForTransactionReceipt({ hash: keccak256(raw) });
    const events = parseEventLogs({ abi, logs }).map((log) => log.eventName);
    console.log(`  Receipt on rollup ${id}: ${status}, event ${events}`);
  }
}

const shop = await connect(77777, 'Shop');
const theatre = await connect(88888, 'Theatre');
await deploy(shop, theatre);
await deploy(theatre, shop);
await buy(7);
await buy(7);
console.log(`The shop has earned ${formatEther(await shop.client.getBalance({ address: shop.address }))} ETH`);
