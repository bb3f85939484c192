// Checks an amount that a user has typed.
import { formatUnits, parseUnits } from 'viem';

export type AmountRules = {
  /** The token's symbol, for the sentences. */
  symbol: string;
  decimals: number;
  /** The user's balance, if it is known. */
  balance?: bigint;
  /** The fee that comes on top of the amount, in the same token. Pass `'unknown'` until you have a quote. */
  fee?: bigint | 'unknown';
  /** The smallest amount that your app accepts; by default one base unit. */
  least?: bigint;
};

/** An amount in the token's smallest unit, or a sentence that tells the user what is wrong with it. */
export type ParsedAmount = { amount: bigint; problem?: undefined } | { amount?: undefined; problem: string };

/** No balance has this many digits before the point, and a larger number might not fit 256 bits. */
const MAX_DIGITS = 30;

/**
 * Parses an amount of tokens from a form's field, and checks that the user can pay it. It makes no request.
 *
 * @param text What the user has typed.
 * @param rules The token, and the bounds of the amount.
 * @returns the amount, or the problem in a sentence whose amounts are in whole tokens.
 * @example
 * const { amount: parsed, problem } = parseAmount('1.5', { symbol: 'GOLD', decimals: 18, fee: 'unknown' });
 */
export function parseAmount(text: string, rules: AmountRules): ParsedAmount {
  const { symbol, decimals, balance, fee = 0n, least = 1n } = rules;
  const shown = (amount: bigint) => `${formatUnits(amount, decimals)} ${symbol}`;
  const [, whole, fraction = ''] = text.trim().match(/^(\d*)(?:\.(\d*))?$/) ?? [];
  if (!whole && !fraction) return { problem: `Enter an amount of ${symbol} above zero, such as 1.5.` };
  if (fraction.length > decimals) return { problem: `${symbol} has only ${decimals} decimals.` };
  if (whole.length > MAX_DIGITS) return { problem: `Enter a smaller amount of ${symbol}.` };
  const amount = parseUnits(`0${whole}.${fraction}0`, decimals);
  if (amount === 0n) return { problem: `Enter an amount of ${symbol} above zero, such as 1.5.` };
  if (amount < least) return { problem: `Enter at least ${shown(least)}.` };
  if (balance === undefined) return { amount };
  if (amount > balance) return { problem: `You have only ${shown(balance)}.` };
  if (amount + (fee === 'unknown' ? 1n : fee) <= balance) return { amount };
  const ofFee = fee === 'unknown' ? 'the fee' : `the fee of ${shown(fee)}`;
  return { problem: `You have ${shown(balance)}, and ${ofFee} comes on top of the amount.` };
}
