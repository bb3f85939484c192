import {
  type Account, type Address, BaseError, type Client, type Hex, type PublicClient, domainSeparator, erc20Abi,
  maxUint256, parseAbi, parseSignature, serializeSignature, size,
} from 'viem';
import { signTypedData, writeContract } from 'viem/actions';

/** An ERC-2612 permit of the token for Permit2. */
export type Approval = { value: bigint; deadline: bigint; signature: Hex };

type Need = { account: Account; token: Address; permit2: Address; amount: bigint; deadline: bigint; chainId: number };

const erc2612Abi = parseAbi([
  'function DOMAIN_SEPARATOR() view returns (bytes32)',
  'function nonces(address owner) view returns (uint256)',
  'function version() view returns (string)',
  'function permit(address owner, address spender, uint256 value, uint256 deadline, uint8 v, bytes32 r, bytes32 s)',
]);

const types = {
  Permit: [
    { name: 'owner', type: 'address' },
    { name: 'spender', type: 'address' },
    { name: 'value', type: 'uint256' },
    { name: 'nonce', type: 'uint256' },
    { name: 'deadline', type: 'uint256' },
  ],
} as const;

/**
 * Lets Permit2 move the token, unless it may already. The allowance has no limit, so that later orders need one
 * signature. Permit2 moves nothing without such a signature.
 */
export async function allowPermit2(wallet: Client, rollup: PublicClient, need: Need): Promise<Approval | undefined> {
  const { account, token: address, permit2 } = need;
  const args = [account.address, permit2] as const;
  if (await rollup.readContract({ address, abi: erc20Abi, functionName: 'allowance', args }) >= need.amount) return;

  const approval = await signPermit(wallet, rollup, need);
  if (approval) return approval;

  const hash = await writeContract(wallet, {
    account, chain: wallet.chain, address, abi: erc20Abi, functionName: 'approve', args: [permit2, maxUint256],
  }).catch((cause) => {
    const why = `This token has no permits, so it needs one approval, which costs ether on rollup ${need.chainId}.`;
    throw new BaseError(`${why} The wallet has not confirmed that transaction.`, { cause });
  });
  const { status } = await rollup.waitForTransactionReceipt({ hash });
  if (status !== 'success') throw new BaseError(`On rollup ${need.chainId} the token refused to approve Permit2.`);
  return undefined;
}

/** Returns nothing unless the token takes the signature. Some tokens have a `permit` of another kind. */
async function signPermit(wallet: Client, rollup: PublicClient, need: Need): Promise<Approval | undefined> {
  const { account, token, permit2, deadline, chainId } = need;
  const contract = { address: token, abi: erc2612Abi };
  const [separator, nonce, name, version, described] = await Promise.all([
    rollup.readContract({ ...contract, functionName: 'DOMAIN_SEPARATOR' }).catch(absent),
    rollup.readContract({ ...contract, functionName: 'nonces', args: [account.address] }).catch(absent),
    rollup.readContract({ address: token, abi: erc20Abi, functionName: 'name' }).catch(absent),
    rollup.readContract({ ...contract, functionName: 'version' }).catch(absent),
    rollup.getEip712Domain({ address: token }).catch(absent),
  ]);
  // The chain and the contract are our own, so no answer can make the user sign for another token.
  const domain = {
    name: described?.domain.name ?? name,
    version: described?.domain.version ?? version ?? '1',
    chainId,
    verifyingContract: token,
  };
  if (nonce === undefined || separator !== domainSeparator({ domain })) return undefined;

  const message = { owner: account.address, spender: permit2, value: maxUint256, nonce, deadline };
  const signature = await signTypedData(wallet, { account, domain, types, primaryType: 'Permit', message });
  if (size(signature) !== 65) return undefined;
  const { r, s, yParity } = parseSignature(signature);
  const args = [account.address, permit2, maxUint256, deadline, 27 + yParity, r, s] as const;
  const works = await rollup.simulateContract({ ...contract, functionName: 'permit', args }).catch(absent);
  return works && { value: maxUint256, deadline, signature: serializeSignature({ r, s, yParity }) };
}

/** A revert says that the token lacks a function. An outage says nothing, and must not cost the user an `approve`. */
function absent(error: unknown): undefined {
  const isOutage = (cause: any) => ['HttpRequestError', 'TimeoutError'].includes(cause?.name);
  if (error instanceof BaseError && error.walk(isOutage)) throw error;
  return undefined;
}
