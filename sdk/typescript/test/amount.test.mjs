import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseAmount } from '../dist/index.js';

const usdc = { symbol: 'USDC', decimals: 6, balance: 100_000_000n };

test('a typed amount is parsed exactly', () => {
  for (const [text, amount] of [['1.5', 1_500_000n], [' .000001 ', 1n], ['7.', 7_000_000n], ['100', usdc.balance]]) {
    assert.deepEqual(parseAmount(text, usdc), { amount });
  }
  assert.deepEqual(parseAmount('3', { symbol: 'SEAT', decimals: 0 }), { amount: 3n });
  assert.deepEqual(parseAmount('99.5', { ...usdc, fee: 500_000n }), { amount: 99_500_000n });
});

test('an amount that cannot be paid gets a sentence in whole tokens', () => {
  for (const text of ['', '.', '0', '0.00', '-1', '1e3', '1,5', 'ten']) {
    assert.deepEqual(parseAmount(text, usdc), { problem: 'Enter an amount of USDC above zero, such as 1.5.' }, text);
  }
  for (const [text, rules, problem] of [
    ['0.0000001', {}, 'USDC has only 6 decimals.'],
    ['9'.repeat(80), { balance: undefined }, 'Enter a smaller amount of USDC.'],
    ['0.0001', { least: 10_000n }, 'Enter at least 0.01 USDC.'],
    ['100.1', {}, 'You have only 100 USDC.'],
    ['100', { fee: 'unknown' }, 'You have 100 USDC, and the fee comes on top of the amount.'],
    ['99.6', { fee: 500_000n }, 'You have 100 USDC, and the fee of 0.5 USDC comes on top of the amount.'],
  ]) assert.deepEqual(parseAmount(text, { ...usdc, ...rules }), { problem });
});
