// Navigates to /search by script, because the content security policy blocks form submission.

import { byId } from '../dom.js';

export function offerSearch() {
  byId('search').addEventListener('submit', (event) => {
    event.preventDefault();
    location.assign(`/search?${new URLSearchParams({ q: byId('search-text').value.trim() })}`);
  });
}
