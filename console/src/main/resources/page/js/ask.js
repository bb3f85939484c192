// Calls the network's REST API.

const PATIENCE = 8000;

/** The answer's JSON; throws an Error with the service's own words for what is wrong, its `status` and `json`. */
export async function ask(url, body) {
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
  throw Object.assign(new Error(words), { status: answer.status, json });
}

/** Calls a rollup's JSON-RPC, and returns the result. Another team may run the node that answers. */
export async function askRollup(chain, method, ...params) {
  const answer = await ask(`/rpc/${chain}`, { jsonrpc: '2.0', id: 1, method, params });
  if (answer?.result === undefined) throw new Error(`rollup ${chain} refuses ${method}`);
  return answer.result;
}
