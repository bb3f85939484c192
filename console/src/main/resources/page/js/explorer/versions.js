// Recognizes the versions of Orders and the token bridge, which run beside each other on a rollup.

/** @typedef {{ orders?: string, bridge?: string }} Version */
/** @typedef {Version & { versions?: Version[] }} Contracts a rollup's contracts in the response of /calls */

/**
 * Lists every version. During a rolling upgrade, the queue may still name only one.
 * @param {Contracts} [contracts]
 * @returns {Version[]}
 */
export const versionsOf = (contracts) => (contracts ? contracts.versions ?? [contracts] : []);

/**
 * Returns whether an address is any version of Orders, or of the bridge.
 * @param {keyof Version} role
 * @param {string | undefined} address
 * @param {Contracts} [contracts]
 */
export const isVersionOf = (role, address, contracts) =>
  address !== undefined && versionsOf(contracts).some((version) => version[role] === address);
