import { XtFailedError, explorerUrl, superblockActions } from '@superblock/sdk';
import { QueryClient, QueryClientProvider, useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { createRoot } from 'react-dom/client';
import { type Address, BaseError, decodeFunctionResult, erc20Abi, formatEther, parseEther } from 'viem';
import { WagmiProvider, useConnect, useConnection, useReadContract } from 'wagmi';
import { getWalletClient, switchChain } from 'wagmi/actions';
import { a, b, config, gold, network, silver, swap } from './config';

type Outcome = { kind: 'waiting' | 'done' | 'failed'; text: string; link?: string };

const queries = new QueryClient();

async function swapGold(user: Address, amountIn: bigint, minOut: bigint, show: (outcome: Outcome) => void) {
  show({ kind: 'waiting', text: 'Please sign in your wallet.' });
  await switchChain(config, { chainId: a.id });
  const client = (await getWalletClient(config, { chainId: a.id })).extend(superblockActions(network));

  const order = await client.sendOrder({
    ...swap,
    functionName: 'swap',
    args: [amountIn, minOut, user],
    spend: { token: gold.address, amount: amountIn },
    receive: { chainId: b.id, token: silver.address, atLeast: minOut },
    maxFee: amountIn / 100n,
  });
  const { xtId, returned } = await client.waitForOrder(order);

  const amountOut = decodeFunctionResult({ abi: swap.abi, functionName: 'swap', data: returned });
  const text = `You swapped ${shown(amountIn)} GOLD for ${shown(amountOut)} SILVER.`;
  show({ kind: 'done', text, link: explorerUrl(network, { xtId }) });

  // The balances change with the next blocks.
  await client.waitForXt({ xtId, until: 'INCLUDED' });
  await queries.invalidateQueries();
}

function explain(error: Error): string {
  if (error instanceof XtFailedError && error.revert?.errorName === 'BelowMinimum') {
    const [offered, wanted] = (error.revert.args as bigint[]).map(shown);
    return `The pool on rollup ${error.chainIds[0]} pays only ${offered} SILVER, and you asked for at least ${wanted}. `
      + 'Nothing was swapped.';
  }
  return error instanceof BaseError ? error.shortMessage : error.message;
}

function shown(amount: bigint): string {
  return Number(formatEther(amount)).toLocaleString('en-US', { maximumFractionDigits: 2 });
}

type AmountProps = { token: typeof gold | typeof silver; label: string; initial: string; user: Address };

function Amount({ token, label, initial, user }: AmountProps) {
  const { data } = useReadContract({ ...token, abi: erc20Abi, functionName: 'balanceOf', args: [user] });
  return (
    <label>
      <span>{label}</span>
      <span>Rollup {token.chainId}</span>
      <input name={token.symbol} defaultValue={initial} inputMode="decimal" pattern="\d+(\.\d+)?" required />
      <strong>{token.symbol}</strong>
      <span>You have <span id={token.symbol}>{data === undefined ? '…' : shown(data)}</span></span>
    </label>
  );
}

function SwapForm({ user }: { user: Address }) {
  const [outcome, show] = useState<Outcome>();
  const { mutate, isPending } = useMutation({
    mutationFn: (form: FormData) =>
      swapGold(user, parseEther(`${form.get('GOLD')}`), parseEther(`${form.get('SILVER')}`), show),
    // An order that the relayer refuses has no xT, so the link leads to the account.
    onError: (error) => show({ kind: 'failed', text: explain(error), link: explorerUrl(network, { address: user }) }),
  });
  return (
    <form onSubmit={(event) => { event.preventDefault(); mutate(new FormData(event.currentTarget)); }}>
      <Amount token={gold} label="You pay" initial="10" user={user} />
      <Amount token={silver} label="You get at least" initial="19" user={user} />
      <button disabled={isPending}>Swap</button>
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
