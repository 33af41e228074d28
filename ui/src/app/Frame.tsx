// The application shell: navigation rail on the left, search on top, status line at the bottom.

import { Button } from "@mantine/core";
import { type ReactNode, useEffect, useState } from "react";
import { useRefreshingMutation } from "../api/hooks";
import { Banner, Paragraph, SecondaryButton } from "../components/Blocks";
import { focusPage } from "../components/focus";
import { useShortcuts } from "../components/shortcuts";
import { SampleBanner } from "../features/app/sample/SampleBanner";
import { RepairButton } from "../shared/backup/Repair";
import { ErrorBanner } from "../shared/errors/CallStatus";
import { dismissSavedFiles, SaveNotice } from "../shared/files/saving";
import { useLocale } from "../shared/format/format";
import { holdText } from "../shared/navigation/heldText";
import { navigate, useRoute } from "../shared/navigation/route";
import { useSession } from "../shared/session/session";
import { LockedBanner } from "../shared/session/Unlock";
import { SigningStrip } from "../shared/signing/signing";
import { AdmissionBanner } from "./Admission";
import { ClockBanner } from "./ClockBanner";
import { ignoreSecondClicks } from "./doubleClick";
import { LastNumbersBanner } from "./LastNumbers";
import { LaterCountsDialog } from "./LaterCountsDialog";
import { NavRail, useMainEntries } from "./NavRail";
import { Palette } from "./Palette";
import { PassphraseDialog } from "./PassphraseDialog";
import { ReadFailureBanner } from "./ReadFailure";
import { RestoreNoticeBanner, ValidatorLossBanner } from "./RestoreNotice";
import { Scanner } from "./Scanner";
import { ShortcutsDialog } from "./ShortcutsDialog";
import { StatusLine } from "./StatusLine";
import { type Preferences, TopBar } from "./TopBar";
import { UpdatingBanner } from "./Updating";

/** Focuses the first action of the open detail, or else of the page. */
function focusActions(): void {
  const page = document.getElementById("page");
  const actions = page?.querySelector(".sr-detail .sr-actions") ?? page?.querySelector(".sr-actions");
  actions?.querySelector<HTMLElement>("a[href], button:enabled")?.focus();
}

/** Explains why the ledger accepts no new records, with a button where the user can fix it. */
function HaltBanner({ code }: { code: string }) {
  const { t } = useLocale();
  const mutation = useRefreshingMutation<"confirm-votes-lost">();
  const isMain = useSession().validators[1] <= 1 && code === "halt.votes-missing";
  return (
    <Banner
      tone="refused"
      title={isMain ? t("restored.ask") : t([`halted.${code}`, "halted.other"], { code })}
      id="halted"
    >
      {code === "halt.votes-missing" && (
        <>
          <Paragraph>{t(isMain ? "restored.ask-why" : "halted.votes-why")}</Paragraph>
          <SecondaryButton
            size="xs"
            loading={mutation.isPending}
            onClick={() => mutation.mutate({ call: "confirm-votes-lost" })}
            data-testid="confirm-votes-lost"
          >
            {t(isMain ? "restored.go-on" : "halted.votes-confirm")}
          </SecondaryButton>
        </>
      )}
      {code === "halt.damaged" && <RepairButton />}
      <ErrorBanner error={mutation.error} />
    </Banner>
  );
}

/** Why the ledger does not go on as usual, if it does not. */
function LedgerBanner() {
  const { halted, validator_loss: loss } = useSession();
  if (loss && (!halted || halted === "halt.fork")) return <ValidatorLossBanner loss={loss} />;
  return halted ? <HaltBanner code={halted} /> : <RestoreNoticeBanner />;
}

/** Shows a code that was scanned while a form was open. */
function ScanNotice(props: { text: string; onLookUp(): void; onClose(): void }) {
  const { t } = useLocale();
  return (
    <div className="sr-strip" role="status" data-testid="heard">
      <span>{t("scan.heard", { text: props.text })}</span>
      <SecondaryButton size="xs" onClick={props.onLookUp} data-testid="heard-look">
        {t("scan.look")}
      </SecondaryButton>
      <Button size="xs" variant="subtle" onClick={props.onClose}>
        {t("common.close")}
      </Button>
    </div>
  );
}

export function Frame(props: Preferences & { children: ReactNode }) {
  const { t } = useLocale();
  const session = useSession();
  const [searching, setSearching] = useState(false);
  const [shortcutsOpen, setShortcutsOpen] = useState(false);
  const { parts, query } = useRoute();
  const [scannedCode, setScannedCode] = useState<string | null>(null);
  // While a form or a count is open, neither a scan nor a single key navigates away.
  const busy = parts[0] === "form" || parts[0] === "draft" || (parts[0] === "scan" && query.has("shipment"));
  const pageKeys = Object.fromEntries(useMainEntries().map(({ path }, n) => [n + 1, () => navigate(path)]));
  useShortcuts({
    "ctrl+k": () => setSearching(true),
    "?": () => setShortcutsOpen(true),
    ...(!busy && { ...pageKeys, a: focusActions, b: () => history.back() }),
  });
  const page = parts.slice(0, 2).join("/");
  useEffect(() => {
    // Clear the notices when the page changes.
    if (page !== undefined) setScannedCode(null);
    dismissSavedFiles();
  }, [page]);
  const lookUp = (text: string) => navigate(["scan"], { held: holdText(text) });
  useEffect(ignoreSecondClicks, []);
  return (
    <div className="sr-frame" data-testid="app">
      <button type="button" className="sr-skip" onClick={focusPage}>
        {t("nav.skip")}
      </button>
      <Scanner onScan={busy ? setScannedCode : lookUp} active={!searching} />
      <NavRail />
      <div className="sr-middle">
        <TopBar {...props} onSearch={() => setSearching(true)} onShowShortcuts={() => setShortcutsOpen(true)} />
        {session.sample && <SampleBanner />}
        <LockedBanner />
        <AdmissionBanner />
        <ReadFailureBanner />
        <UpdatingBanner />
        <ClockBanner />
        <LedgerBanner />
        <LastNumbersBanner />
        <main id="page" className="sr-main" tabIndex={-1}>
          {props.children}
        </main>
        {scannedCode && busy && (
          <ScanNotice text={scannedCode} onLookUp={() => lookUp(scannedCode)} onClose={() => setScannedCode(null)} />
        )}
        <SaveNotice />
        <SigningStrip />
      </div>
      <StatusLine />
      <LaterCountsDialog />
      <PassphraseDialog />
      <Palette
        open={searching}
        onClose={() => setSearching(false)}
        language={props.language}
        settings={props.settings}
        onSettings={props.onSettings}
      />
      <ShortcutsDialog open={shortcutsOpen} onClose={() => setShortcutsOpen(false)} />
    </div>
  );
}
