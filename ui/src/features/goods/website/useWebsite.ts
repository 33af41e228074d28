// The state of the firm's website, kept current while a screen shows it.

import { useCall } from "../../../api/hooks";
import { routeUrl } from "../../../shared/navigation/route";

export const WEBSITE_URL = routeUrl(["website"]);

/** Uploads run in the background, so their progress is polled. */
export const UPLOAD_POLL_MS = 1500;

export function useWebsite() {
  const { data: website, error } = useCall(
    { call: "website-status" },
    { fresh: true, pollMs: UPLOAD_POLL_MS, pollUntil: ({ base_url }) => !base_url },
  );
  const site = useCall({ call: "parcels-site" }).data;
  return {
    website,
    error,
    /** The address that labels and slips get. */
    printedUrl: site?.base_url ?? null,
    isConnected: Boolean(website?.base_url),
    isServed: Boolean(site?.is_served),
  };
}
