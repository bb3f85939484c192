// Submits a demo xT (devnet only). The devnet signs it with a well-known key, and this page sends it to the queue.

import { fetchJson } from '../http.js';
import { byId, el, set, text } from '../dom.js';
import { short } from '../text.js';

export async function offerDemos(store) {
  const demos = await fetchJson('/api/v1/demos').catch(() => null);
  if (!demos) return void setTimeout(() => offerDemos(store), 5000);
  const select = byId('demo-name');
  select.replaceChildren(...demos.map((demo) => el('option', { value: demo.name, title: demo.description }, demo.name)));
  const form = byId('demo');
  form.hidden = false;
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    const button = byId('demo-send');
    // Use aria-disabled, because a disabled button loses keyboard focus.
    if (button.getAttribute('aria-disabled') === 'true') return;
    set(button, 'aria-disabled', 'true');
    try {
      const demo = demos.find((each) => each.name === select.value);
      say(`Signing ${demo.name}…`);
      const request = await fetchJson(`/api/v1/demos/${encodeURIComponent(demo.name)}`, {});
      const receipt = await fetchJson('/api/v1/xts', request);
      store.dispatch({ type: 'xt/own', xtId: receipt.xtId, label: `your ${demo.name}` });
      say(`You sent ${demo.name} as ${short(receipt.xtId)}: ${demo.description}.`, 'good');
    } catch (failure) {
      say(`The xT was not sent: ${failure.message}`, 'bad');
    } finally {
      set(button, 'aria-disabled', null);
    }
  });
}

function say(words, tone = 'plain') {
  const status = byId('demo-status');
  status.hidden = false;
  set(status, 'data-tone', tone);
  text(status, words);
}
