import { NoReserveError, OrderRefusedError, XtFailedError, explorerUrl, parseAmount } from '@superblock/sdk';
import { QueryClient, QueryClientProvider, skipToken, useMutation, useQuery } from '@tanstack/react-query';
import { type ComponentProps, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { type Address, BaseError, erc20Abi, formatEther, parseEther } from 'viem';
import { WagmiProvider, useBalance, useConnect, useConnection, useConnectors, useReadContract } from 'wagmi';
import { a, config, gold, network } from './config';
import { clientOf, follow, getPrice, getQuote, sign } from './orders';

type Outcome = { kind: 'waiting' | 'done' | 'failed'; text: string; link?: string };
type Payment = { paid: string; setPaid: (paid: string) => void };

const GOLD = { symbol: 'GOLD', decimals: 18, least: parseEther('0.01') };
const ETH = { symbol: 'ETH', decimals: 18 };
const REQUOTE_MILLIS = 15_000;
const STILL_VALID = 'Your order may still run until it expires. If you swap again, only one of the two can run.';

const queries = new QueryClient({ defaultOptions: { queries: { retry: false } } });

/** Drops the quote and reloads the balances, because a swap has changed them or has found that the price moved. */
function refresh() {
  queries.resetQueries({ queryKey: ['quote'] });
  queries.invalidateQueries({ predicate: ({ queryKey }) => !['quote', 'order'].includes(`${queryKey[0]}`) });
}

function explain(error: Error): string {
  const isSigned = error instanceof OrderRefusedError;
  const revert = isSigned || error instanceof XtFailedError ? error.revert : undefined;
  const effect = isSigned ? STILL_VALID : 'Nothing was swapped.';
  if (revert?.errorName === 'ReturnedTooLittle') {
    const [offered, wanted] = (revert.args as bigint[]).map(shown);
    return `You would get only ${offered} ETH, and you asked for at least ${wanted}. ${effect}`;
  }
  const lack = revert?.errorName === 'TooLittleStock'
    ? { needed: revert.args[2] as bigint, stock: revert.args[3] as bigint }
    : error instanceof NoReserveError && error.liquidity;
  if (lack) {
    const [needed, stock] = [shown(lack.needed), shown(lack.stock)];
    return `A reserve has only ${stock} of liquidity, but this swap needs ${needed}. Try a smaller amount. ${effect}`;
  }
  return error instanceof BaseError ? error.shortMessage : error.message;
}

function shown(amount: bigint): string {
  return Number(formatEther(amount)).toLocaleString('en-US', { maximumFractionDigits: 4 });
}

/** Signs a swap and follows it. It resumes a swap that the user signed before a reload or a change of account. */
function useSwap(user: Address) {
  const [signed, setSigned] = useState(() => clientOf(user).getPendingOrders().filter((it) => 'permit' in it).at(-1));
  const signing = useMutation({
    mutationFn: (terms: Parameters<typeof sign>) => sign(...terms),
    onMutate: () => setSigned(undefined),
    onSuccess: setSigned,
    onError: refresh,
  });
  const { data: swapped, error } = useQuery({
    queryKey: ['order', signed?.signature],
    queryFn: signed ? ({ signal }) => follow(signed, signal).finally(refresh) : skipToken,
    gcTime: 0, refetchOnWindowFocus: false, refetchOnReconnect: false,
  });

  function outcome(): Outcome | undefined {
    if (signing.isPending) return { kind: 'waiting', text: 'Please sign in your wallet.' };
    // An order that is pending or refused may have no xT, so the link leads to the account.
    const link = explorerUrl(network, swapped ? { xtId: swapped.xtId } : { address: user });
    const failure = signing.error ?? error;
    if (failure) return { kind: 'failed', text: explain(failure), link };
    if (!swapped) return signed && { kind: 'waiting', text: 'You have signed. The swap is on its way.', link };
    const [sold, bought, fee] = [swapped.sold, swapped.bought, swapped.fee].map(shown);
    return { kind: 'done', text: `You swapped ${sold} GOLD for ${bought} ETH. The relayer charged ${fee} GOLD.`, link };
  }
  return { outcome: outcome(), start: signing.mutate };
}

function Amount({ label, balance, ...input }: { label: string; balance?: bigint } & ComponentProps<'input'>) {
  return (
    <label>
      <span>{label}</span>
      <span>Rollup {a.id}</span>
      <input {...input} inputMode="decimal" />
      <strong>{input.name}</strong>
      {balance !== undefined && <span>You have <span id={input.name}>{shown(balance)}</span></span>}
    </label>
  );
}

function SwapForm({ user, paid, setPaid }: { user: Address } & Payment) {
  const [least, setLeast] = useState('');
  const { outcome, start } = useSwap(user);
  const { data: balance, error: unread } =
    useReadContract({ chainId: a.id, address: gold, abi: erc20Abi, functionName: 'balanceOf', args: [user] });
  const { data: ether } = useBalance({ chainId: a.id, address: user });
  const { amount } = parseAmount(paid, { ...GOLD, balance, fee: 'unknown' });
  const { data: quote, error } = useQuery({
    queryKey: ['quote', user, `${amount}`],
    queryFn: amount && balance ? () => getQuote(user, amount) : skipToken,
    refetchInterval: REQUOTE_MILLIS,
  });
  const suggested = (quote?.bought ?? 0n) * 99n / 100n;
  const minimum = least ? parseAmount(least, ETH) : { amount: suggested };
  const failure = unread ?? error;
  const problem = parseAmount(paid, { ...GOLD, balance, fee: quote?.fee ?? 'unknown' }).problem ?? minimum.problem
    ?? (failure && explain(failure));
  const offer = quote && `You get ${shown(quote.bought)} ETH now. The relayer's fee is ${shown(quote.fee)} GOLD.`;
  return (
    <form onSubmit={(event) => { event.preventDefault(); start([quote!, minimum.amount!]); }}>
      <Amount name="GOLD" label="You pay" balance={balance} value={paid}
        onChange={(event) => setPaid(event.target.value)} />
      <Amount name="ETH" label="You get at least" balance={ether?.value} placeholder={shown(suggested)} value={least}
        onChange={(event) => setLeast(event.target.value)} />
      <p id="quote">{problem ?? offer ?? 'Asking for a quote…'}</p>
      <button disabled={outcome?.kind === 'waiting' || !quote || !!problem}>Swap</button>
      <div role="status" className={outcome?.kind}>
        {outcome && <p>{outcome.text}</p>}
        {outcome?.link && <a href={outcome.link} target="_blank">Open the explorer</a>}
      </div>
    </form>
  );
}

function Welcome({ paid, setPaid }: Payment) {
  const { amount, problem } = parseAmount(paid, GOLD);
  const { data: price, error } = useQuery({
    queryKey: ['quote', `${amount}`],
    queryFn: amount ? () => getPrice(amount) : skipToken,
    refetchInterval: REQUOTE_MILLIS,
  });
  const { mutate: connect, error: refusal } = useConnect();
  // wagmi lists the wallets that announce themselves (EIP-6963) after the connector of `window.ethereum`.
  const [injected, ...announced] = useConnectors();
  const offer = price === undefined ? 'Asking for a price…' : `That buys ${shown(price)} ETH now.`;
  return (
    <>
      <Amount name="GOLD" label="You pay" value={paid} onChange={(event) => setPaid(event.target.value)} />
      <p id="quote">{problem ?? (error ? explain(error) : offer)}</p>
      {(announced.length > 0 ? announced : [injected]).map((connector, index) => (
        <button key={connector.uid} id={index === 0 ? 'connect' : undefined} onClick={() => connect({ connector })}>
          Connect {connector === injected ? 'your wallet' : connector.name}
        </button>
      ))}
      {refusal && <p role="alert" className="failed">No wallet has connected. Install or unlock one, and try again.</p>}
    </>
  );
}

function App() {
  const { address } = useConnection();
  const [paid, setPaid] = useState('10');
  const payment = { paid, setPaid };
  return address ? <SwapForm key={address} user={address} {...payment} /> : <Welcome {...payment} />;
}

createRoot(document.getElementById('app')!).render(
  <WagmiProvider config={config}>
    <QueryClientProvider client={queries}><App /></QueryClientProvider>
  </WagmiProvider>,
);
