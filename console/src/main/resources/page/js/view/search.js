// Sends the search box to /search. The content security policy lets no form submit itself.

import { byId } from '../dom.js';

export function offerSearch() {
  byId('search').addEventListener('submit', (event) => {
    event.preventDefault();
    location.assign(`/search?${new URLSearchParams({ q: byId('search-text').value.trim() })}`);
  });
}
