// Encodes a route's calls for the bridge.
import {
  type Abi, type Address, BaseError, type Hex, bytesToBigInt, maxUint256, toHex, zeroAddress,
} from 'viem';
import { reserveAbi } from './generated.js';
import * as check from './input.js';
import type { RouteCall } from './route.js';

/** A call as the user will sign it. */
export type RouteStep = {
  to: Address;
  /** The function and its arguments, unless the call is raw data. The offered amount appears as `'offered'`. */
  functionName?: string;
  args?: readonly unknown[];
  /** The calldata, with zeros in place of the offered amount. */
  data: Hex;
  /** What the call may spend. `'all'` means all that the route has gained of the token so far. */
  offer?: { token: Address; amount: bigint | 'all' };
};

/** The bridge's `Call`. */
export type BridgeCall = { target: Address; token: Address; amount: bigint; amountAt: number; data: Hex };

/** Returns a number that stands for the offered amount, and that no calldata contains by chance. */
export function newPlaceholder(): bigint {
  return bytesToBigInt(crypto.getRandomValues(new Uint8Array(32))) | 1n << 255n;
}

/** Converts a call to the bridge's form, in which an offset names the place of the offered amount. */
export function encode(given: RouteCall, prefix: string, account: Address, placeholder: bigint) {
  const own: Partial<RouteStep> & { to: Address; abi?: Abi | readonly unknown[] } = 'reserve' in given
    ? {
      to: given.reserve, abi: reserveAbi, functionName: 'exchange',
      args: [given.token, placeholder, given.minimum ?? 0n, given.receiver ?? account],
    }
    : given;
  const { to, functionName, args } = own;
  const { token } = given;
  const amount = given.amount === placeholder ? undefined : given.amount;
  const [before, ...after] = check.calldataOf(own, prefix).toLowerCase().split(toHex(placeholder).slice(2));
  if (after.length > 1) throw new BaseError(`The call of ${to} uses the offered amount more than once.`);
  if (!token && (after.length > 0 || given.amount !== undefined)) {
    throw new BaseError(`The call of ${to} has an amount, but names no \`token\`.`);
  }
  const data = [before, ...after].join('0'.repeat(64)) as Hex;
  const step: RouteStep = {
    to, functionName, data,
    args: args?.map((it) => (it === placeholder ? 'offered' : it)),
    offer: token && { token, amount: amount ?? 'all' },
  };
  const amountAt = after.length > 0 ? before.length / 2 - 1 : 0;
  const offered = token ? { token, amount: amount ?? maxUint256 } : { token: zeroAddress, amount: 0n };
  const call: BridgeCall = { target: to, ...offered, amountAt, data };
  return { step, call };
}
