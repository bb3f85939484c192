// Connection state of each service.

/** Lists the services in a /api/v1/network response, including the separately reported relayer. */
export function servicesOf(network) {
  const relayer = network.relayer ? [{ name: 'relayer-service', kind: 'RELAYER' }] : [];
  return [...network.services, ...relayer]
    .map(({ name, kind, chainId }) => ({ id: name, label: name, kind: kind.toLowerCase(), chain: chainId }));
}

export function services(state, action) {
  switch (action.type) {
    case 'configured':
      return Object.fromEntries(action.services.map((each) => [each.id, { ...each, status: 'connecting', since: action.at }]));
    case 'service/state':
      return withStatus(state, action);
    default:
      return state;
  }
}

function withStatus(state, { id, status, at }) {
  const known = state[id];
  if (!known || known.status === status) return state;
  return { ...state, [id]: { ...known, status, since: at } };
}

/** Returns what the page knows of a service: `connecting`, `live`, `held`, `lost` or `unknown`. */
export function statusOf({ services, progress, isOffline }, id) {
  if (isOffline) return 'unknown';
  return services[id]?.status === 'live' && progress[id]?.reasons.length > 0 ? 'held' : services[id]?.status;
}

/** Summarizes the services' status for the page header. */
export function summary(state, troubles = []) {
  const all = Object.values(state);
  const lost = all.filter((each) => each.status === 'lost');
  const live = all.filter((each) => each.status === 'live');
  if (lost.length > 0)
    return {
      tone: 'bad',
      text: lost.length === 1 ? `${lost[0].label} unreachable` : `${lost.length} of ${all.length} services unreachable`,
    };
  if (troubles.length > 0) return { tone: 'bad', text: 'the network is held up' };
  if (live.length === all.length) return { tone: 'good', text: `all ${all.length} services live` };
  return { tone: 'wait', text: `connecting, ${live.length} of ${all.length}` };
}

/** Returns the screen reader announcement for a change in connection state, or null. */
export function announcement(before, after) {
  for (const service of Object.values(after)) {
    const was = before[service.id]?.status;
    if (was === service.status) continue;
    if (service.status === 'lost') return `${service.label} is unreachable`;
    if (service.status === 'live' && was === 'lost') return `${service.label} is back`;
  }
  return null;
}
