// Calls the network's REST API.

const PATIENCE = 8000;

/** The answer's JSON; throws an Error with the service's own words for what is wrong. */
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
  if (!answer.ok) throw new Error(json?.detail ?? json?.title ?? `the network answers ${answer.status}`);
  return json;
}
