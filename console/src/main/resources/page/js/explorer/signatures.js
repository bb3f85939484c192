// Names the events and functions of our contracts and of tokens. Any contract may use the same names.

import { declare, decode, isHex } from './abi.js';

const EVENTS = new Map([
  'MessageWritten(bytes32 indexed key, uint256 indexed chainId, address indexed sender, address receiver, uint256 sessionId, bytes label, bytes data)',
  'MessageConsumed(bytes32 indexed key, uint256 indexed chainId, address indexed receiver, address sender, uint256 sessionId, bytes label, bytes data)',
  'XtBegun(bytes32 indexed xtId, uint256[] partners)',
  'XtsEnded()',
  'ProxyCreated(uint256 indexed chainId, address indexed account, address proxy)',
  'OrderExecuted(address indexed user, uint256 indexed nonce, address indexed app, bytes result)',
  'MessageSent(bytes32 indexed sendId, bytes sender, bytes recipient, bytes payload, uint256 value, bytes[] attributes)',
  'CrosschainFungibleTransferSent(bytes32 indexed sendId, address indexed from, bytes to, uint256 amount)',
  'CrosschainFungibleTransferReceived(bytes32 indexed receiveId, bytes from, address indexed to, uint256 amount)',
  'Transfer(address indexed from, address indexed to, uint256 value)',
  'Approval(address indexed owner, address indexed spender, uint256 value)',
  'Pinged(uint256 indexed chainId, uint256 indexed sessionId, bytes pong)',
  'Ponged(uint256 indexed chainId, uint256 indexed sessionId, bytes ping)',
].map(declare).map((event) => [event.topic, event]));

const FUNCTIONS = new Map([
  'serve(uint256[] callers)',
  'serve(uint256 originChainId, uint256[] callers)',
  'createProxy(uint256 chainId, address account)',
  'execute(address user, ((address,uint256),uint256,uint256) permit, (address,bytes,uint256,address,uint256,address,uint256) order, bytes signature)',
  'deliver(uint256 sourceChainId, address sender, address recipient, bytes payload)',
  'crosschainTransfer(bytes to, uint256 amount)',
  'transfer(address to, uint256 value)',
  'transferFrom(address from, address to, uint256 value)',
  'approve(address spender, uint256 value)',
  'balanceOf(address account)',
  'permit(address owner, address spender, uint256 value, uint256 deadline, uint8 v, bytes32 r, bytes32 s)',
  'aggregate3((address,bool,bytes)[] calls)',
  'ping(uint256 chainId, address peer, uint256 sessionId, bytes data)',
  'pong(uint256 chainId, address peer, uint256 sessionId, bytes data)',
].map(declare).map((each) => [each.selector, each]));

/** Returns a log's `name` and `fields`, or null if it is unknown. */
export function decodeLog({ topics, data }) {
  const event = [...topics, data].every(isHex) ? EVENTS.get(topics[0]) : undefined;
  const fields = event && decode(event.inputs, data.slice(2), topics.slice(1));
  return fields ? { name: event.name, fields } : null;
}

/** Returns the name of the function with this selector, or else the selector. */
export const functionName = (selector) => FUNCTIONS.get(selector)?.name ?? selector;

/** Returns the arguments of a call; none if its function is unknown. */
export function argumentsOf(data) {
  const known = isHex(data) ? FUNCTIONS.get(data.slice(0, 10)) : undefined;
  return (known && decode(known.inputs, data.slice(10))) ?? [];
}
