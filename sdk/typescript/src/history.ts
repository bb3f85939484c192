// Lists what an account has sent and received.
import type { Address, Client } from 'viem';
import { BadResponseError, InvalidInputError } from './errors.js';
import { type TimeoutOptions, limited, relayerOf, request } from './http.js';
import * as check from './input.js';
import type { Network } from './network.js';
import type { Schemas } from './openapi.js';

/** Selects one page of a list. */
export type PageOptions = TimeoutOptions & {
  /** The most items on the page, from 1 to 500; by default 50. */
  limit?: number;
  /** The `next` of the page before. */
  cursor?: string;
};

/** One page of a list, newest first. `next` is absent on the last page. */
export type Page<item> = { items: item[]; next?: string };

export type GetOrdersParameters = PageOptions & {
  /** The account whose tokens the orders spend; by default the client's. */
  user?: Address;
};

export type GetXtsParameters = PageOptions & {
  /** A signer, an order's user, a called contract or a paid account; by default the client's account, if it has one. */
  address?: Address;
  /** The earliest time at which the queue admitted them. */
  since?: Date;
  /** The queue admitted them before this time. */
  until?: Date;
};

const text = check.rule((value) => typeof value === 'string', 'the `next` of a page');
const date = check.optional(check.rule((value) => value instanceof Date && !Number.isNaN(value.getTime()), 'a Date'));
const pageFields = { ...check.timeoutFields, limit: check.optional(check.count), cursor: check.optional(text) };

export async function getOrders(
  client: Client,
  network: Network,
  parameters: GetOrdersParameters = {},
): Promise<Page<Schemas['OrderReport']>> {
  check.fields({ ...pageFields, user: check.optional(check.address) })(parameters, '');
  const { user = client.account?.address, limit, cursor } = parameters;
  if (!user) throw new InvalidInputError('user', 'is needed, because the client has no account');
  const path = `orders?${queryOf({ user, limit, cursor })}` as const;
  return pageOf(await limited(parameters, (signal) => request(relayerOf(network), path, undefined, signal)));
}

export async function getXts(
  client: Client,
  network: Network,
  parameters: GetXtsParameters = {},
): Promise<Page<Schemas['XtReport']>> {
  check.fields({ ...pageFields, address: check.optional(check.address), since: date, until: date })(parameters, '');
  const { address = client.account?.address, since, until, limit = 50, cursor } = parameters;
  const filters = queryOf({ address, since: since?.toISOString(), until: until?.toISOString(), cursor });
  const path = `xts?limit=${limit}&${filters}` as const;
  return pageOf(await limited(parameters, (signal) => request(network, path, undefined, signal)));
}

function queryOf(values: Record<string, string | number | undefined>): string {
  const given = Object.entries(values).filter(([, value]) => value !== undefined);
  return `${new URLSearchParams(given.map(([name, value]) => [name, `${value}`]))}`;
}

function pageOf<item>(response: Page<item>): Page<item> {
  if (!Array.isArray(response?.items)) throw new BadResponseError('The response is no list.');
  return response;
}
