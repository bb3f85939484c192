// Buys a ticket with viem, the contracts' ABIs and the relayer's HTTP API, and imports nothing of ours.
import assert from 'node:assert/strict';
import { encodeFunctionData, maxUint256, parseAbi, parseEventLogs, zeroAddress } from 'viem';
import { A, B, a, eventually, read, url } from './rollups.mjs';

const { BRIDGE, ORDERS, ETHER_RESERVE } = process.env;

const abi = parseAbi([
  'struct Call { address target; address token; uint256 amount; uint16 amountAt; bytes data; }',
  'struct Request { uint256 chainId; address token; uint256 amount; Call[] calls; uint256 returnHome; '
    + 'address returnToken; uint256 minimum; address receiver; }',
  'struct Order { address app; bytes data; address receiver; uint256 receiveChainId; address receiveToken; '
    + 'uint256 receiveAtLeast; address relayer; uint256 fee; bool feeFromProceeds; }',
  'struct OnchainOrder { address token; uint256 amount; uint256 nonce; uint32 fillDeadline; uint96 refundFee; '
    + 'Order order; }',
  'function open(OnchainOrder order) payable returns (bytes32)',
  'event Open(bytes32 indexed orderId, address indexed user, OnchainOrder order)',
  'function sendAndCall(Request request) payable',
  'function wrapperOf(uint256 home, address token) view returns (address)',
  'function accountOf(uint256 home, address owner) view returns (address)',
  'function exchange(address token, uint256 amount, uint256 minimum, address to)',
  'function buy(uint256 id) payable',
]);
const bridge = { address: BRIDGE, abi };
const encode = (functionName, ...args) => encodeFunctionData({ abi, functionName, args });

async function api(path, body) {
  const post = body && { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(`${url}/api/v1/${path}`, post);
  assert.equal(response.status, 200, `${path}: ${await response.clone().text()}`);
  return response.json();
}

/** Spends `amount` of A's ether on a ticket. Returns the opening receipt, the relayer's fee and the order's xT. */
export async function buyTicket(wallet, shop, id, amount) {
  const user = wallet.address;
  const wrapper = await read(a, bridge, 'wrapperOf', A, zeroAddress);
  const account = await read(a, bridge, 'accountOf', A, user);
  const all = maxUint256;
  const exchange = encode('exchange', wrapper, 0, 0, account);
  const data = encode('sendAndCall', {
    chainId: B,
    token: zeroAddress,
    amount,
    calls: [
      { target: ETHER_RESERVE, token: wrapper, amount: all, amountAt: 36, data: exchange },
      { target: shop, token: zeroAddress, amount: all, amountAt: 0, data: encode('buy', id) },
    ],
    returnHome: A,
    returnToken: zeroAddress,
    minimum: 0,
    receiver: user,
  });

  const unsigned = {
    chainId: A, user, spender: ORDERS, token: zeroAddress, amount: `${amount}`, app: BRIDGE, data, onchain: true,
  };
  const [quote, terms, block] = await Promise.all([api('orders/quote', unsigned), api('relayer'), a.getBlock()]);
  const fee = BigInt(quote.fee);
  const order = {
    token: zeroAddress,
    amount: amount + fee,
    nonce: 0,
    fillDeadline: Number(block.timestamp) + 600,
    refundFee: BigInt(quote.refundFee),
    order: {
      app: BRIDGE,
      data,
      receiver: user,
      receiveChainId: A,
      receiveToken: zeroAddress,
      receiveAtLeast: 0,
      relayer: terms.address,
      fee,
      feeFromProceeds: false,
    },
  };
  const receipt = await wallet.send([{ to: ORDERS, data: encode('open', order), value: order.amount }]);

  const [{ args: { orderId } }] = parseEventLogs({ abi, eventName: 'Open', logs: receipt.logs });
  const { results } = await eventually(async () => {
    const report = await api(`orders/${orderId}`);
    assert.equal(report.status, 'FILLED', JSON.stringify(report));
    assert.equal(report.transactionHash, receipt.transactionHash);
    return api(`xts/${report.xtId}`);
  });
  return { receipt, fee, xt: { results } };
}
