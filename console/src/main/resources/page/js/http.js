// Calls the network's REST API.

const TIMEOUT = 8000;

/**
 * Returns the response's JSON, or throws an Error with the service's message, `status` and `json`. While the network is
 * overloaded, retries with the SDKs' backoff until the timeout, then throws the last error.
 */
export async function fetchJson(url, body) {
  const end = performance.now() + TIMEOUT;
  for (let spread = 1000; ; spread *= 2) {
    try {
      return await fetchOnce(url, body);
    } catch (failure) {
      const pause = failure.retryAfter * 1000 + Math.random() * spread;
      if (failure.json?.type !== 'urn:superblock:problem:overloaded' || performance.now() + pause > end) throw failure;
      await new Promise((resume) => setTimeout(resume, pause));
    }
  }
}

async function fetchOnce(url, body) {
  const request = { signal: AbortSignal.timeout(TIMEOUT), cache: 'no-store' };
  if (body !== undefined) {
    request.method = 'POST';
    request.headers = { 'Content-Type': 'application/json' };
    request.body = JSON.stringify(body);
  }
  let response;
  try {
    response = await fetch(url, request);
  } catch (failure) {
    const why = failure.name === 'TimeoutError' ? 'does not respond in time' : 'cannot be reached';
    throw new Error(`the network ${why}`);
  }
  const json = await response.json().catch(() => null);
  if (response.ok) return json;
  const words = json?.detail ?? json?.title ?? `the network responded with ${response.status}`;
  const retryAfter = Math.max(1, Number(response.headers.get('Retry-After')) || 0);
  throw Object.assign(new Error(words), { status: response.status, json, retryAfter });
}

/** Calls a rollup's JSON-RPC, and returns the result. The responding node may be third-party. */
export async function callRollup(chain, method, ...params) {
  const response = await fetchJson(`/rpc/${chain}`, { jsonrpc: '2.0', id: 1, method, params });
  if (response?.result === undefined) throw new Error(`rollup ${chain} refuses ${method}`);
  return response.result;
}
