// Leaves a page that the newly chosen company of the sample may not read.

import type { Call } from "../../../api/generated";
import { call } from "../../../api/host";
import { parseRoute, type Route, replaceRoute, setQueryParameter } from "../../../shared/navigation/route";

const RECORD_PAGES = ["record", "correct", "ask-consent"];

/** The call that loads what the page is about. A list has none. */
function requestOf({ parts: [page = "", id = ""], query }: Route): Call | undefined {
  if (RECORD_PAGES.includes(page)) return { call: "record", id };
  if (page === "recall") return { call: "recall-case", id };
  const subject = page === "subject" ? id : (query.get("about") ?? query.get("shipment"));
  return subject ? { call: "open", subject } : undefined;
}

async function isRefused(request: Call): Promise<boolean> {
  try {
    await call(request);
    return false;
  } catch {
    return true;
  }
}

/** Goes to Home, or only closes the side panel if the page is a list. */
export async function leaveUnreadable(url: string): Promise<void> {
  const route = parseRoute(url);
  const beside = route.query.get("open");
  const ofPage = requestOf(route);
  const request = ofPage ?? (beside ? { call: "open" as const, subject: beside } : undefined);
  // The user may have gone on meanwhile.
  if (!request || !(await isRefused(request)) || window.location.hash !== url) return;
  if (ofPage) replaceRoute([]);
  else setQueryParameter("open", "");
}
