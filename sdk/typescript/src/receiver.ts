import { type Address, type Hex, decodeFunctionData, hexToNumber, isAddressEqual, slice } from 'viem';
import { WalletError } from './errors.js';
import { bridgeAbi, crosschainTokenAbi } from './generated.js';
import { type Network, rollupClient } from './network.js';
import { withBridge } from './versions.js';
import { kindOf } from './wallet.js';

type Destination = { chainId: number; receiver?: Address };
type Payment = { chainId: number; user: Address; app: Address; data: Hex; receive?: Destination };

/**
 * Refuses an order that pays a smart wallet's address on a rollup where that wallet does not exist. No key belongs to
 * such an address, so the tokens may be lost for good.
 *
 * @param isSmart whether the user is known to be a smart wallet, which its first transaction may still have to deploy
 */
export async function requireReceivers(network: Network, payment: Payment, isSmart = false) {
  const { chainId: home, user, data, receive } = payment;
  const isContract = async (chainId: number, account: Address) =>
    (isSmart && chainId === home && isAddressEqual(account, user))
      || await kindOf(rollupClient(network, chainId), account) === 'contract';
  const inCall = destinationsIn(network, payment);
  if (!inCall && !receive && names(data, user) && await isContract(home, user)) {
    throw new WalletError('no-receiver',
      `The call names the smart wallet ${user}, which another rollup may lack. Say in \`receive\` who is paid where.`);
  }
  for (const { chainId, receiver = user } of [...(inCall ?? []), ...(receive ? [receive] : [])]) {
    if (chainId !== home && await isContract(home, receiver) && !await isContract(chainId, receiver)) {
      throw new WalletError('no-receiver', `${receiver} is a smart wallet on rollup ${home}, but has no code on rollup `
        + `${chainId}, so tokens there could be lost. Name another receiver, or deploy the wallet there first.`);
    }
  }
}

/** Decodes the cross-rollup recipients of a bridge or cross-chain token call; undefined for any other call. */
function destinationsIn(network: Network, { user, app, data }: Payment): Destination[] | undefined {
  try {
    const { functionName, args } = decodeFunctionData({ abi: [...bridgeAbi, ...crosschainTokenAbi], data });
    if (functionName === 'crosschainTransfer') {
      // ERC-7930 layout: a five-byte header, the chain id, a length byte, and the address.
      return [{ chainId: hexToNumber(slice(args[0], 5, -21)), receiver: slice(args[0], -20) }];
    }
    if (!withBridge(network, app)) return undefined;
    if (functionName === 'send') return [{ chainId: Number(args[0]), receiver: args[3] }];
    if (functionName === 'sendAndCall') {
      return args[0].calls.some((call) => names(call.data, user)) ? [{ chainId: Number(args[0].chainId) }] : [];
    }
    return undefined;
  } catch {
    return undefined;
  }
}

function names(data: Hex, account: Address): boolean {
  return data.toLowerCase().includes(account.slice(2).toLowerCase());
}
