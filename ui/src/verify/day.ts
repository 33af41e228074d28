// The length of a day and the format of a time. The verifier is independent of the app, so it has its own.

export const DAY_MS = 24 * 60 * 60 * 1000;

const TIME_FORMAT = {
  year: "numeric",
  month: "short",
  day: "numeric",
  hour: "2-digit",
  minute: "2-digit",
  timeZoneName: "short",
} as const;

/** Day and time of day in the reader's zone, which it names. */
export const formatTime = (time: string, tag: string) => new Date(time).toLocaleString(tag, TIME_FORMAT);
