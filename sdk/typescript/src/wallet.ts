import {
  type Address, BaseError, type Hash, type Hex, type PublicClient, compactSignatureToSignature, parseAbi,
  parseCompactSignature, parseSignature, serializeSignature, size,
} from 'viem';
import { WalletError } from './errors.js';

const POLL_MILLIS = 500;
const OUTAGES = ['HttpRequestError', 'TimeoutError', 'LimitExceededRpcError', 'ResourceUnavailableRpcError'];

const erc1271Abi = parseAbi(['function isValidSignature(bytes32 hash, bytes signature) view returns (bytes4)']);

/** Classifies an account. A `delegated` one has EIP-7702 code, but its key still works on every rollup. */
export async function kindOf(rollup: PublicClient, address: Address): Promise<'plain' | 'delegated' | 'contract'> {
  const code = await rollup.getCode({ address });
  if (!code) return 'plain';
  return code.startsWith('0xef0100') ? 'delegated' : 'contract';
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
 * Makes sure that Permit2 will accept the wallet's signature. A Safe returns an empty signature and approves on chain,
 * so this waits for that approval. Throws if the account's EIP-7702 delegate rejects the signature.
 */
export async function untilSignatureHolds(
  rollup: PublicClient,
  { user, permit2, hash, signature }: { user: Address; permit2: Address; hash: Hash; signature: Hex },
  signal: AbortSignal,
) {
  const holds = async (form: Hex) => '0x1626ba7e' === await rollup.readContract({
    account: permit2, address: user, abi: erc1271Abi, functionName: 'isValidSignature', args: [hash, form],
  }).catch(absent);
  if (signature === '0x') return poll(() => holds(signature), signal);
  const ofKey = keySignature(signature);
  if (ofKey && await kindOf(rollup, user) === 'delegated' && !await holds(ofKey)) {
    throw new WalletError('signature-refused',
      'This account delegates to a contract that refuses its signature. End the delegation, or use another account.');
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

function isOutage(error: unknown): boolean {
  return error instanceof BaseError && !!error.walk((cause: any) => OUTAGES.includes(cause?.name));
}
