// Finds the ground on which the reader can believe that the evidence is the maker's: its domain or a pinned network.

import type { FetchFile } from "./data";
import type { VerifiedGoods } from "./goods";

export type Trust = { readonly domain: string | null; readonly network: string | null };

export const isConfirmed = (trust: Trust) => trust.domain !== null || trust.network !== null;

/** The path of a base URL, without a closing slash. */
export const pathOf = (baseUrl: string) => /^https?:\/\/[^/]+((?:\/[\w.~-]+)*)$/.exec(baseUrl)?.[1] ?? "";

/**
 * The page's own host, if its `did:web` document names the owner of the goods on their network. The address in the page's
 * data only says where to look, since anybody can write it.
 */
export async function confirmingDomain(goods: VerifiedGoods, baseUrl: string, address: URL, fetchFile: FetchFile) {
  const isLoopback = ["localhost", "127.0.0.1"].includes(address.hostname);
  if (address.protocol !== "https:" && !(address.protocol === "http:" && isLoopback)) return null;
  const path = pathOf(baseUrl);
  if (!address.pathname.startsWith(`${path}/`)) return null;
  // Hosts often redirect between the names with and without `www`.
  const bare = (did: unknown) => String(did).replace(/^did:web:www\./, "did:web:");
  const did = `did:web:${address.host.replace(":", "%3A")}${path.replaceAll("/", ":")}`;
  const firm = `urn:sealroad:${goods.evidence.head.network}:${goods.owner}`;
  // Upload tools often skip directories that begin with a dot.
  for (const file of path === "" ? ["/.well-known/did.json", "/did.json"] : [`${path}/did.json`]) {
    try {
      const { id, alsoKnownAs } = JSON.parse((await fetchFile(file)) ?? "{}");
      if (bare(id) === bare(did) && Array.isArray(alsoKnownAs) && alsoKnownAs.includes(firm)) return address.host;
    } catch {
      // A document that cannot be read confirms nothing.
    }
  }
  return null;
}
