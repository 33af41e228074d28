// The firm's website: a section of the settings, and the page to which Home's entries lead.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { StorageStatus, StorageTest, WebsiteStatus } from "../../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../../api/hooks";
import {
  ButtonRow,
  Hint,
  PageFrame,
  PageHead,
  Paragraph,
  SecondaryButton,
  Warning,
} from "../../../../components/Blocks";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../../shared/format/format";
import { Dialog } from "../../../../shared/inputs/controls";
import { LockedForm, WhenUnlocked } from "../../../../shared/session/Unlock";
import { Uploads } from "../../../goods/website/Uploads";
import { useWebsite } from "../../../goods/website/useWebsite";
import { PrintedCodes } from "./PrintedCodes";
import { StorageForm, TestResult } from "./StorageForm";

/** A button that saves the firm's address, or whether a server answers there. */
function SaveSiteButton({ url, label }: { url: string; label: string }) {
  const save = useRefreshingMutation<"parcels-site-save">();
  return (
    <WhenUnlocked>
      <ButtonRow>
        <SecondaryButton onClick={() => save.mutate({ call: "parcels-site-save", base_url: url, is_served: false })}>
          {label}
        </SecondaryButton>
      </ButtonRow>
      <ErrorBanner error={save.error} />
    </WhenUnlocked>
  );
}

function ConnectionButtons(props: {
  website: WebsiteStatus;
  stored: StorageStatus;
  onTested(result: StorageTest): void;
}) {
  const { t, f } = useLocale();
  const { is_uploader: isUploader, waiting } = props.website;
  const [dialog, setDialog] = useState<"edit" | "disconnect" | null>(null);
  const close = () => setDialog(null);
  const sync = useRefreshingMutation<"website-sync">();
  const disconnect = useRefreshingMutation<"storage-disconnect">(close);
  const editLabel = t(isUploader ? "website.ui.edit" : "website.ui.take-over");
  const onConnected = (result: StorageTest) => {
    close();
    props.onTested(result);
  };
  return (
    <WhenUnlocked>
      <ButtonRow>
        <SecondaryButton onClick={() => setDialog("edit")} data-testid="storage-edit">
          {editLabel}
        </SecondaryButton>
        {isUploader && (
          <SecondaryButton loading={sync.isPending} onClick={() => sync.mutate({ call: "website-sync", all: true })}>
            {t("website.ui.upload-all")}
          </SecondaryButton>
        )}
        <SecondaryButton onClick={() => setDialog("disconnect")}>{t("website.ui.disconnect")}</SecondaryButton>
      </ButtonRow>
      <ErrorBanner error={sync.error} />
      <Dialog opened={dialog === "edit"} onClose={close} title={editLabel} size="lg" closeOnClickOutside={false}>
        <div className="sr-stack">
          {!isUploader && <Hint>{t("website.ui.take-over-why")}</Hint>}
          <StorageForm stored={props.stored} onConnected={onConnected} />
        </div>
      </Dialog>
      <Dialog opened={dialog === "disconnect"} onClose={close} title={t("website.ui.disconnect")}>
        <div className="sr-stack">
          <Warning>{t("website.ui.disconnect-why")}</Warning>
          {waiting > 0 && <Warning>{t("website.ui.disconnect-waiting", { total: f.number(waiting) })}</Warning>}
          <ErrorBanner error={disconnect.error} />
          <Button loading={disconnect.isPending} onClick={() => disconnect.mutate({ call: "storage-disconnect" })}>
            {t("website.ui.disconnect")}
          </Button>
        </div>
      </Dialog>
    </WhenUnlocked>
  );
}

export function WebsitePanel() {
  const { t } = useLocale();
  const { website, error, printedUrl, isServed } = useWebsite();
  const storage = useCall({ call: "storage" });
  const [tested, setTested] = useState<StorageTest | null>(null);
  if (!website || !storage.data) return <ErrorBanner error={error ?? storage.error} />;
  const { base_url: connected } = website;
  if (!connected) {
    return (
      <div className="sr-stack">
        {printedUrl && !isServed && <PrintedCodes printedUrl={printedUrl} />}
        {printedUrl && isServed && (
          <>
            <Paragraph>{joinParts(printedUrl, t("website.ui.served"))}</Paragraph>
            <SaveSiteButton url={printedUrl} label={t("website.ui.we-upload")} />
          </>
        )}
        <Hint>{t("website.ui.why")}</Hint>
        <WhenUnlocked fallback={<LockedForm />}>
          <StorageForm stored={storage.data} onConnected={setTested} />
        </WhenUnlocked>
      </div>
    );
  }
  return (
    <div className="sr-stack">
      <Paragraph>{joinParts(connected, website.is_uploader && t("website.ui.uploader-here"))}</Paragraph>
      {tested && !website.error && <TestResult result={tested} />}
      {printedUrl && printedUrl !== connected && (
        <>
          <Warning>{t("home.entries.website-address", { printed: printedUrl, connected })}</Warning>
          <SaveSiteButton url={connected} label={t("website.ui.print-connected")} />
        </>
      )}
      <Uploads website={website} />
      <ErrorBanner error={error} />
      <ConnectionButtons website={website} stored={storage.data} onTested={setTested} />
    </div>
  );
}

export function WebsiteSettingsPage() {
  const { t } = useLocale();
  return (
    <PageFrame layout="narrow">
      <PageHead title={t("website.ui.title")} />
      <WebsitePanel />
    </PageFrame>
  );
}
