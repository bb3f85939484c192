import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import * as sdk from '../dist/index.js';

test('each error links to its own section of the handbook', () => {
  const errors = [
    new sdk.XtFailedError({}), new sdk.RequestFailedError('', {}), new sdk.BadResponseError(''),
    new sdk.UnsafeAloneError([]), new sdk.WalletError('timeout', ''), new sdk.WaitTimeoutError(),
    new sdk.XtBrokenError({}), new sdk.InvalidInputError('to', ''), new sdk.NonceUsedError(),
    new sdk.OrderRefundedError({}), new sdk.OrderNotOpenedError('expired', ''), new sdk.VersionError('', 2),
    new sdk.NoReserveError(''), new sdk.OrderRefusedError(new sdk.XtFailedError({}), 0), new sdk.OrderStuckError({}),
  ];
  assert.deepEqual(errors.map(({ name }) => name).sort(), Object.keys(sdk).filter((name) => name.endsWith('Error')));
  for (const { name, message } of errors) {
    const [, page, anchor] = message.match(/^Docs: (\S+)#(\S+) /m);
    assert.equal(anchor, name.toLowerCase());
    assert.match(readFileSync(new URL(`../../../${page}`, import.meta.url), 'utf8'), new RegExp(`^### ${name}$`, 'm'));
  }
});
