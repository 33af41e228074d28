// Stores the anchors of the networks that the reader trusts in the browser's local storage.

import { fromHex, toHex } from "../bytes";
import { type Genesis, readAnchor } from "../commit";

const STORAGE_KEY = "sealroad.verify.anchors.1";

/** A known network with its anchor file. */
export type KnownNetwork = { readonly genesis: Genesis; readonly file: Uint8Array };

/** Loads the stored networks. Each anchor is parsed again, so stored data is never trusted unchecked. */
export function loadNetworks(): readonly KnownNetwork[] {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? "[]");
    return Array.isArray(stored) ? stored.flatMap(parseStoredNetwork) : [];
  } catch {
    // Some browsers have no storage for `file:` pages; only networks added since opening are known then.
    return [];
  }
}

function parseStoredNetwork(entry: unknown): readonly KnownNetwork[] {
  const file = typeof entry === "string" ? fromHex(entry, entry.length / 2) : null;
  const known = file === null ? null : readNetwork(file);
  return known === null ? [] : [known];
}

/** Parses an anchor file; null if it is invalid. */
export function readNetwork(file: Uint8Array): KnownNetwork | null {
  try {
    return { genesis: readAnchor(file), file };
  } catch {
    return null;
  }
}

/** Stores the networks if the browser allows it. */
export function saveNetworks(networks: readonly KnownNetwork[]): void {
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify(networks.map((one) => toHex(one.file))));
  } catch {
    // Without storage, they last until the page is closed.
  }
}
