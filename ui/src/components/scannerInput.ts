// Distinguishes barcode scanner input from keyboard shortcuts by timing. A scanner types faster than people, so a key
// counts as a shortcut only if no other comes shortly before or after it.

/** Longest pause between two characters of a scan, in milliseconds. People type slower, even in a hurry. */
export const MAX_SCAN_GAP_MS = 60;

let totalKeyPresses = 0;
let lastPressTime = Number.NEGATIVE_INFINITY;
let followsQuickly = false;
let watcherCount = 0;

export function isCharacter(event: KeyboardEvent): boolean {
  return event.key.length === 1 && !event.ctrlKey && !event.metaKey && !event.altKey && !event.repeat;
}

/** How the GS1 group separator is written in a field. */
export const GROUP_SEPARATOR = "<GS>";

/** A scanner types the group separator, ASCII 29, as Ctrl+], which a field would drop. */
export function isSeparator(event: Pick<KeyboardEvent, "key" | "code" | "ctrlKey" | "altKey">): boolean {
  return event.ctrlKey && !event.altKey && (event.key === "]" || event.code === "BracketRight");
}

function recordKeyPress(event: KeyboardEvent): void {
  if (!isCharacter(event)) return;
  followsQuickly = event.timeStamp - lastPressTime < MAX_SCAN_GAP_MS;
  lastPressTime = event.timeStamp;
  totalKeyPresses += 1;
}

/** Forgets the latest key press, for tests. */
export function resetKeyTiming(): void {
  lastPressTime = Number.NEGATIVE_INFINITY;
}

/** Observes all key presses in the capture phase, until the returned function is called. */
export function watchKeys(): () => void {
  watcherCount += 1;
  if (watcherCount === 1) window.addEventListener("keydown", recordKeyPress, true);
  return () => {
    watcherCount -= 1;
    if (watcherCount === 0) window.removeEventListener("keydown", recordKeyPress, true);
  };
}

/** Runs the action `wait` milliseconds after the latest key press, unless that key is part of a scan. */
export function runUnlessScan(wait: number, act: () => void): void {
  if (followsQuickly) return;
  const pressCount = totalKeyPresses;
  const alone = () => totalKeyPresses === pressCount;
  // Key events may be queued behind slow work when the timer fires, so yield once more before deciding.
  setTimeout(() => alone() && setTimeout(() => alone() && act(), 0), wait);
}
