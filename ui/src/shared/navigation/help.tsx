// Lets any part of the window open the guide, or name the page that explains it. `app/help` shows the page.

import { Tooltip } from "@mantine/core";
import { IconHelp } from "@tabler/icons-react";
import { createContext, useContext, useEffect } from "react";
import { useTranslation } from "react-i18next";
import { IconButton } from "../../components/Blocks";

export interface HelpControls {
  open(): void;
  /** Puts a page before that of the route, until the returned function is called. */
  prefer(page: string): () => void;
}

export const HelpContext = createContext<HelpControls | null>(null);

/** Names a page of `docs/guide` for a dialog or view that the route does not tell apart. */
export function HelpTopic({ page }: { page: string | undefined }) {
  const help = useContext(HelpContext);
  useEffect(() => (page ? help?.prefer(page) : undefined), [help, page]);
  return null;
}

export function HelpButton() {
  const { t } = useTranslation();
  const help = useContext(HelpContext);
  return (
    <Tooltip label={`${t("keys.help")} (F1)`}>
      <IconButton aria-label={t("keys.help")} aria-keyshortcuts="F1" onClick={help?.open} data-testid="help">
        <IconHelp size={18} />
      </IconButton>
    </Tooltip>
  );
}
