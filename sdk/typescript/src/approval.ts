import {
  type Account, type Address, BaseError, type Client, type Hash, type PublicClient, type Transaction,
  encodeFunctionData, erc20Abi, maxUint256, toHex, zeroHash,
} from 'viem';
import { getCapabilities, signTypedData, writeContract } from 'viem/actions';
import { getAction } from 'viem/utils';
import { WalletError } from './errors.js';
import { ordersAbi } from './generated.js';
import { type Allowance, type Approval, findPermit, takesPermit } from './permit.js';
import { abortable, absent, keySignature, kindOf, poll } from './wallet.js';

/** A permit stays valid this long after its first order's deadline, so that later orders can reuse it. */
const SHARED_SECONDS = 3600n;
const MAX_REMEMBERED = 1000;

type Need = Allowance & { account: Account; amount: bigint; deadline: bigint; signal: AbortSignal };

/**
 * Tracks, for each token and owner, the last pending request to approve Permit2, and the total amount that the pending
 * orders need.
 */
const asking = new Map<string, { done: Promise<unknown>; amount: bigint }>();
/**
 * Caches the last signed permit for each token and owner, so that later orders can reuse it. Its allowance is not
 * visible on chain until the first order with that permit has run.
 */
const permits = new Map<string, Approval>();

/**
 * Gets the user's approval for Permit2 to spend the token, unless the allowance already suffices. The approval is
 * unlimited, which is safe because Permit2 needs the user's signature for each transfer. Concurrent orders wait for
 * each other here, so that the wallet prompts only once.
 */
export async function allowPermit2(wallet: Client, rollup: PublicClient, need: Need): Promise<Approval | undefined> {
  const key = [rollup.transport.url, need.token, need.owner].join().toLowerCase();
  const before = asking.get(key);
  const amount = need.amount + (before?.amount ?? 0n);
  const work = abortable(async () => {
    await before?.done;
    const known = permits.get(key);
    if (known && known.deadline >= need.deadline && await takesPermit(rollup, need, known)) return known;
    permits.delete(key);
    if (await allowanceOf(rollup, need) >= amount) return undefined;
    await requireTokens(rollup, need);
    const approval = await askWallet(wallet, rollup, { ...need, amount });
    if (approval) permits.set(key, approval);
    if (permits.size > MAX_REMEMBERED) permits.delete(permits.keys().next().value!);
    return approval;
  }, need.signal);
  const done = Promise.allSettled([before?.done, work]).then(() => {
    if (asking.get(key)?.done === done) asking.delete(key);
  });
  asking.set(key, { done, amount });
  return work;
}

/**
 * Has a smart wallet allow its orders to use its accounts on other rollups, unless it has. A key's signature needs no
 * such permission.
 */
export async function allowAccountAccess(wallet: Client, rollup: PublicClient, address: Address, need: Need) {
  const { account, owner, signal } = need;
  const orders = { address, abi: ordersAbi };
  const hasAccess = () => rollup.readContract({ ...orders, functionName: 'hasAccountAccess', args: [owner] });
  if (await hasAccess()) return;
  let refusal: Error | undefined;
  signal.throwIfAborted();
  // A Safe returns no transaction hash, so wait for the permission itself.
  getAction(wallet, writeContract, 'writeContract')({
    ...orders, account, chain: wallet.chain, functionName: 'setAccountAccess', args: [true],
  }).catch((error) => { refusal = error; });
  await poll(async () => {
    if (await hasAccess()) return true;
    if (!refusal) return false;
    throw new WalletError('not-approved', 'The wallet has not allowed orders to use its remote account.', refusal);
  }, signal);
}

/**
 * Asks the wallet to let Permit2 spend the token: with a signed permit if possible, or else with an `approve`
 * transaction. Smart wallets always use `approve`, because few tokens accept a contract's signature in a permit.
 */
async function askWallet(wallet: Client, rollup: PublicClient, need: Need): Promise<Approval | undefined> {
  const kind = await kindOf(rollup, need.owner);
  const permit = kind !== 'contract' && await findPermit(rollup, need, need.deadline + SHARED_SECONDS);
  if (permit) {
    need.signal.throwIfAborted();
    const signature = keySignature(await signTypedData(wallet, { account: need.account, ...permit.typedData }));
    const approval = signature && { ...permit.terms, signature };
    if (approval && await takesPermit(rollup, need, approval)) return approval;
  }
  if (await allowanceOf(rollup, need) >= need.amount) return undefined;
  const values = await approvalsFor(rollup, need, 'Permit2', [maxUint256, need.amount]);
  if (!permit && kind === 'plain') await requireEther(wallet, rollup, need);
  for (const value of values) await approve(wallet, rollup, need, value);
  return undefined;
}

/**
 * Lists the amounts of the ERC-20 `approve` calls to send. USDT needs a reset to zero before a new allowance.
 *
 * @param spenderName what an error calls the spender
 * @param wanted the allowances to try, in this order
 */
export async function approvalsFor(
  rollup: PublicClient,
  need: Allowance,
  spenderName: string,
  wanted: bigint[],
): Promise<bigint[]> {
  const old = await allowanceOf(rollup, need);
  let cause: BaseError | undefined;
  const takes = (...args: [Address, bigint]) => rollup.call({
    account: need.owner, to: need.token, data: encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args }),
  }).then(({ data }) => data !== zeroHash, (error) => {
    cause ??= error;
    return absent(error);
  });
  // Tokens like USDT only accept a new allowance if the old one is zero. Simulating `approve` for a random spender,
  // whose allowance is zero, shows whether resetting the allowance first would help.
  const stranger = toHex(crypto.getRandomValues(new Uint8Array(20)));
  for (const value of wanted) {
    if (await takes(need.spender, value)) return [value];
    if (old > 0n && await takes(need.spender, 0n) && await takes(stranger, value)) return [0n, value];
  }
  const why = cause?.shortMessage ?? 'It returns false.';
  throw new WalletError('token-refused', `The token refuses to approve ${spenderName}. ${why}`, cause);
}

/**
 * Sends an `approve` transaction, and polls until the allowance has changed. Waiting for a receipt would be unreliable:
 * a Safe wallet returns no transaction hash, and a sped-up transaction gets a new one.
 */
async function approve(wallet: Client, rollup: PublicClient, need: Need, value: bigint) {
  const { account, token: address, spender, amount, chainId, signal } = need;
  let hash: Hash | undefined;
  let refusal: Error | undefined;
  let sent: Transaction | undefined;
  signal.throwIfAborted();
  getAction(wallet, writeContract, 'writeContract')({
    account, chain: wallet.chain, address, abi: erc20Abi, functionName: 'approve', args: [spender, value],
  }).then((response) => { hash = response; }, (error) => { refusal = error; });

  await poll(async () => {
    sent ??= hash && await rollup.getTransaction({ hash }).catch(absent);
    const hasEnded = sent && await rollup.getTransactionCount({ address: sent.from }) > sent.nonce;
    const allowed = await allowanceOf(rollup, need);
    if (value === 0n ? allowed === 0n : allowed >= amount) return true;
    if (refusal) {
      const why = refusal instanceof BaseError ? refusal.shortMessage : refusal.message;
      throw new WalletError('not-approved', `${needsApproval(need)} The wallet has not sent it: ${why}`, refusal);
    }
    if (hasEnded) {
      throw new WalletError('not-approved', `On rollup ${chainId} the approval failed, was cancelled or was lowered. `
        + `Permit2 may move ${allowed}, and needs ${amount}.`);
    }
    return false;
  }, signal);
}

async function requireTokens(rollup: PublicClient, { token: address, owner, amount, chainId }: Need) {
  const balance = await rollup.readContract({ address, abi: erc20Abi, functionName: 'balanceOf', args: [owner] });
  if (balance < amount) {
    throw new WalletError('too-few-tokens', `The order needs ${amount}, and you have ${balance} on rollup ${chainId}.`);
  }
}

/** Throws if the user has no ether for gas, unless the wallet is a smart account or supports a paymaster. */
async function requireEther(wallet: Client, rollup: PublicClient, need: Need) {
  const { account, owner: address, chainId } = need;
  if (account.type === 'smart' || await rollup.getBalance({ address }) > 0n) return;
  const can = account.type === 'json-rpc' && await getCapabilities(wallet, { account, chainId }).catch(() => undefined);
  if (can && can.paymasterService?.supported) return;
  throw new WalletError('no-ether', `${needsApproval(need)} You have none there.`);
}

function needsApproval({ chainId }: Need): string {
  return `This token takes no permit from this wallet. It needs an approval, which costs ether on rollup ${chainId}.`;
}

function allowanceOf(rollup: PublicClient, { token: address, owner, spender }: Allowance): Promise<bigint> {
  return rollup.readContract({ address, abi: erc20Abi, functionName: 'allowance', args: [owner, spender] });
}
