// Borrows WETH on rollup B's Morpho Blue against GOLD from A with one order. Then repays and withdraws with a key.
import { erc20Abi, formatEther, parseEther } from 'viem';
import { A, B, a, b, bridge, me, read, readJson, write, writeXt } from '../devnet.mjs';
import { openMorpho } from '../morpho.mjs';

const { gold, weth } = readJson('web/deployment.json');
const loanToken = { address: weth, abi: readJson('out/Weth.sol/Weth.json').abi };
await write(b, { ...loanToken, value: parseEther('11') }, 'deposit');
const { morpho, market, id } = await openMorpho(b, loanToken, gold);
const onMorpho = (functionName, ...args) => ({ to: morpho.address, abi: morpho.abi, functionName, args });
const loan = parseEther('0.05');

const borrow = await a.buildRoute({
  chainId: B, spend: { token: gold, amount: parseEther('10') },
  deliver: { token: gold }, returnHome: B, returnToken: weth,
  calls: ({ account, token, amount }) => [
    { ...onMorpho('supplyCollateral', market, amount, account, '0x'), token },
    onMorpho('borrow', market, loan, 0n, account, account),
  ],
});
console.log(`You sign: ${borrow.steps.map((step) => step.functionName).join(', ')}.`);
const { fee } = await a.quoteOrder(borrow.order(loan));
await a.waitForOrder(await a.sendOrder({ ...borrow.order(loan), maxFee: fee }));

const wethOnA = await read(a, bridge, 'wrapperOf', B, weth);
const held = await read(a, { address: wethOnA, abi: erc20Abi }, 'balanceOf', me);
console.log(`One xT has brought ${formatEther(held)} WETH to rollup ${A}.`);

// The loan bears interest, so the borrower needs a little more than it has borrowed.
await write(b, loanToken, 'approve', bridge.address, loan);
await writeXt(b, bridge, 'send', A, weth, loan, me);

const [, shares, collateral] = await read(b, morpho, 'position', id, await a.getRemoteAccount());
const repay = await a.buildRoute({
  chainId: B, spend: { token: wethOnA, amount: loan * 101n / 100n }, proceedsToken: gold, returnToken: gold,
  calls: ({ account, token }) => [
    { ...onMorpho('repay', market, 0n, shares, account, '0x'), token },
    onMorpho('withdrawCollateral', market, collateral, account, account),
  ],
});
const { results: [[returned]] } = await a.quoteXt({ calls: [repay.call(1n)] });
await a.sendXtSync({ calls: [repay.call(returned)] });

const [, debt, left] = await read(b, morpho, 'position', id, repay.account);
console.log(`${formatEther(returned)} GOLD came home. The debt is ${debt}, and the collateral is ${left}.`);
