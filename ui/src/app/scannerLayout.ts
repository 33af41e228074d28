// Finds out what a scanner has read. It sends the positions of keys, for the country that it is set to, and the system
// turns them into characters for its own keyboard. If the two differ, a German keyboard turns lot LY26 into LZ26.

/** Whose characters are right: the system's, or those of an American keyboard, which is how scanners are delivered. */
export type ScannerLayout = "system" | "us";

/** A scan in both readings. That of the system is null if an input method or a dead key has taken any of its keys. */
export interface ScanReadings {
  system: string | null;
  us: string;
}

const STORAGE_KEY = "sealroad-scanner-layout";

/** The characters of an American keyboard other than letters, without and with Shift. */
const US_KEYS: Record<string, string> = {
  Digit1: "1!",
  Digit2: "2@",
  Digit3: "3#",
  Digit4: "4$",
  Digit5: "5%",
  Digit6: "6^",
  Digit7: "7&",
  Digit8: "8*",
  Digit9: "9(",
  Digit0: "0)",
  Backquote: "`~",
  Minus: "-_",
  Equal: "=+",
  BracketLeft: "[{",
  BracketRight: "]}",
  Backslash: "\\|",
  Semicolon: ";:",
  Quote: "'\"",
  Comma: ",<",
  Period: ".>",
  Slash: "/?",
  Space: "  ",
};

/** What a key means on an American keyboard; undefined for one that types nothing there. */
export function usCharacter({ code, key, shiftKey }: KeyboardEvent): string | undefined {
  const letter = /^Key([A-Z])$/.exec(code)?.[1];
  const both = letter ? letter.toLowerCase() + letter : US_KEYS[code];
  const typed = key.length === 1 ? key : undefined;
  if (!both || (typed && both.includes(typed))) return typed;
  return both[shiftKey ? 1 : 0];
}

export function rememberLayout(layout: ScannerLayout): void {
  localStorage.setItem(STORAGE_KEY, layout);
}

/** The layout that a scan proves: a web address reads as one in only one of them, and a barcode holds no umlaut. */
function provenLayout(system: string, us: string): ScannerLayout | null {
  const isAddress = (text: string) => /^https?:\/\//i.test(text);
  if (isAddress(system)) return "system";
  return isAddress(us) || /[^ -~]/.test(system) ? "us" : null;
}

/** The text of a scan; null if only the user can tell. */
export function scannedText({ system, us }: ScanReadings): string | null {
  if (system === null || system === us) return us;
  const proven = provenLayout(system, us);
  if (proven) rememberLayout(proven);
  const layout = localStorage.getItem(STORAGE_KEY);
  if (layout === null) return null;
  return layout === "us" ? us : system;
}
