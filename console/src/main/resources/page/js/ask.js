// Calls the network's REST API.

const PATIENCE = 8000;

/**
 * The answer's JSON; throws an Error with the service's own words for what is wrong, its `status` and `json`.
 * While the network is overloaded it backs off as the SDKs do, and at last throws the refusal.
 */
export async function ask(url, body) {
  const end = performance.now() + PATIENCE;
  for (let spread = 1000; ; spread *= 2) {
    try {
      return await askOnce(url, body);
    } catch (failure) {
      const pause = failure.retryAfter * 1000 + Math.random() * spread;
      if (failure.json?.type !== 'urn:superblock:problem:overloaded' || performance.now() + pause > end) throw failure;
      await new Promise((resume) => setTimeout(resume, pause));
    }
  }
}

async function askOnce(url, body) {
  const request = { signal: AbortSignal.timeout(PATIENCE), cache: 'no-store' };
  if (body !== undefined) {
    request.method = 'POST';
    request.headers = { 'Content-Type': 'application/json' };
    request.body = JSON.stringify(body);
  }
  let answer;
  try {
    answer = await fetch(url, request);
  } catch (failure) {
    const why = failure.name === 'TimeoutError' ? 'does not answer in time' : 'cannot be reached';
    throw new Error(`the network ${why}`);
  }
  const json = await answer.json().catch(() => null);
  if (answer.ok) return json;
  const words = json?.detail ?? json?.title ?? `the network answers ${answer.status}`;
  const retryAfter = Math.max(1, Number(answer.headers.get('Retry-After')) || 0);
  throw Object.assign(new Error(words), { status: answer.status, json, retryAfter });
}

/** Calls a rollup's JSON-RPC, and returns the result. Another team may run the node that answers. */
export async function askRollup(chain, method, ...params) {
  const answer = await ask(`/rpc/${chain}`, { jsonrpc: '2.0', id: 1, method, params });
  if (answer?.result === undefined) throw new Error(`rollup ${chain} refuses ${method}`);
  return answer.result;
}
