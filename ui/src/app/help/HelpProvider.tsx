// Opens the guide above the screen. The route does not change, so forms and dialogs keep what was typed.

import { type ReactNode, Suspense, useLayoutEffect, useMemo, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import { isTauri } from "../../api/host";
import { Dialog } from "../../shared/inputs/controls";
import { lazyComponent } from "../../shared/navigation/feature";
import { HelpContext, type HelpControls } from "../../shared/navigation/help";
import { parseRoute } from "../../shared/navigation/route";
import { refuseReload } from "../browserDefaults";
import { INDEX_PAGE, pageOfRoute } from "./topics";

const Reader = lazyComponent(async () => (await import("./Reader")).Reader);

/** Above other dialogs and their dropdowns. */
const Z_INDEX = 400;

export function HelpProvider({ children }: { children: ReactNode }) {
  const { t } = useTranslation();
  const [page, setPage] = useState<string | null>(null);
  const isOpen = useRef(false);
  isOpen.current = page !== null;
  const controls = useMemo((): HelpControls => {
    const preferred: string[] = [];
    return {
      open: () => setPage(preferred.at(-1) ?? pageOfRoute(parseRoute(window.location.hash)) ?? INDEX_PAGE),
      prefer(name) {
        preferred.push(name);
        return () => void preferred.splice(preferred.lastIndexOf(name), 1);
      },
    };
  }, []);
  // Listens before all others: Escape would also close a dialog below, and Ctrl S would sign a form unseen.
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent) => {
      if (event.key === "F1") {
        event.preventDefault();
        controls.open();
      }
      if (!isOpen.current || event.key === "Tab") return;
      event.stopImmediatePropagation();
      if (isTauri()) refuseReload(event);
      if (event.key === "Escape") setPage(null);
    };
    window.addEventListener("keydown", press, true);
    return () => window.removeEventListener("keydown", press, true);
  }, [controls]);
  return (
    <HelpContext.Provider value={controls}>
      {children}
      <Dialog
        opened={page !== null}
        onClose={() => setPage(null)}
        title={t("help.title")}
        size={880}
        zIndex={Z_INDEX}
        transitionProps={{ duration: 0 }}
      >
        <Suspense fallback={null}>{page && <Reader page={page} />}</Suspense>
      </Dialog>
    </HelpContext.Provider>
  );
}
