// Buys an NFT on rollup B at its list price, with ether from A, and brings it to A.
/** @import { RouteCall } from '@superblock/sdk' */
import { formatEther, parseEther, zeroAddress } from 'viem';
import { A, B, a, b, deploy, me, read, router, write } from '../devnet.mjs';

const [ticketsOnA, tickets] = await Promise.all([a, b].map((rollup) => deploy(rollup, 'Tickets', router.address)));
await write(a, ticketsOnA, 'setPeer', B, tickets.address);
await write(b, tickets, 'setPeer', A, ticketsOnA.address);
const [id, price] = [7n, parseEther('0.1')];
await write(b, tickets, 'list', id, price);
/** @type {(functionName: string, ...args: unknown[]) => RouteCall} */
const onTickets = (functionName, ...args) => ({ to: tickets.address, abi: tickets.abi, functionName, args });

const buy = { ...onTickets('buy', id), token: zeroAddress };
const purchase = { chainId: B, spend: { token: zeroAddress }, deliver: { token: zeroAddress, amount: price } };
const { spent, leftBehind: [left] } = await a.quoteRoute({ ...purchase, calls: () => [buy] });
const symbol = await read(b, { ...tickets, address: left.token }, 'symbol');
console.log(`The ticket costs ${formatEther(spent)} ether. ${left.amount} ${symbol} would stay on rollup ${B}.`);

const route = await a.buildRoute({ ...purchase, calls: () => [buy, onTickets('sendToPeer', id, me)] });
const receive = { chainId: A, token: ticketsOnA.address, atLeast: 1n };
const { fee } = await a.quoteOrder({ ...route.order(), receive, onchain: true });
const order = await a.buildOpenOrder({ ...route.order(), receive, maxFee: fee });
const hash = await a.sendTransaction({ ...order.calls[0], chain: a.chain });
await a.waitForOpenOrder({ ...order, hash });

const isMine = await read(a, ticketsOnA, 'ownerOf', id) === me;
console.log(`On rollup ${A}, ticket ${id} belongs to ${isMine ? 'you' : 'somebody else'}.`);
