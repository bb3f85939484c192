import {
  type Account, type Address, BaseError, type Client, type Hash, type Hex, type PublicClient,
  compactSignatureToSignature, encodeFunctionData, parseAbi, parseCompactSignature, parseSignature, serializeSignature,
  size, slice, toHex, zeroHash,
} from 'viem';
import { WalletError } from './errors.js';
import * as check from './input.js';

const POLL_MILLIS = 500;
const OUTAGES = ['HttpRequestError', 'TimeoutError', 'LimitExceededRpcError', 'ResourceUnavailableRpcError'];

/** The prefix of an EIP-7702 account's code, which the delegate's address follows. */
const DELEGATION = '0xef0100';
/** What `isValidSignature` returns for a valid signature: its own selector. */
const VALID = '0x1626ba7e';
const BAD_DELEGATE =
  'This account delegates to a contract that refuses its signature. End the delegation, or use another account.';

const erc1271Abi = parseAbi(['function isValidSignature(bytes32 hash, bytes signature) view returns (bytes4)']);

type Kind = 'plain' | 'delegated' | 'contract';

/** Classifies an account. A `delegated` one has EIP-7702 code, but its key still works on every rollup. */
export async function kindOf(rollup: PublicClient, address: Address): Promise<Kind> {
  const code = await rollup.getCode({ address });
  if (!code) return 'plain';
  return code.startsWith(DELEGATION) ? 'delegated' : 'contract';
}

/** Returns what a viem client appends to calldata, such as an ERC-8021 tag. */
export function suffixOf({ dataSuffix = '0x' }: Client): Hex {
  const suffix = typeof dataSuffix === 'string' ? dataSuffix : dataSuffix.value;
  check.hex(suffix, 'dataSuffix');
  return suffix;
}

/** Normalizes an ECDSA signature to 65 bytes with a v of 27 or 28; returns undefined for any other signature. */
export function keySignature(signature: Hex): Hex | undefined {
  try {
    if (size(signature) !== 64) return serializeSignature(parseSignature(signature));
    return serializeSignature(compactSignatureToSignature(parseCompactSignature(signature)));
  } catch {
    return undefined;
  }
}

/**
 * Throws if an account has code without ERC-1271, because Permit2 then accepts no signature of it. The check asks the
 * account about an invalid signature, so it needs no prompt.
 */
export async function requireSigner(rollup: PublicClient, { address }: Account, permit2: Address) {
  const code = await rollup.getCode({ address });
  if (!code) return;
  const data = encodeFunctionData({ abi: erc1271Abi, args: [zeroHash, toHex(27, { size: 65 })] });
  const response = await rollup.call({ account: permit2, to: address, data }).catch(absent);
  if (response?.data) return;
  if (!response) {
    // Many wallets revert on an invalid signature, so a revert counts only if a delegate's code lacks the function.
    // DELEGATECALL follows GAS in a proxy, which may forward the function.
    const delegate = code.startsWith(DELEGATION) && await rollup.getCode({ address: slice(code, 3) });
    if (!delegate || delegate.includes(VALID.slice(2)) || delegate.includes('5af4')) return;
  }
  throw new WalletError('signature-refused', code.startsWith(DELEGATION) ? BAD_DELEGATE
    : 'This contract account cannot sign, because it does not implement ERC-1271.');
}

/**
 * Makes sure that Permit2 will accept the wallet's signature. A Safe returns an empty signature and approves on chain,
 * so this waits for that approval. Throws if the account's EIP-7702 delegate rejects the signature.
 */
export async function untilSignatureHolds(
  rollup: PublicClient,
  { user, kind, permit2, hash, signature }: { user: Address; kind: Kind; permit2: Address; hash: Hash; signature: Hex },
  signal: AbortSignal,
) {
  const holds = async (form: Hex) => VALID === await rollup.readContract({
    account: permit2, address: user, abi: erc1271Abi, functionName: 'isValidSignature', args: [hash, form],
  }).catch(absent);
  if (signature === '0x') return poll(() => holds(signature), signal);
  const ofKey = keySignature(signature);
  if (ofKey && kind === 'delegated' && !await holds(ofKey)) {
    throw new WalletError('signature-refused', BAD_DELEGATE);
  }
}

/** Polls until `isDone` returns true, retrying through outages. */
export async function poll(isDone: () => Promise<boolean>, signal: AbortSignal) {
  const ask = () => isDone().catch((error) => (isOutage(error) ? false : Promise.reject(error)));
  while (!await abortable(ask, signal)) await new Promise((resume) => setTimeout(resume, POLL_MILLIS));
}

/** Runs `work` unless the signal has fired, and stops waiting when it fires. A wallet may never respond. */
export function abortable<T>(work: () => Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const abort = () => reject(signal.reason);
    signal.addEventListener('abort', abort);
    work().then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}

/**
 * Handles the failed call of an optional contract function: a revert means that the contract lacks it. Rethrows network
 * errors, so that an outage does not make the user send a needless `approve`.
 */
export function absent(error: unknown): undefined {
  if (isOutage(error)) throw error;
  return undefined;
}

export function isOutage(error: unknown): boolean {
  return error instanceof BaseError && !!error.walk((cause: any) => OUTAGES.includes(cause?.name));
}
