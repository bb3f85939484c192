import {
  type Address, type Hex, type PublicClient, type TypedDataDefinition, type TypedDataDomain, domainSeparator, erc20Abi,
  hexToNumber, maxUint256, maxUint32, parseAbi, parseAbiParameters, slice, toHex,
} from 'viem';
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts';
import { absent } from './wallet.js';

/** The token's own permit for Permit2. It follows ERC-2612 unless it has a `daiNonce`. */
export type Approval = { value: bigint; deadline: bigint; signature: Hex; daiNonce?: bigint };

export type Allowance = { chainId: number; token: Address; owner: Address; spender: Address };

type UnsignedPermit = { typedData: TypedDataDefinition; terms: Omit<Approval, 'signature'> };

const abi = parseAbi([
  'function DOMAIN_SEPARATOR() view returns (bytes32)',
  'function nonces(address owner) view returns (uint256)',
  'function version() view returns (string)',
  'function permit(address owner, address spender, uint256 value, uint256 deadline, uint8 v, bytes32 r, bytes32 s)',
  'function permit(address holder, address spender, uint256 nonce, uint256 expiry, bool allowed, uint8, bytes32, bytes32)',
]);

const ERC2612 = parseAbiParameters('address owner, address spender, uint256 value, uint256 nonce, uint256 deadline');
const DAI = parseAbiParameters('address holder, address spender, uint256 nonce, uint256 expiry, bool allowed');

/**
 * Returns an unsigned permit of the kind that the token supports (ERC-2612 or DAI), if any. Tokens do not declare their
 * kind, so each kind is simulated with a throwaway key before the user is asked to sign.
 */
export async function findPermit(
  rollup: PublicClient,
  allowance: Allowance,
  deadline: bigint,
): Promise<UnsignedPermit | undefined> {
  const { token: address, owner } = allowance;
  const nonce = await rollup.readContract({ address, abi, functionName: 'nonces', args: [owner] }).catch(absent);
  if (nonce === undefined) return undefined;
  const key = privateKeyToAccount(generatePrivateKey());
  const trial = { ...allowance, owner: key.address };
  for (const domain of await domainsOf(rollup, allowance)) {
    for (const kind of [erc2612Permit, daiPermit]) {
      const { typedData, terms } = kind(domain, trial, 0n, maxUint32);
      const takes = (signature: Hex) => takesPermit(rollup, trial, { ...terms, signature });
      // The token supports this kind of permit only if it also rejects an invalid signature. A fallback function, such
      // as WETH's, accepts any call.
      if (await takes(await key.signTypedData(typedData)) && !await takes(toHex(27, { size: 65 }))) {
        return kind(domain, allowance, nonce, deadline);
      }
    }
  }
  return undefined;
}

/** Returns whether the token would accept the permit now. */
export async function takesPermit(rollup: PublicClient, { token, owner, spender }: Allowance, approval: Approval) {
  const { value, deadline, signature, daiNonce } = approval;
  const vrs = [hexToNumber(slice(signature, 64)), slice(signature, 0, 32), slice(signature, 32, 64)] as const;
  const args = daiNonce === undefined
    ? [owner, spender, value, deadline, ...vrs] as const
    : [owner, spender, daiNonce, deadline, true, ...vrs] as const;
  return !!await rollup.simulateContract({ address: token, abi, functionName: 'permit', args }).catch(absent);
}

/** Lists the token's candidate EIP-712 domains. Each pins this chain and token, which prevents replay elsewhere. */
async function domainsOf(rollup: PublicClient, { chainId, token: address }: Allowance): Promise<TypedDataDomain[]> {
  const [separator, name, ownVersion, described] = await Promise.all([
    rollup.readContract({ address, abi, functionName: 'DOMAIN_SEPARATOR' }).catch(absent),
    rollup.readContract({ address, abi: erc20Abi, functionName: 'name' }).catch(absent),
    rollup.readContract({ address, abi, functionName: 'version' }).catch(absent),
    rollup.getEip712Domain({ address }).catch(absent),
  ]);
  // Try several EIP-712 domains, because tokens differ: UNI has neither a version nor a DOMAIN_SEPARATOR, and some
  // bridged tokens put their chain id in the salt.
  const versions = new Set([described?.domain.version ?? ownVersion, '1', '2', undefined]);
  return [{ chainId }, { salt: toHex(chainId, { size: 32 }) }]
    .flatMap((chain) => [...versions].map((version) => (
      { name: described?.domain.name ?? name, ...(version && { version }), ...chain, verifyingContract: address })))
    .filter((domain) => !separator || separator === domainSeparator({ domain }));
}

function erc2612Permit(domain: TypedDataDomain, { owner, spender }: Allowance, nonce: bigint, deadline: bigint) {
  const message = { owner, spender, value: maxUint256, nonce, deadline };
  const typedData: TypedDataDefinition = { domain, types: { Permit: ERC2612 }, primaryType: 'Permit', message };
  return { typedData, terms: { value: maxUint256, deadline } };
}

function daiPermit(domain: TypedDataDomain, { owner, spender }: Allowance, nonce: bigint, deadline: bigint) {
  const message = { holder: owner, spender, nonce, expiry: deadline, allowed: true };
  const typedData: TypedDataDefinition = { domain, types: { Permit: DAI }, primaryType: 'Permit', message };
  return { typedData, terms: { value: maxUint256, deadline, daiNonce: nonce } };
}
