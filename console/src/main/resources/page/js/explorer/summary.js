// Summarizes a committed xT. A sentence is a list of strings and of these parts: { account, chain }, { selector }, {
// token }, and { amount, token }. A token has its `home` rollup, its `address` there, and the `chain` of its wrapped
// token (or else its home). `isWrapper` is true if the sentence refers to the wrapped token, and `isNft` for a
// collection.

import { decodeParameters, decodeRlp, parseParameters } from '../../lib/ox.js';
import { count, plural, short } from '../text.js';
import { selectorIn, valuesOf } from './abi.js';
import { messagesOf, positionsOf } from './messages.js';
import { nftTransfersIn } from './nfts.js';
import { decodeLog, functionName, selectorOf, withArguments } from './signatures.js';
import { decodeResult, describe, ETHER, heldOn, isEther, tokenAt } from './tokens.js';
import { isVersionOf } from './versions.js';

/** The summary covers this many steps, orders and receipts, because each costs requests to a rollup. */
export const MOST = 12;

const ORDER = '(address, bytes, address, uint256, address, uint256, address, uint256, bool)';
const EXECUTE = parseParameters(`address, (address, uint256, uint256, uint256), ${ORDER}`);
const FILL = parseParameters(`address, (address, uint256, uint256, uint32, uint96, ${ORDER})`);
const EXECUTOR_OF = selectorOf('executorOf(address)');
const ACCOUNT_OF = selectorOf('accountOf(uint256,address)');
const COUNTERPART = selectorOf('counterpart(address)');

export const say = (texts, ...parts) => texts.flatMap((text, index) => [text, parts[index] ?? ''].flat()).filter((part) => part !== '');
/** Places sentences after a `mark`, which is one of the keys that `positionsOf` returns. */
const after = (mark, sentences) => sentences.map((sentence) => ({ mark, sentence }));
const ether = (amount) => ({ amount, token: { address: ETHER } });

/**
 * Returns an xT summary's `sentences` and footnotes (`notes`).
 * @param legs the response of /calls
 * @param rpc calls a rollup's JSON-RPC, and returns null on failure
 */
export async function summarize(report, legs, rpc) {
  const call = (chain, to, data) => rpc(chain, 'eth_call', { to, data }, 'latest');
  const transactions = transactionsOf(report, legs);
  const orders = await Promise.all(transactions.flatMap(ordersIn).slice(0, MOST).map((order) => lookUp(order, call)));
  const who = (account, chain) => (
    { account: orders.find((order) => order.chain === chain && order.executor === account)?.user ?? account, chain });
  const messages = messagesOf(report.results, legs);
  const exchanges = messages.flatMap((message) => (message.exchanges ?? []).map((exchange) => [exchange, message.source]));
  await Promise.all(exchanges.slice(0, MOST).map(async ([exchange, chain]) => {
    const { contracts } = legs.find((leg) => String(leg.chainId) === chain);
    const [taken] =
      decodeResult(await call(chain, exchange.reserve, withArguments(COUNTERPART, exchange.paidToken)), 'address');
    exchange.tokens = await Promise.all([exchange.paidToken, taken].map((token) => token && tokenAt(token, chain, contracts, call)));
  }));
  const positions = positionsOf(report.results, legs);
  const steps = [
    ...transactions.flatMap((each) => after(each.logs, ofTransaction(each, orders, messages))),
    ...messages.flatMap((each) => [...ofCalls(each), ...after(markOf(each, transactions), ofMessage(each, who))]),
    ...await ofNfts(transactions, messages, who, call),
  ].sort((a, b) => (positions.get(a.mark) ?? 0) - (positions.get(b.mark) ?? 0)).map(({ sentence }) => sentence);
  const sentences = [...steps.slice(0, MOST), ...await fees(report, transactions, orders, rpc)];
  const tokensIn = (all) => all.flat().flatMap((part) => part.token ?? []);
  const notes = [...new Map(tokensIn(sentences).flatMap(noteOn).map((note) => [JSON.stringify(note), note])).values()];
  await Promise.all(tokensIn([...sentences, ...notes]).map(async (token) => Object.assign(token, await describe(call, token))));
  if (exchanges.length > 0) {
    notes.push(say`Anyone can deploy a reserve. Its amounts come from its own logs and are not verified.`);
  }
  if (steps.length > MOST) notes.push(say`This leaves out ${plural(steps.length - MOST, 'later step')}.`);
  if (transactions.some((each) => each.logsCut)) notes.push(say`Some logs were too large to keep, so steps may be missing.`);
  return { sentences, notes };
}

/** Merges the API's call, receipt and raw bytes of each transaction. */
export function transactionsOf(report, legs) {
  return legs.flatMap(({ chainId, contracts = {}, calls }) => {
    const [result, signed] = [report.results, report.transactions].map((all) => all?.find((leg) => leg.chainId === chainId));
    return calls.map((call) => (
      { logs: [], ...result?.transactions[call.index], ...call, raw: signed?.rawTransactions[call.index], chain: String(chainId), contracts }));
  });
}

export function ordersIn({ logs, contracts, chain, hash, to, selector, raw }) {
  return logs.filter((log) => isVersionOf('orders', log.address, contracts)).flatMap((log) => {
    const event = decodeLog(log);
    if (event?.name !== 'OrderExecuted') return [];
    const terms = to === log.address ? termsIn(raw, functionName(selector)) : null;
    return [{ ...valuesOf(event.fields), chain, hash, contracts, contract: log.address, terms }];
  });
}

/** No event of the xT has an order's fee or its `escrow`, so they come from the transaction's input. */
function termsIn(raw, name) {
  if (name !== 'execute' && name !== 'fill') return null;
  try {
    const input = decodeRlp(`0x${raw.slice(4)}`)[raw.startsWith('0x01') ? 6 : 7];
    const [, [token, amount, , , , opened], signed] = decodeParameters(name === 'fill' ? FILL : EXECUTE, `0x${input.slice(10)}`);
    const [, data, , , receiveToken, , , fee, feeFromProceeds] = opened ?? signed;
    const escrow = opened && { amount, token: token.toLowerCase() };
    return { token: (feeFromProceeds ? receiveToken : token).toLowerCase(), selector: selectorIn(data), fee, escrow };
  } catch {
    return null;
  }
}

/** Fetches an order's executor (the contract that acts for the user), and the tokens of its fee and its escrow. */
async function lookUp(order, call) {
  const { chain, contracts, contract, user, terms } = order;
  const [executor, token, input] = await Promise.all([
    call(chain, contract, withArguments(EXECUTOR_OF, user)),
    terms && tokenAt(terms.token, chain, contracts, call),
    terms?.escrow && tokenAt(terms.escrow.token, chain, contracts, call),
  ]);
  return { ...order, executor: decodeResult(executor, 'address')[0], token, escrow: input && { amount: terms.escrow.amount, token: input } };
}

/** Returns whether a transaction only relays calls or views between rollups. */
export const onlyCarries = ({ to, selector }, contracts = {}) =>
  ['serve', 'readViewResults', 'runViews'].includes(functionName(selector)) &&
    (to === contracts.router || isVersionOf('orders', to, contracts));

/** Finds the xT's sponsored transaction, whose sender is not among the xT's signers. */
export const sponsoredTxOf = ({ signers }, transactions) => transactions.find(({ from }) => !signers.includes(from));

/** Describes a transaction, omitting the relayer's own calls and calls already described as token transfers. */
function ofTransaction(transaction, orders, messages) {
  const { chain, contracts, from, to, selector, hash } = transaction;
  const at = (account) => ({ account, chain });
  const carries = (contract) => messages.some((each) => each.kind === 'call' && each.source === chain && each.carrier === contract);
  const own = orders.filter((order) => order.hash === hash);
  if (own.length > 0) {
    return own.flatMap(({ user, app, terms, escrow }) => [
      escrow && say`${at(user)} had opened an order on rollup ${chain}, with ${escrow} in escrow.`,
      !carries(app) && say`${at(user)} called ${terms ? say`${{ selector: terms.selector }} on ` : ''}${at(app)} on rollup ${chain}.`,
    ]).filter(Boolean);
  }
  if (!to) return [say`${at(from)} created a contract on rollup ${chain}.`];
  if (onlyCarries(transaction, contracts) || carries(to)) return [];
  const value = BigInt(transaction.value ?? 0);
  return [selector
    ? say`${at(from)} called ${{ selector }} on ${at(to)} on rollup ${chain}${value ? say` with ${ether(value)}` : ''}.`
    : say`${at(from)} sent ${ether(value)} to ${at(to)} on rollup ${chain}.`];
}

/** A view is fetched in advance, but is told with the transaction that needs it. */
const markOf = ({ kind, destination, log }, transactions) =>
  (kind === 'view' && transactions.find((each) => each.chain === destination && !onlyCarries(each, each.contracts))?.logs) || log;

function ofMessage(message, who) {
  const { kind, source, destination, selector, sent, returned, unspent } = message;
  const [from, to] = [who(message.sender, source), who(message.receiver, destination)];
  if (kind === 'return') {
    const receiver = message.paid ? say` to ${who(message.paid, destination)}` : '';
    return [
      returned && say`${returned} came back${receiver} on rollup ${destination}${asNativeEther(returned.token)}.`,
      unspent && say`${unspent} was not spent, and came back to ${to}.`,
    ].filter(Boolean);
  }
  // The xT's signer chooses the view requests, so do not claim that the receiver made this request.
  if (kind === 'view') {
    return [say`${from} on rollup ${source} served the view ${{ selector }} for ${to} on rollup ${destination}.`];
  }
  if (kind !== 'call' || message.createsWrapper) return [];
  if (message.calls?.length > 1) {
    return [sent
      ? say`${from} sent ${sent} from rollup ${source} to its account on rollup ${destination}.${arrival(message)}`
      : say`${from} on rollup ${source} used its account on rollup ${destination}.`];
  }
  if (!sent) return [say`${from} on rollup ${source} called ${{ selector }} on ${to} on rollup ${destination}.`];
  const called = message.isTransfer ? '' : say`, and called ${{ selector }} on it`;
  // Show the actual receiver: tokens sent to a user's executor contract do not belong to the user yet.
  const receiver = { account: message.receiver, chain: destination };
  return [say`${from} sent ${sent} from rollup ${source} to ${receiver} on rollup ${destination}${called}.${arrival(message)}`];
}

const asNativeEther = (token) => (isEther(token) ? ', as native ETH' : '');

function arrival({ sent, destination }) {
  const token = heldOn(destination, sent.token);
  return token.movesItself ? '' : say` It arrived as ${isEther(token) ? 'native ETH' : { token }}.`;
}

/** Describes the list of calls that an account has made. Only an exchange has a log that tells when it ran. */
function ofCalls({ kind, call, calls = [], source: chain }) {
  let mark = call?.readLog ?? call?.log;
  return (kind === 'return' ? calls : []).flatMap((each) => {
    mark = each.exchange?.log ?? mark;
    return after(mark, ofCall(each, chain, calls.length === 1));
  });
}

/** An account's only call is described with its tokens instead. */
function ofCall({ receiver, selector, exchange }, chain, isAlone) {
  const at = (account) => ({ account, chain });
  if (!exchange) return isAlone ? [] : [say`The account called ${{ selector }} on ${at(receiver)}.`];
  const { reserve, to, taken, paid, tokens: [paidToken, takenToken] = [] } = exchange;
  if (taken === 0n && paid === 0n && !isAlone) return [];
  if (!paidToken) return [say`The reserve ${at(reserve)} made an exchange.`];
  const payment = { amount: paid, token: paidToken };
  return [isAlone
    ? say`The reserve reports paying ${payment} to ${at(to)} on rollup ${chain}${asNativeEther(paidToken)}.`
    : say`The reserve ${at(reserve)} gave ${payment}${takenToken ? say` for ${{ amount: taken, token: takenToken }}` : ''}.`];
}

/** Describes the transfers of NFTs, and names a remote account by its owner. */
async function ofNfts(transactions, messages, who, call) {
  const transfers = transactions.flatMap(({ logs, chain }) => logs.flatMap(nftTransfersIn).map((each) => ({ ...each, chain })));
  const routes = transfers.length > 0 ? messages.filter(({ kind, calls }) => kind === 'call' && calls).slice(0, MOST) : [];
  const owners = new Map(await Promise.all(routes.map(async ({ source, destination, carrier, sender }) => {
    const [account] = decodeResult(await call(destination, carrier, withArguments(ACCOUNT_OF, source, sender)), 'address');
    return [`${destination} ${account}`, say`the account of ${who(sender, source)}`];
  })));
  return transfers.flatMap(({ log, chain, from, to, id, amount }) => {
    const name = (account) => owners.get(`${chain} ${account}`) ?? { account, chain };
    const token = { home: chain, address: log.address, chain, isNft: true };
    const nft = say`${amount > 1n ? `${count(amount)} × ` : ''}NFT #${short(id)} of ${{ token }}`;
    if (from === ETHER) return after(log, [say`On rollup ${chain}, ${name(to)} received ${nft}, newly minted.`]);
    const fate = to === ETHER ? say`burned ${nft}` : say`transferred ${nft} to ${name(to)}`;
    return after(log, [say`On rollup ${chain}, ${name(from)} ${fate}.`]);
  });
}

async function fees(report, transactions, orders, rpc) {
  if (orders.length > 0) {
    return orders.filter(({ terms }) => terms).map(({ user, chain, terms, token }) =>
      say`The fee${orders.length > 1 ? say` of ${{ account: user, chain }}` : ''} was ${{ amount: terms.fee, token }}.`);
  }
  if (report.status === 'COMMITTED' || transactions.length > MOST) return [];
  const receipts = await Promise.all(transactions.map(({ chain, hash }) => rpc(chain, 'eth_getTransactionReceipt', hash)));
  const costs = receipts.map((receipt) => [receipt?.gasUsed, receipt?.effectiveGasPrice, receipt?.l1Fee ?? '0x0']);
  if (!costs.flat().every((number) => typeof number === 'string' && /^0x[0-9a-f]{1,32}$/.test(number))) return [];
  const paid = costs.map(([gas, price, onL1]) => BigInt(gas) * BigInt(price) + BigInt(onL1));
  const total = paid.reduce((sum, each) => sum + each, 0n);
  const sponsoredTx = sponsoredTxOf(report, transactions);
  if (!sponsoredTx) return [say`The fee was ${ether(total)} for gas.`];
  const own = paid[transactions.indexOf(sponsoredTx)];
  return [say`The fee was ${ether(own)} for gas. A sponsor paid ${ether(total - own)} more.`];
}

function noteOn({ home, address, chain, movesItself }) {
  const token = heldOn(chain, { home, address });
  if (movesItself) return [say`${{ token }} does not use the bridge, so this transfer relies on its own contracts.`];
  const what = address === ETHER ? 'a wrapped token, not native ETH' : 'a wrapped token';
  return token.isWrapper ? [say`On rollup ${chain}, ${{ token }} is ${what}. It was issued on rollup ${home}.`] : [];
}
