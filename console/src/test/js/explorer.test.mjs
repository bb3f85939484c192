// Checks what the explorer makes of bytes, logs, addresses and search terms.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { encode, from as parameters } from 'ox/AbiParameters';
import { keccak256 } from 'ox/Hash';
import { fromHex as rlp } from 'ox/Rlp';
import { wordOf } from '../../main/resources/page/js/explorer/abi.js';
import { ERRORS, explainReason, explainRevert, isBareRevert, servedCalls, WORDS } from '../../main/resources/page/js/explorer/errors.js';
import { failedCallWords, traceProblem } from '../../main/resources/page/js/explorer/view/trace.js';
import { find, findOpenedOrders, MOST_ORDERS, MOST_ROLLUPS } from '../../main/resources/page/js/explorer/find.js';
import { headlineOf } from '../../main/resources/page/js/explorer/headline.js';
import { messagesOf } from '../../main/resources/page/js/explorer/messages.js';
import { ownExplorerUrl, pathOf, routeOf, sliceOf, termOf } from '../../main/resources/page/js/explorer/paths.js';
import { argumentsOf, decodeLog, functionName } from '../../main/resources/page/js/explorer/signatures.js';
import { MOST, summarize } from '../../main/resources/page/js/explorer/summary.js';
import { describe, roughly, withTokens } from '../../main/resources/page/js/explorer/tokens.js';
import { withoutResults } from '../../main/resources/page/js/explorer/view/summary.js';
import { pauseOf } from '../../main/resources/page/js/explorer/view/xt.js';

const address = (byte) => `0x${byte.repeat(20)}`;
const [MAILBOX, ROUTER, ORDERS, APP, POOL, USER] = ['01', '02', '03', 'aa', 'bb', 'cc'].map(address);
const [BRIDGE, GOLD, SILVER, EXECUTOR, RELAYER] = ['04', '60', '51', 'ee', 'ff'].map(address);
const [ETHER, RESERVE_IN, RESERVE_OUT, WRAPPED_GOLD, WRAPPED_ETHER] = ['00', 'e1', 'e2', '61', '62'].map(address);
const HASH = `0x${'ab'.repeat(32)}`;

const word = (value) => BigInt.asUintN(256, BigInt(value)).toString(16).padStart(64, '0');
const utf8 = (text) => Buffer.from(text).toString('hex');
const keccak = (text) => keccak256(`0x${utf8(text)}`);
const tail = (digits) => word(digits.length / 2) + digits.padEnd(Math.ceil(digits.length / 64) * 64, '0');
const revert = (signature, ...values) => keccak(signature).slice(0, 10) + values.map(word).join('');
const errorString = (text) => `0x08c379a0${word(32)}${tail(utf8(text))}`;

function abiOf(contract) {
  const file = new URL(`../../../../libs/contract-bindings/src/main/resources/contracts/${contract}.json`, import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')).abi;
}
const typesOf = (inputs) => `(${inputs.map((each) => each.type.replace('tuple', typesOf(each.components ?? []))).join(',')})`;
const signatureOf = (entry) => entry.name + typesOf(entry.inputs);
const topicOf = (event) => keccak(signatureOf(abiOf('Mailbox').find((entry) => entry.name === event)));

test('a revert is put into plain words', () => {
  const words = (data) => explainRevert(data).words;
  assert.equal(words(errorString('price {too} low')), 'The contract reverted: “price {too} low”');
  assert.equal(words(`0x4e487b71${word(0x12)}`), 'The contract divided by zero.');
  assert.equal(words(`0x4e487b71${word(0x99)}`), 'The contract panicked with code 153.');
  assert.equal(words(revert('ReceivedTooLittle(uint256,uint256)', 80, 10n ** 21n + 1n)),
    'The receiver would receive 80, but the order requires at least 1,000,000,000,000,000,000,001.');
  assert.equal(words(revert('MintLimitExceeded(uint256,int256,uint256)', 77777, -5, 500)),
    'Transfers from rollup 77777 would mint -5 in total, but the token’s limit is 500.');
  assert.equal(words(`0xe450d38c${word(USER)}${word(1)}${word(2)}`), 'The account 0xcccccc…cccc has 1 of the token, but needs 2.');
  assert.equal(words(revert('RefundTooEarly(uint32)', 1_800_000_000)),
    'The order can be refunded only after its deadline, 2027-01-15 08:00:00 UTC.');
  assert.match(words(revert('OrderExists(bytes32)', HASH)), /^The order 0xababab…abab has been opened/);
  assert.match(words(revert('LimitNotChosen(uint256,address)', 77777, ETHER)), /limit for ether with rollup 77777,/);
  assert.match(words('0xdeadbeef00'), /the error 0xdeadbeef\./);
  assert.match(words('0x'), /without a reason/);
  const reason = { summary: 'Chain 2 voted against it.', chains: [2] };
  assert.equal(explainReason(reason), reason.summary);
  assert.equal(explainReason({ ...reason, revertData: errorString('no') }), 'It failed on rollup 2. The contract reverted: “no”');
});

test('every error of the contracts that apps use has words', () => {
  const versioned = ['Orders', 'TokenBridge', 'WrappedToken', 'CrosschainToken', 'Reserve', 'RemoteAccount'];
  const errors = ['Mailbox', 'CallRouter', 'Erc7786Adapter', 'OrderExecutor', ...versioned.flatMap((name) => [name, `${name}V2`])]
    .flatMap(abiOf).filter((entry) => entry.type === 'error');
  assert.ok(errors.length > 50);
  for (const error of errors) {
    // Bytes and texts point to a length of zero at the end.
    const heads = error.inputs.map(({ type }) => (['bytes', 'string'].includes(type) ? 32 * error.inputs.length : 0));
    const { name, words } = explainRevert(revert(signatureOf(error), ...heads, 0));
    assert.equal(name, error.name, `add ${signatureOf(error)} to errors.js`);
    assert.doesNotMatch(words, /[{}]/);
  }
});

test('all words belong to an error of an artifact, and name only its arguments', () => {
  assert.deepEqual([...ERRORS.values()].map(({ name }) => name).sort(), Object.keys(WORDS).sort());
  for (const { name, inputs, words } of ERRORS.values())
    for (const [, argument] of words.matchAll(/\{(\w+)\}/g))
      assert.ok(inputs.some((input) => input.name === argument), `${name} has no ${argument}`);
});

test('an array is not decoded, so its items cannot multiply the bytes of a log', () => {
  const sent = abiOf('Erc7786Adapter').find(({ name }) => name === 'MessageSent');
  const attributes = word(100) + word(3200).repeat(100) + tail('ff'.repeat(1000));
  const data = `0x${word(160).repeat(3)}${word(0)}${word(192)}${word(0)}${attributes}`;
  const { fields } = decodeLog({ topics: [keccak(signatureOf(sent)), HASH], data });
  assert.deepEqual(fields.map(({ value }) => value), [HASH, '0x', '0x', '0x', 0n]);
});

test('hostile revert data is unknown or harmless', () => {
  assert.equal(explainRevert(errorString('a\u202eb\nc')).words, 'The contract reverted: “a?b?c”');
  const unknown = [
    `0x08c379a0${word(-1)}`, `0x08c379a0${word(32)}${word(-1)}`, `0x08c379a0${word(32)}${word(33)}${word(0)}`, '0x08c379a0',
    `0x08c379a0${'zz'.repeat(32)}`, revert('TokenRefused(address)', -1), revert('ReceivedTooLittle(uint256,uint256)', 1), null, {},
  ];
  for (const data of unknown) assert.equal(explainRevert(data).name, undefined, String(data));
});

test('calls and logs have names only if they fit their declarations', () => {
  for (const entry of [...abiOf('Orders'), ...abiOf('CallRouter')].filter(({ name }) => ['execute', 'serve'].includes(name)))
    assert.equal(functionName(keccak(signatureOf(entry)).slice(0, 10)), entry.name);
  assert.equal(functionName('0x12345678'), '0x12345678');
  assert.deepEqual(argumentsOf(`0xa9059cbb${word(USER)}${word(5)}`).map((each) => each.value), [USER, 5n]);
  assert.deepEqual(argumentsOf('0xa9059cbb00'), []);
  const topics = [keccak('Transfer(address,address,uint256)'), `0x${word(APP)}`, `0x${word(USER)}`];
  assert.deepEqual(decodeLog({ topics, data: `0x${word(7)}` }).fields.map((each) => each.value), [APP, USER, 7n]);
  assert.equal(decodeLog({ topics: [...topics, `0x${word(7)}`], data: `0x${word(7)}` }), null);
  assert.equal(decodeLog({ topics: [], data: '0x' }), null);
  assert.deepEqual([wordOf('0x50494e47'), wordOf('0x500a')], ['PING', null]);
});

// The tests use the older version, which is not the one in `orders` and `bridge`, unless they say otherwise.
const NEWEST = { orders: address('05'), bridge: address('06') };
const CONTRACTS = { mailbox: MAILBOX, router: ROUTER, ...NEWEST, versions: [{ orders: ORDERS, bridge: BRIDGE }, NEWEST] };
const LEGS = [1, 2, 3].map((chainId) => ({ chainId, contracts: CONTRACTS }));
let keys = 0;

/** Returns the two logs of a message. */
function message(source, destination, contract, session, data, label = '') {
  const key = `0x${word(++keys)}`;
  const body = `0x${word(contract)}${word(session)}${word(128)}${word(128 + tail(label).length / 2)}${tail(label)}${tail(data)}`;
  const log = (event, other) => ({ address: MAILBOX, topics: [topicOf(event), key, `0x${word(other)}`, `0x${word(contract)}`], data: body });
  return { write: log('MessageWritten', destination), read: log('MessageConsumed', source), hash: keccak256(`0x${word(session)}${data}`).slice(2) };
}
const call = (source, destination, session, input) => message(source, destination, ROUTER, session, `00${APP.slice(2)}${POOL.slice(2)}${input}`);
const arrows = (...logsByLeg) => messagesOf(logsByLeg.map((logs, index) => ({ chainId: index + 1, transactions: [{ logs }] })), LEGS);
const outline = (messages) => messages.map((each) => `${each.source}>${each.destination} ${each.kind}`);

test('an order over three rollups becomes arrows in the order in which it ran', () => {
  const minimum = message(3, 1, ORDERS, 0, word(USER) + word(POOL) + word(80));
  const end = message(3, 1, ORDERS, 1, '');
  const [outer, inner] = [call(3, 1, 0, '11111111ff'), call(1, 2, 0, '22222222')];
  const [innerResult, outerResult] = [message(2, 1, ROUTER, 1, `01${inner.hash}`), message(1, 3, ROUTER, 1, `01${outer.hash}beef`)];
  const drawn = arrows(
    [minimum.read, outer.read, inner.write, innerResult.read, outerResult.write, end.read],
    [inner.read, innerResult.write],
    [minimum.write, outer.write, outerResult.read, end.write]);
  assert.deepEqual(outline(drawn), ['3>1 minimum', '3>1 call', '1>2 call', '2>1 return', '1>3 return']);
  const ends = ({ sender, receiver, selector, data }) => [sender, receiver, selector, data];
  assert.deepEqual([drawn[0].account, drawn[0].token, drawn[0].atLeast], [USER, POOL, 80n]);
  assert.deepEqual(ends(drawn[1]), [APP, POOL, '0x11111111', '0x11111111ff']);
  assert.deepEqual(ends(drawn[3]), [POOL, APP, '0x22222222', '0x']);
  assert.deepEqual(ends(drawn[4]), [POOL, APP, '0x11111111', '0xbeef']);
});

test('a Return belongs to the Call whose hash it has', () => {
  const [first, second] = [call(1, 2, 0, '11111111'), call(1, 2, 2, '22222222')];
  const returns = [second.hash, first.hash, word(0)].map((hash, index) => message(2, 1, ROUTER, 3 + index, `01${hash}`).write);
  assert.deepEqual(arrows([first.write, second.write], returns).slice(2).map(({ kind, selector }) => [kind, selector]),
    [['return', '0x22222222'], ['return', '0x11111111'], ['message', undefined]]);
});

test('an app can forge neither an arrow nor a call', () => {
  const real = call(1, 2, 0, '11111111');
  assert.deepEqual(arrows([{ ...real.write, address: APP }], []), []);
  const lookalike = message(1, 2, APP, 0, `00${USER.slice(2)}${POOL.slice(2)}`, utf8('PING'));
  assert.deepEqual(arrows([lookalike.write], [lookalike.read]).map(({ kind, sender, label }) => [kind, sender, label]),
    [['message', APP, '0x50494e47']]);
  assert.deepEqual(arrows([call(1, 9, 0, '').write, call(1, 1, 0, '').write]), []);
});

test('cut logs and logs that wait for each other still give each message once', () => {
  const there = call(2, 1, 0, '11111111');
  const back = message(1, 2, ROUTER, 1, `01${there.hash}`);
  assert.deepEqual(outline(arrows([there.read, back.write], [])), ['2>1 call', '1>2 return']);
  assert.deepEqual(outline(arrows([there.read, back.write], [back.read, there.write])), ['2>1 call', '1>2 return']);
  assert.deepEqual(outline(arrows([back.write], [])), ['1>2 message']);
});

const event = (emitter, signature, topics, data) => (
  { address: emitter, topics: [keccak(signature), ...topics.map((topic) => `0x${word(topic)}`)], data: `0x${data}` });
const packed = (...parts) => parts.join('').replaceAll('0x', '');
const string = (text) => `0x${word(32)}${tail(utf8(text))}`;
const RESPONSES = {
  [`1 ${GOLD} 0x95d89b41`]: string('GOLD'), [`1 ${GOLD} 0x313ce567`]: `0x${word(2)}`,
  [`2 ${SILVER} 0x95d89b41`]: string('SILVER'), [`2 ${SILVER} 0x313ce567`]: `0x${word(3)}`,
  [`1 ${ORDERS} ${revert('executorOf(address)', USER)}`]: `0x${word(EXECUTOR)}`,
  [`2 ${BRIDGE} ${revert('originOf(address)', WRAPPED_GOLD)}`]: `0x${word(1)}${word(GOLD)}`,
  [`2 ${BRIDGE} ${revert('originOf(address)', WRAPPED_ETHER)}`]: `0x${word(1)}${word(ETHER)}`,
  [`2 ${RESERVE_IN} ${revert('counterpart(address)', SILVER)}`]: `0x${word(WRAPPED_GOLD)}`,
  [`2 ${RESERVE_OUT} ${revert('counterpart(address)', WRAPPED_ETHER)}`]: `0x${word(ETHER)}`,
};

/** Packs one call of the list that an account makes. */
function listed(target, ...data) {
  const length = word(packed(...data).length / 2).slice(-4);
  return packed(target, ETHER, '000001', length, ...data);
}

/** Makes the report and the legs of an order that swaps through the bridge. */
function order({
  bridge = BRIDGE, orders = ORDERS, version = { orders: ORDERS, bridge: BRIDGE }, escrow, more = [], during = [], later = [],
  input = ['00', GOLD, word(1000)], output = ['01', SILVER], target = [POOL, '414bf389'], calls = listed(...target), brought = [19_920, 50],
}) {
  const there = message(1, 2, ROUTER, 0, packed(
    '00', bridge, bridge, revert('receiveCall()'), word(1).slice(48), ...input, EXECUTOR, ...output, calls));
  const back = message(2, 1, ROUTER, 1, packed('01', there.hash, ...brought.map(word)));
  const received = (emitter, to) => event(emitter, 'TokensReceived(uint256,address,address,uint256)', [2, APP, to], word(19_920));
  const executed = event(orders, 'OrderExecuted(address,uint256,address,bytes)', [USER, 0, version.bridge], word(32) + word(0));
  const logs = [[there.write, back.read, received(APP, APP), received(version.bridge, USER), ...more, executed], [there.read, ...during, back.write, ...later]];
  const execute = abiOf('OrdersV2').find(({ name }) => name === (escrow ? 'fill' : 'execute'));
  const selector = revert(signatureOf(execute));
  const fields = [version.bridge, '0x', USER, 1n, GOLD, 0n, RELAYER, escrow?.fee ?? 25n, false];
  const terms = encode(parameters(execute.inputs),
    escrow ? [USER, [escrow.token, escrow.amount, 0n, 0, 0n, fields]] : [USER, [[GOLD, 1025n], 0n, 0n], fields, '0x', '0x']);
  const report = {
    signers: [RELAYER],
    results: logs.map((each, index) => ({ chainId: index + 1, transactions: [{ logs: each }] })),
    transactions: [{ chainId: 1, rawTransactions: [`0x02${packed(rlp([...Array(7).fill('0x'), selector + packed(terms)]))}`] }],
  };
  const legs = [{ to: version.orders, selector }, { to: ROUTER, selector: revert('serve(uint256[])') }]
    .map((each, index) => ({ ...LEGS[index], calls: [{ ...each, index: 0, hash: `0x0${index}`, from: RELAYER }] }));
  return [report, legs];
}

async function swap({ responses = RESPONSES, ...changes } = {}) {
  const { sentences, notes } = await summarize(...order(changes),
    async (chain, _, params) => responses[`${chain} ${params.to ?? params} ${params.data ?? ''}`] ?? null);
  return [...sentences, ...notes].map(inWords);
}

const NAMES = [{ chain: '1', address: GOLD, symbol: string('GOLD'), decimals: `0x${word(2)}` }];
const headline = (changes) => inWords(headlineOf(...order(changes), NAMES));

/** An address appears as its first byte. */
function inWords(parts) {
  const textOf = ({ account, token, amount, selector: called }) => account?.slice(2, 4) ?? (token
    ? `${amount ? `${roughly(amount, token.decimals ?? 0)} ` : ''}${token.symbol ?? token.address.slice(2, 4)}` : functionName(called));
  return parts.map((part) => (typeof part === 'string' ? part : textOf(part))).join('');
}

test('a swap says who sent what, what came back, and the fee', async () => {
  assert.deepEqual(await swap(), [
    'cc sent 10 GOLD from rollup 1 to bb on rollup 2, and called exactInputSingle on it. It arrived as GOLD.1.',
    '19.92 SILVER.2 came back to cc on rollup 1.',
    '0.5 GOLD was not spent, and came back to cc.',
    'The fee was 0.25 GOLD.',
    'On rollup 2, GOLD.1 is a wrapped token. It was issued on rollup 1.',
    'On rollup 1, SILVER.2 is a wrapped token. It was issued on rollup 2.',
  ]);
  assert.match((await swap({ responses: {} }))[0], /^ee sent 1,000 60 from/);
});

const MILLI = 10n ** 15n;

const ON_NEWEST = {
  ...NEWEST,
  version: NEWEST,
  responses: { ...RESPONSES, [`1 ${NEWEST.orders} ${revert('executorOf(address)', USER)}`]: `0x${word(EXECUTOR)}` },
};

test('every version of the contracts is told alike, also if the queue names only one', async () => {
  assert.deepEqual(await swap(ON_NEWEST), await swap());
  assert.equal(headline(ON_NEWEST), headline({}));
  const [report, legs] = order(ON_NEWEST);
  const ofOneVersion = legs.map((leg) => ({ ...leg, contracts: { ...CONTRACTS, versions: undefined } }));
  assert.equal(inWords(headlineOf(report, ofOneVersion, NAMES)), headline({}));
  const minimum = message(1, 2, NEWEST.orders, 0, word(USER) + word(POOL) + word(80));
  assert.deepEqual(outline(arrows([minimum.write, message(1, 2, NEWEST.orders, 1, '').write], [])), ['1>2 minimum']);
});

test('an on-chain order is told like a signed one, with its escrow in ether or tokens', async () => {
  const inGold = { ...ON_NEWEST, escrow: { token: GOLD, amount: 1025n, fee: 25n } };
  assert.deepEqual(await swap(inGold), ['cc had opened an order on rollup 1, with 10.25 GOLD in escrow.', ...await swap()]);
  assert.equal(headline(inGold), headline({}));
  const inEther = {
    ...ON_NEWEST, escrow: { token: ETHER, amount: 501n * MILLI, fee: MILLI }, input: ['00', ETHER, word(500n * MILLI)], brought: [19_920, 0],
  };
  assert.deepEqual((await swap(inEther)).slice(0, 4), [
    'cc had opened an order on rollup 1, with 0.501 ETH in escrow.',
    'cc sent 0.5 ETH from rollup 1 to bb on rollup 2, and called exactInputSingle on it. It arrived as ETH.1.',
    '19.92 SILVER.2 came back to cc on rollup 1.',
    'The fee was 0.001 ETH.',
  ]);
});

const exchanged = (reserve, token, taken, paid) =>
  event(reserve, 'Exchanged(address,address,uint256,uint256)', [token, USER], word(taken) + word(paid));
const EXCHANGE = revert('exchange(address,uint256,uint256,address)');
const ROUTED = {
  calls: listed(RESERVE_IN, EXCHANGE) + listed(POOL, '18cbafe5') + listed(RESERVE_OUT, EXCHANGE),
  during: [exchanged(RESERVE_IN, SILVER, 1000, 9990), exchanged(POOL, ETHER, 1, 1), exchanged(RESERVE_OUT, WRAPPED_ETHER, 500n * MILLI, 499n * MILLI)],
  later: [exchanged(RESERVE_IN, SILVER, 1, 1)],
  output: ['00', ETHER],
  brought: [499n * MILLI, 0],
};

test('a swap through reserves is told step by step, and ends in native ETH', async () => {
  assert.deepEqual(await swap(ROUTED), [
    'cc sent 10 GOLD from rollup 1 to its account on rollup 2. It arrived as GOLD.1.',
    'The reserve e1 gave 9.99 SILVER for 10 GOLD.1.',
    'The account called swapExactTokensForETH on bb.',
    'The reserve e2 gave 0.499 ETH.1 for 0.5 ETH.',
    '0.499 ETH came back to cc on rollup 1, as native ETH.',
    'The fee was 0.25 GOLD.',
    'On rollup 2, GOLD.1 is a wrapped token. It was issued on rollup 1.',
    'On rollup 2, ETH.1 is a wrapped token, not native ETH. It was issued on rollup 1.',
    'Anyone can deploy a reserve. Its amounts come from its own logs and are not verified.',
  ]);
  assert.equal(headline(ROUTED), 'cc sent 10 GOLD from 1 to bb on 2 for swapExactTokensForETH and 2 more calls, and 0.499 ETH came back.');
  assert.doesNotMatch((await swap({ ...ROUTED, calls: ROUTED.calls.slice(0, 96) })).join(), /reserve|swapExact/);
});

test('the exchange of a route’s change is not told if there was none', async () => {
  const calls = listed(RESERVE_IN, EXCHANGE) + listed(POOL, '18cbafe5') + listed(RESERVE_IN, EXCHANGE) + listed(RESERVE_OUT, EXCHANGE);
  const during = ROUTED.during.toSpliced(2, 0, exchanged(RESERVE_IN, SILVER, 0, 0));
  assert.deepEqual(await swap({ ...ROUTED, calls, during }), await swap(ROUTED));
});

const [COLLECTION, ACCOUNT] = ['72', 'ac'].map(address);
const nft = (from, to, id) => event(COLLECTION, 'Transfer(address,address,uint256)', [from, to, id], '');
const WITH_NFTS = {
  ...RESPONSES,
  [`2 ${COLLECTION} 0x95d89b41`]: string('ART'),
  [`2 ${BRIDGE} ${revert('accountOf(uint256,address)', 1, EXECUTOR)}`]: `0x${word(ACCOUNT)}`,
};

test('an order that buys an NFT names it, and tells each step where it happened', async () => {
  const home = message(2, 1, ROUTER, 7, packed('02', COLLECTION, COLLECTION, '11111111'));
  const during = ROUTED.during.toSpliced(1, 1, nft(APP, ACCOUNT, 7), nft(ACCOUNT, ETHER, 7), home.write);
  const steps = await swap({ ...ROUTED, during, more: [home.read, nft(ETHER, USER, 7)], responses: WITH_NFTS });
  assert.deepEqual(steps.slice(0, 10), [
    'cc sent 10 GOLD from rollup 1 to its account on rollup 2. It arrived as GOLD.1.',
    'The reserve e1 gave 9.99 SILVER for 10 GOLD.1.',
    'The account called swapExactTokensForETH on bb.',
    'On rollup 2, aa transferred NFT #7 of ART to the account of cc.',
    'On rollup 2, the account of cc burned NFT #7 of ART.',
    '72 on rollup 2 called 0x11111111 on 72 on rollup 1.',
    'The reserve e2 gave 0.499 ETH.1 for 0.5 ETH.',
    '0.499 ETH came back to cc on rollup 1, as native ETH.',
    'On rollup 1, cc received NFT #7 of 72, newly minted.',
    'The fee was 0.25 GOLD.',
  ]);
});

test('ERC-1155 transfers are told with their amounts, and no other log passes for an NFT', async () => {
  const parties = [APP, APP, USER];
  const single = (amount) =>
    event(COLLECTION, 'TransferSingle(address,address,address,uint256,uint256)', parties, word(3) + word(amount));
  const batch = (data) => event(COLLECTION, 'TransferBatch(address,address,address,uint256[],uint256[])', parties, data);
  const lists = (...values) => packed(encode(parameters('uint256[], uint256[]'), values));
  const during = [
    single(2), single(0), batch(lists([4n, 5n], [1n, 1000n])), batch(lists([6n], [])), batch(word(-1)),
    event(COLLECTION, 'Transfer(address,address,uint256)', [APP, USER], word(9)),
  ];
  assert.deepEqual((await swap({ during, responses: WITH_NFTS })).filter((step) => step.includes('NFT')), [
    'On rollup 2, aa transferred 2 × NFT #3 of ART to cc.',
    'On rollup 2, aa transferred NFT #4 of ART to cc.',
    'On rollup 2, aa transferred 1,000 × NFT #5 of ART to cc.',
  ]);
});

test('an amount has a token only if its event, call or error tells which', () => {
  const tokensOf = ({ name, fields }) => withTokens(fields, name, GOLD).filter((field) => field.isAmount).map(({ token }) => token);
  assert.deepEqual(tokensOf(decodeLog(event(GOLD, 'Transfer(address,address,uint256)', [APP, USER], word(9)))), [GOLD]);
  assert.deepEqual(tokensOf(decodeLog(event(BRIDGE, 'TokensSent(uint256,address,address,uint256)', [2, SILVER, USER], word(9)))), [SILVER]);
  assert.deepEqual(tokensOf(explainRevert(revert('ReceivedTooLittle(uint256,uint256)', 1, 2))), [undefined, undefined]);
  assert.deepEqual(tokensOf(explainRevert(revert('ViewTooLarge(uint256,uint256)', 2, 1))), []);
});

test('ether’s wrapper is never called ETH, and a reserve’s ether is its own claim', async () => {
  const wrapped = { input: ['01', ETHER, word(MILLI)], output: ['01', ETHER], brought: [MILLI, MILLI] };
  assert.doesNotMatch([...await swap(wrapped), headline(wrapped)].join(), /(?<!native )ETH(?!\.2)/);
  assert.match((await swap(wrapped))[0], /sent 0.001 ETH.2 .* It arrived as native ETH/);
  const moved = {
    input: ['00', ETHER, word(500n * MILLI)], target: [RESERVE_OUT, revert('exchange(address,uint256,uint256,address)')],
    during: [exchanged(RESERVE_OUT, ETHER, 500n * MILLI, 499n * MILLI)], brought: [0, 0],
  };
  assert.equal((await swap(moved))[1], 'The reserve reports paying 0.499 ETH to cc on rollup 2, as native ETH.');
  assert.match(headline({ ...moved, during: [] }), /, as ETH\.1\.$/);
  assert.equal(headline(moved), 'cc sent 0.5 ETH from 1 to a reserve on 2, which reports paying 0.499 ETH to cc.');
});

test('a row names no forged user, and only the signers of an xT that has not taken effect', () => {
  assert.match(headline({ orders: APP }), /^For ff, ee sent 10 GOLD .* went to cc on 1\.$/);
  assert.equal(headline({ bridge: APP }), 'For cc, aa sent a call of receiveCall from 1 to aa on 2.');
  const [report, legs] = order({});
  for (const known of [{ status: 'QUEUED' }, { ...report, status: 'BROKEN' }])
    assert.equal(inWords(headlineOf({ ...known, signers: [RELAYER], chains: [1, 2] }, legs, [])), 'ff signed an xT for rollups 1 and 2.');
});

test('an app can forge neither a transfer of the bridge nor an order, and cannot make the summary long', async () => {
  assert.doesNotMatch((await swap({ bridge: APP })).join(), /sent|came back/);
  assert.doesNotMatch((await swap({ orders: APP })).join(), /cc sent|fee/);
  const long = await swap({ more: Array.from({ length: MOST }, (_, index) => call(1, 2, 2 + index, '').write) });
  assert.deepEqual([long[MOST], long.at(-1)], ['The fee was 0.25 GOLD.', 'This leaves out 3 later steps.']);
});

test('without an order, the fee is the gas of all legs', async () => {
  const receipt = { gasUsed: '0x10', effectiveGasPrice: '0x2' };
  const responses = { '1 0x00 ': receipt, '2 0x01 ': { ...receipt, l1Fee: '0x1' } };
  assert.ok((await swap({ orders: APP, responses })).includes('The fee was 0.000000000000000065 ETH for gas.'));
});

/** Makes the report and the legs of a sponsored transaction that reads a view, and may then call. */
function sponsoredTx({ result = word(7), router = ROUTER, post } = {}) {
  const request = packed(word(2).slice(48), APP, POOL, revert('decimals()'));
  const view = message(2, 1, router, keccak256(`0x${request}`), result, utf8('view'));
  const executed = event(router, 'ViewExecuted(uint256,bytes)', [1], word(32) + tail(request));
  const sponsored = (signature, ...logs) => ({ from: RELAYER, to: ROUTER, selector: revert(signature), logs });
  const calls = [
    [sponsored('readViewResults(bytes[])', view.read),
      { from: USER, to: APP, selector: revert('deposit()'), logs: post ? [post.write] : [] }],
    [sponsored('runViews(uint256,bytes[])', view.write, executed),
      ...(post ? [sponsored('serve(uint256[])', post.read)] : [])],
  ];
  return [
    { signers: [RELAYER], chains: [1, 2], results: calls.map((transactions, index) => ({ chainId: index + 1, transactions })) },
    calls.map((leg, legIndex) =>
      ({ ...LEGS[legIndex], calls: leg.map(({ from, to, selector }, index) => ({ from, to, selector, index })) })),
  ];
}

test('a sponsored transaction is told as its sender’s, with its view and without the sponsor’s calls', async () => {
  const { sentences } =
    await summarize(...sponsoredTx(), async () => ({ gasUsed: '0x1', effectiveGasPrice: `0x${MILLI.toString(16)}` }));
  assert.deepEqual(sentences.map(inWords), [
    'cc called deposit on aa on rollup 1.',
    'bb on rollup 2 served the view decimals for aa on rollup 1.',
    'The fee was 0.001 ETH for gas. A sponsor paid 0.002 ETH more.',
  ]);
  assert.equal(inWords(headlineOf(...sponsoredTx(), [])),
    'cc sent a transaction on 1. It fetched decimals from bb on 2.');
  assert.equal(inWords(headlineOf(...sponsoredTx({ post: call(1, 2, 0, '11111111') }), [])),
    'For cc, aa sent a call of 0x11111111 from 1 to bb on 2.');
});

test('the response to a view never passes for a call, and an app cannot forge one', () => {
  const drawn = (changes) => outline(messagesOf(sponsoredTx(changes)[0].results, LEGS));
  for (const first of ['00', '01', '02']) assert.deepEqual(drawn({ result: packed(first, USER, GOLD) }), ['2>1 view']);
  assert.deepEqual(drawn({ router: APP }), ['2>1 message']);
});

test('a symbol is one short word, and an amount has few digits', async () => {
  const symbol = async (response, decimals = 18) =>
    (await describe(async (...params) => (params[2] === '0x95d89b41' ? response : `0x${word(decimals)}`),
      { address: GOLD })).symbol;
  assert.deepEqual([await symbol(string('USDC.e')), await symbol(`0x${utf8('MKR').padEnd(64, '0')}`)], ['USDC.e', 'MKR']);
  for (const response of [...['', 'ETH', 'eth_', '1ETH', 'Ethereum', '\u0415TH', 'ETH.77777', 'GOLD.1',
    'A to you', '000', 'A\u202e', 'A'.repeat(13)].map(string), '0x', null, {}])
    assert.equal(await symbol(response), undefined);
  assert.equal(await symbol(string('GOLD'), -1), undefined);
  assert.deepEqual([0n, 10n ** 11n, 1_992_019_999n, 1_000_000_001n, 12_345n].map((amount) => roughly(amount, 8)),
    ['0', '1,000', '19.9201', '10', '0.0001234']);
});

test('only an xT that took effect everywhere is told as done', () => {
  for (const status of ['QUEUED', 'STARTED', 'ABORTED', 'EXPIRED']) assert.match(withoutResults({ status, results: [] }), /moved no tokens/);
  assert.match(withoutResults({ status: 'BROKEN', results: [] }), /lost its leg/);
  assert.equal(withoutResults({ status: 'INCLUDED', results: [] }), null);
});

test('a bare revert has no reason of its own, and may name the calls that its leg serves', () => {
  const reason = { cause: 'EXECUTION_FAILED', transaction: { index: 0 }, detail: 'execution reverted' };
  const changes = [{}, { revertData: revert('FailedCall()') }, { revertData: errorString('no') }, { detail: 'out of gas' }];
  assert.deepEqual(changes.map((change) => isBareRevert({ ...reason, ...change })), [true, true, false, false]);
  assert.deepEqual(servedCalls(reason), []);
  assert.deepEqual(servedCalls({ servedCalls: [{ selector: '0x414bf389', to: POOL }, { selector: '0x', to: APP }] }),
    [{ selector: '0x414bf389', to: POOL }, { selector: null, to: APP }]);
});

test('an aborted xT shows its stored failure, and no trace of a later state', () => {
  const failedCall = { chainId: 88888, address: POOL, contract: 'Pool', function: 'swap', error: 'Slippage()' };
  const reason = { cause: 'EXECUTION_FAILED', chains: [88888], revertData: '0x01020304' };
  const same = { simulated: true, reason: { ...reason, failedCall } };
  const words = 'Pool.swap failed on rollup 88888: Slippage()';

  assert.deepEqual([failedCallWords(same, reason), traceProblem(same, reason)], [words, null]);
  for (const later of [{ simulated: true }, { ...same, reason: { ...same.reason, revertData: '0x05060708' } }]) {
    assert.equal(failedCallWords(later, reason), null);
    assert.equal(failedCallWords(later, { ...reason, failedCall }), words);
    assert.match(traceProblem(later, reason), /state has changed/);
  }
});

test('paths name views, and no name leads off the site', () => {
  assert.deepEqual(routeOf(`/address/0x${'CC'.repeat(20)}`), { view: 'address', names: [USER] });
  assert.deepEqual(routeOf(pathOf('block', 77777, 5)), { view: 'block', names: ['77777', '5'] });
  for (const path of ['/xt/0x12', '/block/0/1', '/superblock/..%2Fx', `/xt/${HASH}/more`]) assert.equal(routeOf(path), null);
  assert.equal(pathOf('address', '//evil.example?x'), '/address/%2F%2Fevil.example%3Fx');
  const network = { explorers: { 1: 'https://scan.example/a/' } };
  assert.equal(ownExplorerUrl(network, 1, 'tx', HASH), `https://scan.example/a/tx/${HASH}`);
  assert.equal(ownExplorerUrl(network, 2, 'tx', HASH), null);
  assert.deepEqual(sliceOf([1, 2, 3], '2', 2), { items: [3], number: 2, pages: 2 });
  assert.deepEqual(['9', '-1', 'x', null].map((page) => sliceOf([1, 2, 3], page, 2).number), [2, 1, 1, 1]);
});

test('the search box takes hashes, addresses and numbers as people paste them', () => {
  assert.deepEqual(termOf(` ${HASH.slice(2).toUpperCase()} `), { kind: 'hash', value: HASH });
  assert.deepEqual(termOf(USER), { kind: 'address', value: USER });
  assert.deepEqual(termOf('#1,024'), { kind: 'number', value: '1024' });
  for (const typed of ['', '0x12', '<b>', '9'.repeat(19), '-1']) assert.equal(termOf(typed), null);
});

test('a search names the service that is away, and asks a bounded number of rollups', async (t) => {
  const fetch = t.mock.method(globalThis, 'fetch', async (url) => {
    if (url.startsWith('/rpc/')) return Response.json({ result: url === '/rpc/2' ? {} : null });
    if (url.startsWith('/api/v1/blocks/')) return Response.json({ detail: 'it is away' }, { status: 503 });
    return url.startsWith('/api/v1/xts') ? Response.json({ items: [] }) : Response.json({}, { status: 404 });
  });
  const services = Array.from({ length: 100 }, (_, index) => ({ chainId: index + 1 }));
  const { hits, failures } = await find(termOf(HASH), { services: [{ name: 'slot-service' }, ...services] });
  assert.deepEqual(hits.map((hit) => hit.path), [`/tx/2/${HASH}`]);
  assert.deepEqual(failures, ['Blocks: it is away']);
  assert.equal(fetch.mock.callCount(), 3 + MOST_ROLLUPS);
});

test('a slot has the xTs that it settled and those that it aborted, each once', async (t) => {
  const search = async (superblocks, next) => {
    t.mock.restoreAll();
    t.mock.method(globalThis, 'fetch', async (url) => {
      const body = {
        '/api/v1/superblocks?slot=9': { items: superblocks },
        [`/api/v1/superblocks/${HASH}`]: { hash: HASH, number: 4, includedXts: ['0x01', '0x02'] },
        '/api/v1/xts?slot=9&limit=20': { items: [{ xtId: '0x03' }, { xtId: '0x02' }], next },
      }[url];
      return Response.json(body ?? {}, { status: body ? 200 : 404 });
    });
    return (await find(termOf('9'), { services: [] })).hits.map((hit) => hit.path);
  };
  assert.deepEqual(await search([{ hash: HASH }]), [`/superblock/${HASH}`, '/xt/0x01', '/xt/0x02', '/xt/0x03']);
  assert.deepEqual(await search([], 'more'), ['/xt/0x03', '/xt/0x02', '/xts?slot=9']);
});

test('a search prefers a commit, the relayer and the rollup to a stranger’s failed xT', async (t) => {
  const [failed, crossed] = [{ xtId: '0x01', status: 'ABORTED', final: true }, { xtId: '0x02', status: 'INCLUDED' }];
  const search = async ({ items = [failed], relayer = true, status = 200, onRollup = null }) => {
    t.mock.restoreAll();
    t.mock.method(globalThis, 'fetch', async (url) => {
      if (url.startsWith('/rpc/')) return Response.json({ result: onRollup });
      if (url === `/api/v1/relayer/transactions/${HASH}`) return Response.json({ chainId: 2, detail: 'it is away' }, { status });
      return url.startsWith('/api/v1/xts') ? Response.json({ items }) : Response.json({}, { status: 404 });
    });
    const { hits, failures } = await find(termOf(HASH), { relayer, services: [{ chainId: 1 }] });
    return [...hits.map((hit) => hit.path), ...failures];
  };
  assert.deepEqual(await search({}), [`/tx/2/${HASH}`]);
  assert.deepEqual(await search({ items: [] }), [`/tx/2/${HASH}`]);
  assert.deepEqual(await search({ items: [failed, crossed] }), ['/xt/0x02']);
  assert.deepEqual(await search({ status: 404, onRollup: {} }), [`/tx/1/${HASH}`]);
  assert.deepEqual(await search({ status: 404 }), ['/xt/0x01']);
  assert.deepEqual(await search({ relayer: false }), ['/xt/0x01']);
  assert.deepEqual(await search({ status: 503 }), ['/xt/0x01', 'Relayer: it is away']);
  assert.deepEqual(await search({ status: 503, items: [{ ...failed, xtId: HASH }] }), [`/xt/${HASH}`]);
});

test('an order’s ID leads to its xT once it is filled, and else to its opening transaction', async (t) => {
  const search = async (status) => {
    t.mock.restoreAll();
    t.mock.method(globalThis, 'fetch', async (url) => {
      if (url === `/api/v1/orders/${HASH}`) return Response.json({ chainId: 2, transactionHash: '0x0a', xtId: '0x0b', status });
      return url.startsWith('/api/v1/xts') ? Response.json({ items: [] }) : Response.json({}, { status: 404 });
    });
    return (await find(termOf(HASH), { relayer: true, services: [] })).hits.map((hit) => hit.path);
  };
  assert.deepEqual([await search('FILLED'), await search('OPEN'), await search('REFUNDED')], [['/xt/0x0b'], ['/tx/2/0x0a'], ['/tx/2/0x0a']]);
});

test('a transaction has only the orders that it has opened itself, and few are looked up', async (t) => {
  const fetch = t.mock.method(globalThis, 'fetch', async (url) => {
    const id = Number(url.split('/').at(-1));
    const report = { id, chainId: id === 2 ? 2 : 1, transactionHash: id === 1 ? '0x0a' : HASH };
    return Response.json(report, { status: id <= 3 ? 200 : 404 });
  });
  const open = signatureOf(abiOf('OrdersV2').find(({ name }) => name === 'Open'));
  const logs = Array.from({ length: 100 }, (_, index) => event(NEWEST.orders, open, [Math.max(1, index), USER], word(32)));
  const orders = await findOpenedOrders({ relayer: true }, '1', HASH, [null, {}, ...logs]);
  assert.deepEqual(orders.map(({ id }) => id), [3]);
  assert.equal(fetch.mock.callCount(), MOST_ORDERS);
});

test('the page follows no final xT, not even an aborted one before its deadline', () => {
  const deadline = new Date(Date.now() + 60_000).toISOString();
  assert.equal(pauseOf({ status: 'QUEUED', final: false, deadline }), 1000);
  assert.equal(pauseOf({ status: 'ABORTED', final: true, deadline }), null);
  assert.equal(pauseOf({ status: 'FINALIZED', final: true, deadline }), null);
});
