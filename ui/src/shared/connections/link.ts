// Recognises the link by which a partner connects, and leads to the page that accepts it.

import { holdText } from "../navigation/heldText";
import { routeUrl } from "../navigation/route";

/** The QR codes of our documents and some URNs have the same prefix. */
export const hasPartnerLink = (text: string): boolean =>
  /sealroad:(?!\S*\?network=)\S{16}/.test(text.replaceAll("urn:sealroad:", ""));

/** A link holds a secret, so it stays out of the URL. */
export const connectUrl = (link?: string): string => routeUrl(["parties", "connect"], { held: link && holdText(link) });
