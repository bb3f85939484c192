// Finds the reserves that exchange two tokens. The network's list only proposes addresses: a reserve counts if its code
// is what the pinned creation code deploys for its terms, so it can keep no more than its fee.
import { type Address, encodeDeployData, isAddress, isAddressEqual } from 'viem';
import { NoReserveError, RequestFailedError } from './errors.js';
import { isSame } from './executed.js';
import { reserveAbi } from './generated.js';
import { request } from './http.js';
import { type Network, getReserveBytecode, rollupClient } from './network.js';
import type { Plan } from './plan.js';
import type { RouteParameters } from './route.js';
import { type Contracts, allVersions, remembered } from './versions.js';
import { absent } from './wallet.js';

/** The unit of a reserve's fee. */
export const MILLION = 1_000_000;
const DEFAULT_MAX_FEE = 3000;
/** Bounds the requests that a long list can cause. */
const MAX_CHECKED = 8;

/** An exchange of one token for another, by their addresses on the destination. */
export type Pair = { from: Address; to: Address };

/** A reserve whose code is checked, with its fee in millionths and its stock of the token that it has to pay. */
export type Reserve = { address: Address; fee: number; stock: bigint };

/** A reserve's address and its constructor's arguments, as somebody claims them. */
type Claim = { address: Address; wrapper: Address; local: Address; fee: number; funder: Address };

/** Looks up the reserves for one route. */
export class ReserveFinder {
  private claims?: Promise<Claim[]>;

  constructor(
    private readonly network: Network,
    private readonly route: Pick<RouteParameters, 'chainId' | 'reserves' | 'maxReserveFee'>,
  ) {}

  /** Returns whether each of a plan's exchanges has a reserve, whatever its stock. */
  async serves({ contracts, entry, exit }: Plan): Promise<boolean> {
    try {
      await Promise.all([entry, exit].map((pair) => pair && this.find(contracts, pair)));
      return true;
    } catch (error) {
      if (error instanceof NoReserveError) return false;
      throw error;
    }
  }

  /** Lists the reserves for an exchange, the cheapest first. Throws `NoReserveError` if there is none. */
  async find(contracts: Contracts, { from, to }: Pair): Promise<Reserve[]> {
    const { chainId, reserves: own, maxReserveFee = DEFAULT_MAX_FEE } = this.route;
    this.claims ??= own ? this.read(own) : this.listed();
    const claims = (await this.claims)
      .filter(({ wrapper, local }) => [from, to].every((token) => isSame(wrapper, token) || isSame(local, token)))
      .sort((one, other) => one.fee - other.fee)
      .slice(0, MAX_CHECKED);
    const results = await Promise.all(claims.map(async (claim) => {
      const { address, fee } = claim;
      if (fee > maxReserveFee) return `${address} charges ${fee} millionths, and maxReserveFee is ${maxReserveFee}`;
      if (!await this.isGenuine(contracts, claim)) return `${address} does not have the code of a reserve`;
      const call = { address, abi: reserveAbi, functionName: 'stock' } as const;
      const [ofWrapper, ofLocal] = await this.rollup().readContract(call);
      return { address, fee, stock: isAddressEqual(to, claim.wrapper) ? ofWrapper : ofLocal };
    }));
    const found = results.filter((result) => typeof result !== 'string');
    if (found.length > 0) return found;
    const none = own
      ? 'None of your `reserves` exchanges them'
      : "Ask the network's operator to list one, or pass your own as `reserves`";
    throw new NoReserveError(
      `No reserve on rollup ${chainId} can exchange the token ${from} for ${to}. ${results.join('; ') || none}.`,
    );
  }

  /** Throws unless each reserve that the route's own calls name is genuine, in any version. */
  async requireGenuine({ given }: Plan): Promise<void> {
    const claims = await this.read(given.flatMap((call) => ('reserve' in call ? [call.reserve] : [])));
    await Promise.all(claims.map(async (claim) => {
      for (const contracts of allVersions(this.network)) if (await this.isGenuine(contracts, claim)) return;
      throw new NoReserveError(`${claim.address} on rollup ${this.route.chainId} does not have the code of a reserve.`);
    }));
  }

  /** Returns the network's well-formed entries for the destination. A network without the list has none. */
  private async listed(): Promise<Claim[]> {
    const list = await request(this.network, 'reserves').catch((error) => {
      if (error instanceof RequestFailedError && error.status === 404) return undefined;
      throw error;
    });
    return (Array.isArray(list?.reserves) ? list.reserves : []).filter((entry) => entry?.chainId === this.route.chainId
      && [entry.address, entry.wrapper, entry.local, entry.funder].every((it) => isAddress(`${it}`))
      && Number.isSafeInteger(entry.fee) && entry.fee >= 0);
  }

  private read(addresses: readonly Address[]): Promise<Claim[]> {
    const { chainId } = this.route;
    return Promise.all(addresses.map((address) => remembered(this.network, ['terms', chainId, address], async () => {
      const term = <name extends 'wrapper' | 'local' | 'fee' | 'funder'>(functionName: name) =>
        this.rollup().readContract({ address, abi: reserveAbi, functionName });
      const terms = await Promise.all([term('wrapper'), term('local'), term('fee'), term('funder')]).catch(absent);
      if (!terms) throw new NoReserveError(`Rollup ${chainId} has no reserve at ${address}.`);
      const [wrapper, local, fee, funder] = terms;
      return { address, wrapper, local, fee: Number(fee), funder } as Claim;
    })));
  }

  /** Simulates a deployment with the claimed terms, which a reserve keeps in its code, and compares the code. */
  private async isGenuine({ version }: Contracts, { address, wrapper, local, fee, funder }: Claim): Promise<boolean> {
    const args = [wrapper, local, BigInt(fee), funder] as const;
    return await remembered(this.network, ['genuine', this.route.chainId, version, address, ...args], async () => {
      const data = encodeDeployData({ abi: reserveAbi, bytecode: getReserveBytecode({ version }), args });
      const [code, deployment] =
        await Promise.all([this.rollup().getCode({ address }), this.rollup().call({ data }).catch(absent)]);
      return code && code === deployment?.data ? true : undefined;
    }) ?? false;
  }

  private rollup() {
    return rollupClient(this.network, this.route.chainId);
  }
}
