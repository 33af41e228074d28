// Recognises what the ledger holds in place of a sealed place or text.

export const isToken = (value: unknown): value is `sealed:${string}` =>
  typeof value === "string" && /^sealed:[0-9a-f]{40}$/.test(value);
