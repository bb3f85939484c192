import { XtFailedError, bridgeAbi, explorerUrl, superblockActions } from '@superblock/sdk';
import { QueryClient, QueryClientProvider, useMutation, useQuery } from '@tanstack/react-query';
import { type ComponentProps, useState } from 'react';
import { createRoot } from 'react-dom/client';
import {
  type Address, BaseError, createClient, decodeFunctionResult, erc20Abi, formatEther, http, parseEther,
} from 'viem';
import { WagmiProvider, useBalance, useConnect, useConnection, useReadContract } from 'wagmi';
import { getWalletClient, switchChain } from 'wagmi/actions';
import { a, config, gold, network } from './config';
import { swap } from './swap';

type Outcome = { kind: 'waiting' | 'done' | 'failed'; text: string; link?: string };
type Quote = Awaited<ReturnType<typeof getQuote>>;

const queries = new QueryClient({ defaultOptions: { queries: { retry: false } } });

/** A quote needs only the user's address, so the wallet is not asked. */
async function getQuote(user: Address, amount: bigint) {
  const client = createClient({ account: user, chain: a, transport: http() }).extend(superblockActions(network));
  const route = await client.buildRoute(swap(amount));
  const quote = await client.quoteOrder(route.order(1n));
  return { route, amount, bought: quote.result[0], fee: quote.fee, quote };
}

async function swapGold({ route, amount, ...offer }: Quote, minimum: bigint, show: (outcome: Outcome) => void) {
  show({ kind: 'waiting', text: 'Please sign in your wallet.' });
  await switchChain(config, { chainId: a.id });
  const client = (await getWalletClient(config, { chainId: a.id })).extend(superblockActions(network));
  // Without a quote, the SDK simulates the order, and reports a minimum that is too high before the user signs.
  const quote = minimum <= offer.bought ? offer.quote : undefined;
  const order = await client.sendOrder({ ...route.order(minimum), maxFee: offer.fee, quote });
  const { xtId, returned } = await client.waitForOrder(order);

  const [bought] = decodeFunctionResult({ abi: bridgeAbi, functionName: 'sendAndCall', data: returned });
  const taken = shown(order.signed.order.fee);
  const text = `You swapped ${shown(amount)} GOLD for ${shown(bought)} ETH. The relayer charged ${taken} GOLD.`;
  show({ kind: 'done', text, link: explorerUrl(network, { xtId }) });
  await queries.invalidateQueries();
}

function explain(error: Error): string {
  if (error instanceof XtFailedError && error.revert?.errorName === 'ReturnedTooLittle') {
    const [offered, wanted] = (error.revert.args as bigint[]).map(shown);
    return `You would get only ${offered} ETH, and you asked for at least ${wanted}. Nothing was swapped.`;
  }
  if (error instanceof XtFailedError && error.revert?.errorName === 'TooLittleStock') {
    const [needed, stock] = (error.revert.args.slice(2) as bigint[]).map(shown);
    return `A reserve has only ${stock} of liquidity, but this swap needs ${needed}. Try a smaller amount.`;
  }
  return error instanceof BaseError ? error.shortMessage : error.message;
}

function shown(amount: bigint): string {
  return Number(formatEther(amount)).toLocaleString('en-US', { maximumFractionDigits: 4 });
}

function Amount({ label, balance, ...input }: { label: string; balance?: bigint } & ComponentProps<'input'>) {
  return (
    <label>
      <span>{label}</span>
      <span>Rollup {a.id}</span>
      <input {...input} inputMode="decimal" pattern="\d+(\.\d+)?" />
      <strong>{input.name}</strong>
      <span>You have <span id={input.name}>{balance === undefined ? '…' : shown(balance)}</span></span>
    </label>
  );
}

function SwapForm({ user }: { user: Address }) {
  const [paid, setPaid] = useState('10');
  const [outcome, show] = useState<Outcome>();
  const { data: ofGold } =
    useReadContract({ chainId: a.id, address: gold, abi: erc20Abi, functionName: 'balanceOf', args: [user] });
  const { data: ether } = useBalance({ chainId: a.id, address: user });
  const { data: quote, error } = useQuery({ queryKey: [user, paid], queryFn: () => getQuote(user, parseEther(paid)) });
  const suggested = (quote?.bought ?? 0n) * 99n / 100n;
  const { mutate, isPending } = useMutation({
    mutationFn: (minimum: string) => swapGold(quote!, minimum ? parseEther(minimum) : suggested, show),
    // An order that the relayer refuses has no xT, so the link leads to the account.
    onError: (cause) => show({ kind: 'failed', text: explain(cause), link: explorerUrl(network, { address: user }) }),
  });
  const offer = quote && `You get ${shown(quote.bought)} ETH now. The relayer's fee is ${shown(quote.fee)} GOLD.`;
  return (
    <form onSubmit={(event) => { event.preventDefault(); mutate(event.currentTarget.ETH.value); }}>
      <Amount name="GOLD" label="You pay" balance={ofGold} value={paid}
        onChange={(event) => setPaid(event.target.value)} />
      <Amount name="ETH" label="You get at least" balance={ether?.value} placeholder={shown(suggested)} />
      <p id="quote">{error ? explain(error) : offer ?? 'Asking for a quote…'}</p>
      <button disabled={isPending || !quote}>Swap</button>
      <div role="status" className={outcome?.kind}>
        {outcome && <p>{outcome.text}</p>}
        {outcome?.link && <a href={outcome.link} target="_blank">Open the explorer</a>}
      </div>
    </form>
  );
}

function App() {
  const { address } = useConnection();
  const { mutate: connect, error } = useConnect();
  if (address) return <SwapForm key={address} user={address} />;
  return (
    <>
      <button id="connect" onClick={() => connect({ connector: config.connectors[0] })}>Connect your wallet</button>
      {error && <p role="alert" className="failed">No wallet has connected. Install or unlock one, and try again.</p>}
    </>
  );
}

createRoot(document.getElementById('app')!).render(
  <WagmiProvider config={config}>
    <QueryClientProvider client={queries}><App /></QueryClientProvider>
  </WagmiProvider>,
);
