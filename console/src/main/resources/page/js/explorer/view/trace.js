// Draws an xT's call tree. The queue has decoded it, and all of its texts are untrusted.

import { fetchJson } from '../../http.js';
import { el } from '../../dom.js';
import { count, short } from '../../text.js';
import { pathOf } from '../paths.js';
import { inEther } from './amounts.js';
import { badge, hint, mono, panel } from './parts.js';

const OUTCOMES = {
  RETURNED: ['Returned', 'good'],
  REVERTED: ['Reverted', 'bad'],
  WAITING: ['Waiting', 'wait'],
  NO_CODE: ['No code', 'bad'],
};

/** Returns an xT's trace, `{ problem }` if it cannot be made, or null if the network does not trace. */
export const fetchTrace = (id) => fetchJson(`/api/v1/xts/${id}/trace`).catch(({ json, message }) => (
  json?.type === 'urn:superblock:problem:tracing-disabled' ? null : { problem: message }));

/** Says whether a trace has failed as the xT itself did, and not for a later state of the rollups. */
const reproduces = ({ reason: traced }, reason) =>
  !!traced && traced.revertData === reason?.revertData && traced.chains?.[0] === reason?.chains?.[0];

/** Names the call in which an xT failed: the stored one, or that of a trace which reproduces the failure. */
export function failedCallWords(trace, reason) {
  const call = reason?.failedCall ?? (trace && reproduces(trace, reason) ? trace.reason.failedCall : null);
  if (!call) return null;
  const inRoute = call.routeCall ? `, in call ${call.routeCall.number} of the route, ${call.routeCall.function}` : '';
  const name = `${call.contract ?? short(call.address)}.${call.function}`;
  return `${name} failed on rollup ${call.chainId}${inRoute}: ${call.error}`;
}

/** Says why a trace is not shown, or returns null. `reason` is that of an xT that has reverted. */
export function traceProblem(trace, reason) {
  if (trace.problem) return trace.problem;
  return reason?.cause === 'EXECUTION_FAILED' && trace.simulated && !reproduces(trace, reason)
    ? 'The rollups’ state has changed, so the xT no longer fails as it did.'
    : null;
}

export function tracePanel(trace, reason) {
  const problem = traceProblem(trace, reason);
  if (problem) return panel('trace', 'Trace', hint(`The trace is not available: ${problem}`));
  const list = el('ol', { class: 'trace' });
  const toggle = el('input', { type: 'checkbox', id: 'trace-full' });
  toggle.onchange = () => list.replaceChildren(...trace.calls.map((call) => callItem(call, toggle.checked)));
  toggle.onchange();
  return panel('trace', 'Trace',
    trace.simulated ? hint('This is a simulation on the latest blocks, whose state may have changed since.') : null,
    trace.calls.some(hasInternals) ? el('label', { class: 'quiet' }, toggle, ' Show the internals of the network’s contracts') : null,
    list,
    trace.truncated ? hint('The trace is too large, so some calls are missing.') : null);
}

const hasInternals = ({ steps }) => steps.some(({ internal, call }) => internal || (call && hasInternals(call)));

/** Replaces each internal step with its contents. */
const folded = (steps) => steps.flatMap((step) => (step.internal ? folded(step.call?.steps ?? []) : [step]));

function callItem(call, isFull, callersChain) {
  const { chainId, type, address, contract, value, outcome, result, steps } = call;
  const crosses = chainId !== callersChain;
  const notes = [type !== 'CALL' && type.toLowerCase(), value && inEther(BigInt(value))];
  return el('li', { 'data-crosses': crosses, 'data-outcome': outcome },
    el('p', {},
      crosses ? [badge(`Rollup ${chainId}`), ' '] : null,
      el('a', { class: 'mono', href: pathOf('address', address), title: address }, contract ?? short(address)),
      mono(`.${call.function}(${call.arguments})`), ' ',
      el('span', { class: 'quiet' }, [...notes, `${count(call.gasUsed)} gas`].filter(Boolean).join(', '))),
    el('ol', {},
      (isFull ? steps : folded(steps))
        .map((step) => (step.call ? callItem(step.call, isFull, chainId) : el('li', {}, mono(`emit ${step.event}`)))),
      outcome === 'RETURNED' && !result ? null : el('li', {}, badge(...OUTCOMES[outcome]), ' ', mono(result))));
}
