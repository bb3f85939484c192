import {
  type Address, type Hash, type Hex, concat, keccak256, pad, serializeTransaction, stringToHex, toHex,
} from 'viem';
import type { Schemas } from './openapi.js';

/** A transaction of an xT, without the entry of its access list that holds the binding. */
export type XtTransaction = {
  chainId: number;
  from: Address;
  to?: Address;
  data: Hex;
  value: bigint;
  nonce: number;
  gas: bigint;
  maxFeePerGas: bigint;
  maxPriorityFeePerGas: bigint;
  authorizationList?: Schemas['SignedAuthorization'][];
};

/** An xT's binding. Its deadline is in Unix seconds. */
export type Binding = Schemas['PreparedXt.Binding'];

/**
 * Computes the hash that ties the transactions together. See docs/spec/xt.md, "The binding".
 *
 * @param networkId The network's id.
 * @param deadline In seconds since 1970.
 * @param transactions All transactions, leg after leg.
 * @returns the hash that each transaction of the xT carries.
 * @example
 * const { binding, transactions } = prepared;
 * const hash = bindingHash(binding.networkId, binding.deadline, transactions);
 */
export function bindingHash(networkId: string, deadline: number, transactions: readonly XtTransaction[]): Hash {
  return keccak256(concat([
    keccak256(stringToHex('Superblock xT binding v1')),
    keccak256(stringToHex(networkId)),
    word(deadline),
    ...transactions.flatMap((each) => [
      word(each.chainId), pad(each.from), keccak256(serializeTransaction(body(each))),
    ]),
  ]));
}

/** Returns the transaction to sign, with the xT's binding and deadline in its access list. */
export function bound(transaction: XtTransaction, binding: Binding, mailbox: Address) {
  const storageKeys = [binding.hash, word(binding.deadline)];
  return { ...body(transaction), accessList: [{ address: mailbox, storageKeys }] };
}

function body(transaction: XtTransaction) {
  const { chainId, to, data, value, nonce, gas, maxFeePerGas, maxPriorityFeePerGas, authorizationList } = transaction;
  const fields = { chainId, to, data, value, nonce, gas, maxFeePerGas, maxPriorityFeePerGas };
  return authorizationList?.length
    ? { ...fields, type: 'eip7702', authorizationList } as const
    : { ...fields, type: 'eip1559' } as const;
}

function word(number: number): Hex {
  return toHex(number, { size: 32 });
}
