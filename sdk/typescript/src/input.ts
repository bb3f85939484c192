import {
  type Abi, BaseError, type Hex, encodeFunctionData, isAddress, isHash, maxUint256, stringify,
} from 'viem';
import { InvalidInputError } from './errors.js';

/** Throws `InvalidInputError` if a value is not valid for the named field. */
export type Check = (value: unknown, field: string) => void;

/** Creates the check of a required field. */
export function rule(isValid: (value: unknown) => boolean, expected: string): Check {
  return (value, field) => {
    if (value === undefined) throw new InvalidInputError(field, 'is missing');
    if (!isValid(value)) throw new InvalidInputError(field, `must be ${expected}, but is ${shown(value)}`);
  };
}

export function optional(check: Check): Check {
  return (value, field) => value === undefined || check(value, field);
}

export function listOf(check: Check): Check {
  return (items, field) => {
    list(items, field);
    for (const [index, item] of (items as unknown[]).entries()) check(item, `${field}[${index}]`);
  };
}

/** Creates the check of an object. It refuses other fields, because a misspelt one would be ignored. */
export function fields(checks: Record<string, Check>): Check {
  return (value, field) => {
    object(value, field || 'parameters');
    const given = value as Record<string, unknown>;
    const pathOf = (name: string) => (field ? `${field}.${name}` : name);
    const unknown = Object.keys(given).find((name) => given[name] !== undefined && !Object.hasOwn(checks, name));
    if (unknown) {
      throw new InvalidInputError(pathOf(unknown), `is not a known field. Use ${Object.keys(checks).join(', ')}`);
    }
    for (const [name, check] of Object.entries(checks)) check(given[name], pathOf(name));
  };
}

const isWhole = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;
const object = rule((value) => typeof value === 'object' && value !== null, 'an object');

export const list = rule(Array.isArray, 'a list');
export const boolean = rule((value) => typeof value === 'boolean', 'true or false');
export const count = rule(isWhole, 'a whole number');
export const chainId = rule((value) => isWhole(value) && value > 0, 'a chain ID, as a number');
export const hash = rule((value) => typeof value === 'string' && isHash(value), '0x and 64 hex digits');
export const hex = rule((value) => /^0x([0-9a-fA-F]{2})*$/.test(`${value}`), '0x and an even number of hex digits');
export const address = rule(
  (value) => typeof value === 'string' && isAddress(value),
  'an address, in lower case or with a valid EIP-55 checksum',
);
export const amount = rule(
  (value) => (typeof value === 'bigint' ? value >= 0n && value <= maxUint256 : isWhole(value)),
  'a whole number of the smallest unit, as a bigint from 0 to 2^256 - 1',
);
/** The bound is in the year 2286, so it refuses a time in milliseconds. */
export const deadline = rule((value) => isWhole(value) && value < 1e10, 'a whole number of Unix seconds');

const signaturePart = rule((value) => /^0x[0-9a-fA-F]{1,64}$/.test(`${value}`), '0x and at most 64 hex digits');

/** Checks a result of viem's `signAuthorization`, in which `v` repeats `yParity`. */
export const authorization = fields({
  chainId: count,
  address,
  nonce: count,
  yParity: rule((value) => value === 0 || value === 1, '0 or 1'),
  v: optional(amount),
  r: signaturePart,
  s: signaturePart,
});

export const timeoutFields = {
  timeout: optional(rule((value) => typeof value === 'number' && value >= 0, 'a number of milliseconds')),
  signal: optional(rule((value) => typeof (value as AbortSignal | null)?.aborted === 'boolean', 'an AbortSignal')),
};

/** Refuses a number that JavaScript has rounded, at any depth. viem checks the rest when it encodes the arguments. */
const exact: Check = (value, field) => {
  if (typeof value === 'number') rule(Number.isSafeInteger, 'a bigint or a safe integer')(value, field);
  if (typeof value !== 'object' || value === null) return;
  for (const [key, inner] of Object.entries(value)) {
    exact(inner, Array.isArray(value) ? `${field}[${key}]` : `${field}.${key}`);
  }
};

export const functionFields = {
  abi: optional(list),
  functionName: optional(rule((value) => typeof value === 'string', 'a string')),
  args: exact,
};

type Encodable = { data?: Hex; abi?: Abi | readonly unknown[]; functionName?: string; args?: readonly unknown[] };

/**
 * Returns a call's `data`, or encodes its function and arguments.
 *
 * @param prefix the call's path in the caller's parameters, such as `calls[0].`
 */
export function calldataOf({ data, abi, functionName, args }: Encodable, prefix = ''): Hex {
  if (abi === undefined && functionName === undefined && args === undefined) return data ?? '0x';
  list(abi, `${prefix}abi`);
  if (data !== undefined) throw new InvalidInputError(`${prefix}data`, 'cannot be set together with `abi`');
  try {
    return encodeFunctionData({ abi: abi as Abi, functionName, args });
  } catch (error) {
    const isUnknown = (error as Error).name === 'AbiFunctionNotFoundError';
    const why = error instanceof BaseError ? [error.shortMessage, ...error.metaMessages ?? []].join(' ') : `${error}`;
    throw new InvalidInputError(prefix + (isUnknown ? 'functionName' : 'args'), `does not fit the ABI: ${why}`);
  }
}

function shown(value: unknown): string {
  return typeof value === 'bigint' ? `${value}n` : typeof value === 'number' ? `${value}` : stringify(value);
}
