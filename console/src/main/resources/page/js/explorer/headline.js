// Builds an xT's one-sentence summary for the live page, without any request. summary.js describes the parts.

import { plural } from '../text.js';
import { wordOf } from './abi.js';
import { messagesOf } from './messages.js';
import { sponsoredTxOf, onlyCarries, ordersIn, say, transactionsOf } from './summary.js';
import { heldOn, isEther, nameOf } from './tokens.js';

const LIST = new Intl.ListFormat('en-GB');

/**
 * @param legs the response of /calls, if the xT has results
 * @param names the token metadata that the console fetched
 */
export function headlineOf(report, legs, names) {
  const parts = legs && report.results && report.status !== 'BROKEN' ? ofResults(report, legs) : ofSigners(report);
  return parts.map((part) => {
    const { token } = part;
    const metadata = token && names.find(({ chain, address }) => chain === token.home && address === token.address);
    return token ? { ...part, token: { ...token, ...nameOf(token, metadata?.symbol, metadata?.decimals) } } : part;
  });
}

/** Until the commit, only the signers and the rollups are public. */
function ofSigners({ users, signers, chains }) {
  const [account, ...others] = users ?? signers;
  const more = others.length > 0 ? ` and ${plural(others.length, 'other')}` : '';
  return say`${{ account }}${more} ${users ? 'used a relayer' : 'signed an xT'} for rollups ${LIST.format(chains.map(String))}.`;
}

function ofResults(report, legs) {
  const messages = messagesOf(report.results, legs);
  const steps = messages.filter(({ kind, createsWrapper }) => kind === 'message' || (kind === 'call' && !createsWrapper));
  const step = steps.find(({ sent }) => sent) ?? steps[0];
  const transactions = transactionsOf(report, legs);
  if (!step) return withoutSteps(report, transactions, messages.filter(({ kind }) => kind === 'view'));
  const { subject, actor } = whoSent(step, steps, transactions);
  const response = messages.find(({ call }) => call?.key === step.key);
  const more = steps.length > 1 ? ` It has ${plural(steps.length - 1, 'more step')}.` : '';
  return say`${subject} ${deed(step, response, actor)}${proceeds(response, actor)}.${more}`;
}

function withoutSteps(report, transactions, [view, ...others]) {
  const sponsoredTx = sponsoredTxOf(report, transactions);
  const start =
    sponsoredTx ? say`${{ account: sponsoredTx.from }} sent a transaction on ${sponsoredTx.chain}.` : ofSigners(report);
  if (!view) return start;
  const { selector, sender, source } = view;
  const more = others.length > 0 ? `, and ${plural(others.length, 'more view')}` : '';
  return say`${start} It fetched ${{ selector }} from ${{ account: sender, chain: source }} on ${source}${more}.`;
}

/** Returns the `actor` who signed the order or transaction, and a `subject` that also names an intermediary app. */
function whoSent(step, steps, transactions) {
  const at = (account) => ({ account, chain: step.source });
  const transaction = transactions.find(({ chain, index }) => chain === step.source && index === step.writtenIn);
  const orders = transaction ? ordersIn(transaction) : [];
  if (!transaction || transaction.logsCut || orders.length > 1 || onlyCarries(transaction, transaction.contracts)) {
    return { subject: at(step.sender), actor: step.sender };
  }
  // Trust the order only in a direct call to Orders: another contract could mix anyone's order with its own calls.
  const order = orders.find(({ contract }) => contract === transaction.to);
  const actor = order?.user ?? transaction.from;
  const isExecutor = order && order.app === step.carrier && steps.length === 1;
  return { subject: isExecutor || actor === step.sender ? at(actor) : say`For ${at(actor)}, ${at(step.sender)}`, actor };
}

function deed(step, response, actor) {
  const { kind, source, destination, sent, label, receiver, selector, calls = [] } = step;
  const to = (account) => (account === actor ? 'itself' : { account, chain: destination });
  const way = say`from ${source} to ${to(receiver)} on ${destination}`;
  // The label is untrusted, so show only a single quoted word, which cannot spoof the sentence.
  if (kind === 'message') return say`sent a message${/^\w{1,24}$/.test(wordOf(label) ?? '') ? ` “${wordOf(label)}”` : ''} ${way}`;
  if (!sent) return say`sent a call of ${{ selector }} ${way}`;
  if (calls.length > 1) {
    return say`sent ${sent} ${way} for ${{ selector }} and ${plural(calls.length - 1, 'more call')}`;
  }
  const arrival = say`, as ${{ token: heldOn(destination, sent.token) }}`;
  if (step.isTransfer) return say`sent ${sent} ${way}${sent.token.movesItself ? '' : arrival}`;
  const exchange = response?.exchanges?.[0];
  if (!exchange) return say`sent ${sent} ${way} for ${{ selector }}${isEther(sent.token) ? arrival : ''}`;
  const paid = { amount: exchange.paid, token: { home: destination, address: exchange.paidToken } };
  return say`sent ${sent} from ${source} to a reserve on ${destination}, which reports paying ${paid} to ${{ account: exchange.to }}`;
}

function proceeds(response, actor) {
  if (!response?.returned) return '';
  const { returned, paid, destination } = response;
  if (paid === actor) return say`, and ${returned} came back`;
  return say`, and ${returned} went to ${paid ? say`${{ account: paid }} on ` : ''}${destination}`;
}
