// State of the services' progress health checks.

/** Stores each service's last health response. An action without `health` means no response. */
export function progress(state, action) {
  if (action.type === 'configured') return {};
  if (action.type !== 'progress') return state;
  const checks = action.health?.components;
  const reasons = checks
    ? Object.values(checks).filter((check) => check?.status === 'DOWN').map(reasonOf)
    : ['its health check does not respond'];
  return { ...state, [action.id]: { reasons, broken: checks?.brokenXts?.details?.count ?? 0 } };
}

// Truncate the reason, so that a third-party sequencer cannot flood the page.
const reasonOf = (check) => String(check.details?.reason ?? 'a check fails').slice(0, 500);

/** Lists the health problems that keep users from trading. */
export const troubles = (state) =>
  Object.entries(state).flatMap(([id, { reasons }]) => reasons.slice(0, 5).map((reason) => `${id}: ${reason}`));

export const brokenXts = (state) => state['xt-queue-service']?.broken ?? 0;
