// Buys GOLD for ether on the other rollup's Uniswap, with wagmi alone. The page and the wallet know only rollup A.
import { QueryClient, QueryClientProvider, useMutation, useQuery } from '@tanstack/react-query';
import { createRoot } from 'react-dom/client';
import {
  type Address, BaseError, defineChain, encodeFunctionData, erc20Abi, formatEther, maxUint40, parseAbi, parseEther,
  zeroAddress,
} from 'viem';
import { WagmiProvider, createConfig, http, injected, useConnect, useConnection, useReadContract } from 'wagmi';
import { readContract, simulateContract, switchChain, waitForTransactionReceipt, writeContract } from 'wagmi/actions';
import deployment from './deployment.json';

const [A, B] = [77777n, 88888n];
const PAID = parseEther('0.1');

const at = deployment as Record<keyof typeof deployment, Address>;
const chain = defineChain({
  id: Number(A),
  name: `Rollup ${A}`,
  nativeCurrency: { name: 'Ether', symbol: 'ETH', decimals: 18 },
  rpcUrls: { default: { http: [new URL(`/wallet/${A}`, deployment.url).href] } },
  blockTime: 1000,
});
const config = createConfig({ chains: [chain], connectors: [injected()], transports: { [chain.id]: http() } });
const queries = new QueryClient({ defaultOptions: { queries: { retry: false } } });

const bridge = {
  address: at.bridge,
  abi: parseAbi([
    'function executorOf(uint256 chainId, address sender) view returns (address)',
    'function sendAndCall((uint256,address,uint256,address,bytes,uint256,address,uint256,address)) payable returns (uint256)',
  ]),
};
// These belong to a reserve, to Route and to Uniswap.
const abi = parseAbi([
  'function quote(address token, uint256 amount) view returns (uint256)',
  'function executorOf(address caller) view returns (address)',
  'function run((address, uint256, address, address, bytes, address, address, uint256))',
  'function exactInputSingle((address, address, uint24, address, uint256, uint256, uint256, uint160))',
]);

async function getQuote(user: Address) {
  const caller = await readContract(config, { ...bridge, functionName: 'executorOf', args: [A, user] });
  // Both contracts are on B, and their proxies on A respond for them.
  const [arrives, recipient] = await Promise.all([
    readContract(config, { address: at.etherReserveProxy, abi, functionName: 'quote', args: [at.etherWrapper, PAID] }),
    readContract(config, { address: at.routeProxy, abi, functionName: 'executorOf', args: [caller] }),
  ]);
  const sale = encodeFunctionData({
    abi, functionName: 'exactInputSingle', args: [[at.weth, at.goldOfB, 3000, recipient, maxUint40, arrives, 0n, 0n]],
  });
  const run = encodeFunctionData({
    abi, functionName: 'run',
    args: [[at.etherWrapper, PAID, at.etherReserve, at.uniswap, sale, at.goldReserve, at.goldWrapper, 0n]],
  });
  const swap = (minimum: bigint) => ({
    ...bridge, chainId: chain.id, account: user, value: PAID,
    functionName: 'sendAndCall', args: [[B, zeroAddress, PAID, at.route, run, A, at.gold, minimum, user]],
  } as const);
  const { result: bought } = await simulateContract(config, swap(1n));
  return { arrives, bought, request: swap(bought * 99n / 100n) };
}

const shown = (amount: bigint) => Number(formatEther(amount)).toLocaleString('en-US', { maximumFractionDigits: 5 });
const explain = (error: Error) => (error instanceof BaseError ? error.shortMessage : error.message);

function Swap({ user }: { user: Address }) {
  const { data: gold } = useReadContract({ address: at.gold, abi: erc20Abi, functionName: 'balanceOf', args: [user] });
  const { data: quote, error } = useQuery({ queryKey: [user], queryFn: () => getQuote(user) });
  const send = useMutation({
    mutationFn: async () => {
      await switchChain(config, { chainId: chain.id });
      return writeContract(config, quote!.request);
    },
  });
  const swap = useMutation({
    mutationFn: async () => waitForTransactionReceipt(config, { hash: await send.mutateAsync() }),
    onSettled: () => queries.invalidateQueries(),
  });
  const offer = quote && `${shown(quote.arrives)} ETH arrive on rollup ${B}, and buy ${shown(quote.bought)} GOLD.`;
  return (
    <>
      <p>You have <span id="GOLD">{gold === undefined ? '…' : shown(gold)}</span> GOLD on rollup {chain.id}.</p>
      <p id="quote">{error ? explain(error) : offer ?? 'Asking for a quote…'}</p>
      <button id="swap" disabled={!quote || swap.isPending} onClick={() => swap.mutate()}>Pay {shown(PAID)} ETH</button>
      <div role="status">
        <p>{swap.error ? explain(swap.error) : swap.data && `Your transaction is in block ${swap.data.blockNumber}.`}</p>
        {send.data && <a href={new URL(`/search?q=${send.data}`, deployment.url).href}>Open the explorer</a>}
      </div>
    </>
  );
}

function App() {
  const { address } = useConnection();
  const { mutate: connect, error } = useConnect();
  if (address) return <Swap key={address} user={address} />;
  return (
    <>
      <button id="connect" onClick={() => connect({ connector: config.connectors[0] })}>Connect your wallet</button>
      {error && <p role="alert">No wallet has connected. Install or unlock one, and try again.</p>}
    </>
  );
}

createRoot(document.getElementById('app')!).render(
  <WagmiProvider config={config}>
    <QueryClientProvider client={queries}><App /></QueryClientProvider>
  </WagmiProvider>,
);
