// Buys GOLD for ether on the other rollup's Uniswap, with wagmi alone. The page and the wallet know only rollup A.
import { QueryClient, QueryClientProvider, useMutation, useQuery } from '@tanstack/react-query';
import { createRoot } from 'react-dom/client';
import {
  type Address, BaseError, ContractFunctionRevertedError, type Hash, defineChain, encodeFunctionData, erc20Abi,
  formatEther, maxUint256, maxUint40, parseAbi, parseEther, zeroAddress,
} from 'viem';
import { waitForTransactionReceipt } from 'viem/actions';
import {
  WagmiProvider, createConfig, http, injected, useConnect, useConnection, useConnectors, useReadContract,
} from 'wagmi';
import { readContract, simulateContract, switchChain, writeContract } from 'wagmi/actions';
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
    'function accountOf(uint256 chainId, address owner) view returns (address)',
    'struct Call { address target; address token; uint256 amount; uint16 amountAt; bytes data; }',
    'function sendAndCall((uint256,address,uint256,Call[],uint256,address,uint256,address)) payable returns (uint256)',
    'error ReturnedTooLittle(uint256 returned, uint256 minimum)',
  ]),
};
// These belong to a reserve and to Uniswap.
const abi = parseAbi([
  'function quote(address token, uint256 amount) view returns (uint256)',
  'function exchange(address token, uint256 amount, uint256 minimum, address to)',
  'function exactInputSingle((address, address, uint24, address, uint256, uint256, uint256, uint160))',
]);

async function getQuote(user: Address) {
  const account = await readContract(config, { ...bridge, functionName: 'accountOf', args: [A, user] });
  // The reserve is on B, and its proxy on A responds for it.
  const reserve = { address: at.etherReserveProxy, abi };
  const arrives = await readContract(config, { ...reserve, functionName: 'quote', args: [at.etherWrapper, PAID] });
  const sale = encodeFunctionData({
    abi, functionName: 'exactInputSingle', args: [[at.weth, at.gold, 3000, account, maxUint40, arrives, 0n, 0n]],
  });
  // The largest amount offers all that the calls before have produced. The bridge writes it at the byte `amountAt`.
  const exchange = (target: Address, token: Address) => ({
    target, token, amount: maxUint256, amountAt: 36,
    data: encodeFunctionData({ abi, functionName: 'exchange', args: [token, 0n, 0n, account] }),
  });
  const calls = [
    exchange(at.etherReserve, at.etherWrapper),
    { target: at.uniswap, token: zeroAddress, amount: arrives, amountAt: 0, data: sale },
    exchange(at.goldReserve, at.gold),
  ];
  const swap = (minimum: bigint) => ({
    ...bridge, chainId: chain.id, account: user, value: PAID,
    functionName: 'sendAndCall', args: [[B, zeroAddress, PAID, calls, A, at.gold, minimum, user]],
  } as const);
  const { result: bought } = await simulateContract(config, swap(1n));
  return { arrives, bought, request: swap(bought * 99n / 100n) };
}

const shown = (amount: bigint) => Number(formatEther(amount)).toLocaleString('en-US', { maximumFractionDigits: 5 });

function explain(error: Error): string {
  if (!(error instanceof BaseError)) return error.message;
  const revert = error.walk((cause) => cause instanceof ContractFunctionRevertedError);
  const data = (revert as ContractFunctionRevertedError | null)?.data;
  if (data?.errorName !== 'ReturnedTooLittle') return error.shortMessage;
  const [offered, wanted] = (data.args as bigint[]).map(shown);
  return `You would get only ${offered} GOLD, and you asked for at least ${wanted}. Nothing was paid.`;
}

/** Waits for a transaction, or for the one with which the wallet replaces it, and says what has happened. */
async function outcomeOf(hash: Hash): Promise<string> {
  let isCancelled = false;
  const { status, blockNumber } = await waitForTransactionReceipt(config.getClient(), {
    hash, timeout: 0, onReplaced: ({ reason }) => { isCancelled = reason !== 'repriced'; },
  });
  if (isCancelled) return 'You cancelled the transaction. Nothing was bought.';
  if (status === 'reverted') return 'The transaction failed. Nothing was bought, and you paid only for its gas.';
  return `Your transaction is in block ${blockNumber}.`;
}

function Swap({ user }: { user: Address }) {
  const { data: gold } = useReadContract({ address: at.gold, abi: erc20Abi, functionName: 'balanceOf', args: [user] });
  const { data: quote, error } = useQuery({ queryKey: [user], queryFn: () => getQuote(user) });
  const send = useMutation({
    mutationFn: async () => {
      await switchChain(config, { chainId: chain.id });
      // A wallet would hide the reason for which the swap fails.
      await simulateContract(config, quote!.request);
      return writeContract(config, quote!.request);
    },
  });
  const swap = useMutation({
    mutationFn: async () => outcomeOf(await send.mutateAsync()),
    onSettled: () => queries.invalidateQueries(),
  });
  const offer = quote && `${shown(quote.arrives)} ETH arrive on rollup ${B}, and buy ${shown(quote.bought)} GOLD.`;
  return (
    <>
      <p>You have <span id="GOLD">{gold === undefined ? '…' : shown(gold)}</span> GOLD on rollup {chain.id}.</p>
      <p id="quote">{error ? explain(error) : offer ?? 'Asking for a quote…'}</p>
      <button id="swap" disabled={!quote || swap.isPending} onClick={() => swap.mutate()}>Pay {shown(PAID)} ETH</button>
      <div role="status">
        <p>{swap.error ? explain(swap.error) : swap.data}</p>
        {send.data && <a href={new URL(`/search?q=${send.data}`, deployment.url).href}>Open the explorer</a>}
      </div>
    </>
  );
}

function App() {
  const { address } = useConnection();
  const { mutate: connect, error } = useConnect();
  // wagmi lists the wallets that announce themselves (EIP-6963) after the connector of `window.ethereum`.
  const [plain, connector = plain] = useConnectors();
  if (address) return <Swap key={address} user={address} />;
  return (
    <>
      <button id="connect" onClick={() => connect({ connector })}>Connect your wallet</button>
      {error && <p role="alert">No wallet has connected. Install or unlock one, and try again.</p>}
    </>
  );
}

createRoot(document.getElementById('app')!).render(
  <WagmiProvider config={config}>
    <QueryClientProvider client={queries}><App /></QueryClientProvider>
  </WagmiProvider>,
);
