import { BaseError } from 'viem';

/**
 * Replaces line breaks, terminal control characters and bidirectional overrides with `?`. Mirrors `UntrustedText` in
 * the Java SDK.
 */
export function printable(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu, '?');
}

/** Rethrows an error after making it and its causes printable, because viem quotes nodes and contracts verbatim. */
export function throwPrintable(error: unknown): never {
  for (let each = error; each instanceof BaseError; each = each.cause) {
    for (const field of ['shortMessage', 'details', 'message', 'stack'] as const) {
      const text = each[field];
      if (typeof text === 'string') each[field] = text.split('\n').map(printable).join('\n');
    }
  }
  throw error;
}
