// Recognises the link by which a partner connects, and leads to the page that accepts it.

import { holdText } from "../../../../shared/navigation/heldText";
import { routeUrl } from "../../../../shared/navigation/route";

export const hasPartnerLink = (text: string): boolean => text.includes("sealroad-partner:");

/** A link holds a secret, so it stays out of the URL. */
export const connectUrl = (link?: string): string => routeUrl(["parties", "connect"], { held: link && holdText(link) });
