import { defineRollup, devnet } from '@superblock/sdk';
import type { Address } from 'viem';
import { createConfig, http, injected } from 'wagmi';
import deployment from './deployment.json';

export const network = { ...devnet, url: deployment.url };
export const a = defineRollup(network, 77777);
export const b = defineRollup(network, 88888);

export const { gold, uniswap, weth } = deployment as Record<keyof typeof deployment, Address>;

export const config = createConfig({
  chains: [a, b],
  connectors: [injected()],
  transports: { [a.id]: http(), [b.id]: http() },
});
