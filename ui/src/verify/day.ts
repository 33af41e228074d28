// The length of a day in UTC. The verifier is independent of the app, so it has its own.

export const DAY_MS = 24 * 60 * 60 * 1000;
