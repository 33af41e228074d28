// Passes a file that the app has made to the verification page, as if the user had dropped it there.

import { routeUrl } from "../navigation/route";

let held: { key: number; file: File } | undefined;

/** The URL that verifies the file, until another is held or the window is reloaded. */
export function verificationUrl(file: File): string {
  held = { key: (held?.key ?? 0) + 1, file };
  return routeUrl(["verify"], { file: String(held.key) });
}

export const heldFile = (query: URLSearchParams): File | undefined =>
  held && query.get("file") === String(held.key) ? held.file : undefined;
