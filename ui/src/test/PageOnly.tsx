// Stands in for the frame in the tests of a page. It keeps the parts that answer what is done on the page.

import { type ReactNode, useEffect } from "react";
import { LaterCountsDialog } from "../app/LaterCountsDialog";
import { dismissSavedFiles, SaveNotice } from "../shared/files/saving";
import { useRoute } from "../shared/navigation/route";
import { SigningStrip } from "../shared/signing/signing";

export function PageOnly({ children }: { children: ReactNode }) {
  const page = useRoute().parts.slice(0, 2).join("/");
  useEffect(() => {
    // As in the frame, so that no test finds the notice of an earlier page.
    if (page !== undefined) dismissSavedFiles();
  }, [page]);
  return (
    <>
      <main id="page" tabIndex={-1}>
        {children}
      </main>
      <SaveNotice />
      <SigningStrip />
      <LaterCountsDialog />
    </>
  );
}
