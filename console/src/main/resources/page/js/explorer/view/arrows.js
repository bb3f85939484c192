// Draws the calls and messages between rollups as a sequence diagram.

import { el, hidden } from '../../dom.js';
import { short } from '../../text.js';
import { wordOf } from '../abi.js';
import { inTokens } from './amounts.js';
import { addressLink, bytes, details, facts, functionWords, mono, pairsOfCall, rollupOf } from './parts.js';

/** @param legs the response of /calls; each leg gets a lifeline in the sequence diagram */
export function arrows(legs, messages) {
  const chains = legs.map((leg) => String(leg.chainId));
  const contractsOn = (chain) => legs[chains.indexOf(chain)].contracts;
  const diagram = el('div', { class: 'diagram' },
    el('div', { class: 'diagram-head' }, chains.map((chain) => el('span', {}, el('strong', {}, `Rollup ${chain}`)))),
    el('ol', {}, messages.map((message, index) => {
      const [from, to] = [chains.indexOf(message.source), chains.indexOf(message.destination)];
      const sender = addressLink(message.sender, contractsOn(message.source));
      const receiver = addressLink(message.receiver, contractsOn(message.destination));
      const row = el('li', { class: 'hop', 'data-kind': message.kind, 'data-way': from < to ? 'right' : 'left' },
        el('div', { class: 'hop-words' },
          hidden(`From rollup ${message.source} to rollup ${message.destination}: `),
          el('p', { class: 'hop-title' }, titleOf(message, rollupOf(legs[to]))),
          el('p', { class: 'hop-ends' }, sender, ' to ', receiver)),
        el('span', { class: 'arrow', 'aria-hidden': 'true' }),
        content(message, index, rollupOf(legs[to])));
      row.style.setProperty('--left', Math.min(from, to));
      row.style.setProperty('--span', Math.abs(from - to));
      return row;
    })));
  diagram.style.setProperty('--rollups', chains.length);
  return el('div', { class: 'scrolls' }, diagram);
}

function titleOf(message, destination) {
  const name = functionWords(message.selector);
  const label = message.label === '0x' ? null : mono(wordOf(message.label) ?? short(message.label));
  switch (message.kind) {
    case 'call':
      if (message.createsWrapper) return 'Introduction of a token';
      return message.isTransfer ? 'Transfer of tokens' : ['Call of ', name, message.sent ? ', with tokens' : null];
    case 'return':
      if (message.isTransfer) return 'Transfer accepted';
      return ['Return from ', name, message.returned || message.unspent ? ', with tokens' : null];
    case 'view':
      return ['Result of the view ', name];
    case 'minimum':
      return [addressLink(message.account), ' must receive at least ', inTokens(message.atLeast, message.token, destination)];
    case 'missing':
      return ['Message ', label, ' never came'];
    default:
      return ['Message ', label];
  }
}

function content(message, index, destination) {
  if (message.kind === 'minimum' || message.kind === 'missing' || message.data === '0x') return null;
  const pairs = message.kind === 'call' && !message.isPayload ? pairsOfCall(message.receiver, message.data, destination) : [];
  if (message.kind === 'view') pairs.push(['request', bytes(message.callData)]);
  if (message.kind === 'message') pairs.push(['session', String(message.sessionId)]);
  return details(`message-${index}`, 'Data', facts([...pairs, ['data', bytes(message.data)]]));
}
