// Shows what an xT did, in plain words.

import { el } from '../../dom.js';
import { count } from '../../text.js';
import { pathOf } from '../paths.js';
import { summarize } from '../summary.js';
import { ETHER, exactly, roughly } from '../tokens.js';
import { rpc } from './amounts.js';
import { addressLink, functionWords, hint, panel } from './parts.js';
import { wasCommitted } from './xts.js';

/** Returns a fixed summary for an xT without usable execution results, and null otherwise. */
export function withoutResults({ status, final, results }) {
  if (status === 'BROKEN') return 'This xT committed, but a rollup has lost its leg. Only the other legs took effect.';
  if (wasCommitted(status)) return results ? null : 'This xT has committed. Its results have not arrived yet.';
  return final ? 'This xT did not commit, so it moved no tokens and cost no fee.' : 'This xT has not committed, so it has moved no tokens yet.';
}

export const shortSummary = (words) => panel('summary', null, el('p', { class: 'sentence' }, words));

export async function fullSummary(report, legs) {
  const { sentences, notes } = await summarize(report, legs, rpc);
  const draw = (parts) => drawSentence(parts, legs);
  return panel('summary', null,
    sentences.map((parts) => el('p', { class: 'sentence' }, draw(parts))), notes.map((parts) => hint(...draw(parts))));
}

export const drawSentence = (parts, legs = []) => parts.flatMap((part) => drawPart(part, legs));

function drawPart(part, legs) {
  if (typeof part === 'string') return part;
  const { account, chain, amount, token } = part;
  if (account) return addressLink(account, legs.find((leg) => String(leg.chainId) === chain)?.contracts);
  if (!token) return functionWords(part.selector);
  if (amount === undefined) return tokenLink(token);
  return token.symbol
    ? el('strong', { title: exactly(amount, token.decimals) }, `${roughly(amount, token.decimals)} `, tokenLink(token))
    : [el('strong', {}, count(amount)), amount === 1n ? ' unit of ' : ' units of ', tokenLink(token)];
}

function tokenLink({ address, home, symbol, isWrapper }) {
  if (address === ETHER) return symbol;
  if (!symbol) return el('span', {}, isWrapper ? 'wrapped ' : '', addressLink(address));
  return el('a', { href: pathOf('address', address), title: `${isWrapper ? 'It wraps ' : ''}${address} on rollup ${home}` }, symbol);
}
