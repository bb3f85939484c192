import assert from 'node:assert/strict';
import { test } from 'node:test';
import { account, app, id, start } from './network.mjs';

const page = { items: [{ xtId: id(1) }], next: 'a+b' };

test("lists the orders of the client's account, or of another, page by page", async (t) => {
  const { client } = await start(t, {
    [`orders?user=${account.address}`]: () => page,
    [`orders?user=${app}&limit=1&cursor=a%2Bb`]: () => ({ items: [] }),
  });

  assert.deepEqual(await client.getOrders(), page);
  assert.deepEqual(await client.getOrders({ user: app, limit: 1, cursor: page.next }), { items: [] });
});

test("lists an account's xTs of a period", async (t) => {
  const period = 'since=2027-01-01T00%3A00%3A00.000Z&until=2027-02-01T00%3A00%3A00.000Z';
  const { client } = await start(t, { [`xts?limit=50&address=${account.address}&${period}`]: () => page });

  assert.deepEqual(await client.getXts({ since: new Date('2027-01-01'), until: new Date('2027-02-01') }), page);
});

test('names a bad parameter, and refuses a response that is no list', async (t) => {
  const { client } = await start(t, { [`orders?user=${account.address}`]: () => ({ items: 'none' }) });

  await assert.rejects(client.getXts({ since: '2027-01-01' }), { name: 'InvalidInputError', field: 'since' });
  await assert.rejects(client.getXts({ until: new Date('never') }), { field: 'until' });
  await assert.rejects(client.getOrders({ user: 'me' }), { field: 'user' });
  await assert.rejects(client.getOrders(), { name: 'BadResponseError' });
});
