// Deposits GOLD from rollup A into an ERC-4626 vault on B with a key, and redeems it with an order.
import { erc20Abi, formatEther, parseEther } from 'viem';
import { A, B, a, b, bridge, deploy, me, read, readJson } from '../devnet.mjs';

const { gold } = readJson('web/deployment.json');
const vault = await deploy(b, 'Vault', await read(b, bridge, 'wrapperOf', A, gold));
const balance = () => read(a, { address: gold, abi: erc20Abi }, 'balanceOf', me);

const deposit = await a.buildRoute({
  chainId: B, spend: { token: gold, amount: parseEther('20') },
  calls: ({ account, token, amount }) => [
    { to: vault.address, abi: vault.abi, functionName: 'deposit', args: [amount, account], token },
  ],
});
await a.sendXtSync({ calls: [deposit.call()] });
const shares = await read(b, vault, 'balanceOf', await a.getRemoteAccount());
console.log(`Your account on rollup ${B} holds ${formatEther(shares)} shares.`);
const before = await balance();

const redemption = await a.buildRoute({
  chainId: B, returnToken: gold,
  calls: ({ account }) => [
    { to: vault.address, abi: vault.abi, functionName: 'redeem', args: [shares, account, account] },
  ],
});
const { result: [redeemed], fee } = await a.quoteOrder(redemption.order(1n));
const order = await a.sendOrder({ ...redemption.order(redeemed - fee), maxFee: fee });
await a.waitForOrder(order);
const received = await balance() - before;
console.log(`${formatEther(redeemed)} GOLD came home, and you got ${formatEther(received)} after the fee.`);
