// Plays the background process of a wallet, with MetaMask's own packages. It signs typed data and transactions.
// The arguments are a port and a key. A page posts EIP-1193 requests, and GET lists the types that were signed.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { createWalletMiddleware } from '@metamask/eth-json-rpc-middleware';
import { signTypedData } from '@metamask/eth-sig-util';
import { JsonRpcServer, createScaffoldMiddleware } from '@metamask/json-rpc-engine/v2';
import { createWalletClient, http } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const [port, key] = process.argv.slice(2);
const account = privateKeyToAccount(key);
const address = account.address.toLowerCase();
const signed = [];
// A new wallet is on Ethereum, knows no rollup, and shows its account to no page.
const urlOfChain = new Map([['0x1', undefined]]);
let active = '0x1';
let accounts = [];

const respondWith = (resultOf) => ({ request }) => resultOf(request.params?.[0]) ?? null;

const connection = createScaffoldMiddleware({
  eth_chainId: respondWith(() => active),
  eth_requestAccounts: respondWith(() => (accounts = [address])),
  wallet_addEthereumChain: respondWith(({ chainId, rpcUrls }) => {
    urlOfChain.set(chainId, rpcUrls[0]);
    active = chainId;
  }),
  wallet_switchEthereumChain: respondWith(({ chainId }) => {
    if (!urlOfChain.has(chainId)) throw Object.assign(new Error('Unrecognized chain ID'), { code: 4902 });
    active = chainId;
  }),
});
const signing = createWalletMiddleware({
  getAccounts: async () => accounts,
  getNetworkClientById: (chainId) => ({ configuration: { chainId } }),
  // viem stands in for the part of MetaMask that chooses the nonce, the gas and the fees.
  processTransaction: ({ to, data, value = 0 }) => {
    signed.push('Transaction');
    const client = createWalletClient({ account, transport: http(urlOfChain.get(active)) });
    return client.sendTransaction({ to, data, value: BigInt(value) });
  },
  processTypedMessageV4: async (message) => {
    const data = JSON.parse(message.data);
    // MetaMask has this rule in a package that needs the extension around it.
    if (Number(data.domain.chainId) !== Number(active)) throw new Error('The chainId must match the active chain');
    signed.push(data.primaryType);
    return signTypedData({ privateKey: Buffer.from(key.slice(2), 'hex'), data, version: 'V4' });
  },
});
const server = new JsonRpcServer({ middleware: [connection, signing] });
// The wallet has one network client per chain, whose ID is the chain ID.
const handle = (call) =>
  server.handle({ jsonrpc: '2.0', id: 1, ...call }, { context: { origin: 'https://app.example', networkClientId: active } });

createServer(async (request, response) => {
  const reply = request.method === 'POST'
    ? { ...await handle(await json(request)), active }
    : signed;
  response.writeHead(200, { 'Access-Control-Allow-Origin': '*', 'Content-Type': 'application/json' });
  response.end(JSON.stringify(reply));
}).listen(Number(port), '127.0.0.1');

// The wallet ends with the test's process, even if that is killed.
process.stdin.on('end', () => process.exit()).resume();
