// What the services' health checks say about the network's progress.

/** Keeps each service's last answer. An action without `health` means that none came. */
export function progress(state, action) {
  if (action.type === 'configured') return {};
  if (action.type !== 'progress') return state;
  const checks = action.health?.components;
  const reasons = checks
    ? Object.values(checks).filter((check) => check?.status === 'DOWN').map(reasonOf)
    : ['its health check does not answer'];
  return { ...state, [action.id]: { reasons, broken: checks?.brokenXts?.details?.count ?? 0 } };
}

// Another team may run a sequencer, and its words must not fill the page.
const reasonOf = (check) => String(check.details?.reason ?? 'a check fails').slice(0, 500);

/** Says in sentences what keeps users from trading. */
export const troubles = (state) =>
  Object.entries(state).flatMap(([id, { reasons }]) => reasons.slice(0, 5).map((reason) => `${id}: ${reason}`));

export const brokenXts = (state) => state['xt-queue-service']?.broken ?? 0;
