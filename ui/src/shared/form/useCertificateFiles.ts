// Asks for the files of the certificates that cover a consignment's goods.

import { useCall } from "../../api/hooks";
import { useSession } from "../session/session";

/** A file arrives without a change to the subject. */
const POLL_MS = 15_000;

/** Asks only in a network, where there is somebody to send them to. */
export function useCertificateFiles(subject: string | undefined) {
  const { shared } = useSession();
  const enabled = Boolean(shared && subject);
  return useCall({ call: "certificate-files", subject: subject ?? "" }, { enabled, pollMs: POLL_MS });
}
