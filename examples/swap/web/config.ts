import { defineRollup, devnet } from '@superblock/sdk';
import { getAddress, parseAbi } from 'viem';
import { createConfig, http, injected } from 'wagmi';
import deployment from './deployment.json';

export const network = { ...devnet, url: deployment.url };
export const a = defineRollup(network, 77777);
export const b = defineRollup(network, 88888);

export const gold = { symbol: 'GOLD', chainId: a.id, address: getAddress(deployment.gold) };
export const silver = { symbol: 'SILVER', chainId: b.id, address: getAddress(deployment.silver) };
export const swap = {
  address: getAddress(deployment.swap),
  // The pool's error is here too, so that the SDK can decode it.
  abi: parseAbi([
    'function swap(uint256 amountIn, uint256 minOut, address to) returns (uint256)',
    'error BelowMinimum(uint256 amountOut, uint256 minOut)',
  ]),
};

export const config = createConfig({
  chains: [a, b],
  connectors: [injected()],
  transports: { [a.id]: http(), [b.id]: http() },
});
