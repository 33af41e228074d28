// Checks for a newer version and installs it, and names the backup from before the last update.

import { Button, Switch } from "@mantine/core";
import { useEffect } from "react";
import type { Updates } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, SecondaryButton, Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import "./updates.css";

function Controls({ updates }: { updates: Updates }) {
  const { t, f } = useLocale();
  const action = useRefreshingMutation<
    "set-automatic-updates" | "check-update" | "download-update" | "install-update"
  >();
  const { offer, checked } = updates;
  const running = action.isPending ? action.variables.call : null;
  const check = async () => {
    const found = await action.mutateAsync({ call: "check-update" }).catch(() => null);
    if (found?.offer && !found.offer.file) action.mutate({ call: "download-update" });
  };
  const isInstalling = action.isSuccess && action.variables.call === "install-update";
  return (
    <>
      <Hint>{t("updates.why", { url: updates.source })}</Hint>
      <Switch
        my={12}
        label={t("updates.automatic")}
        checked={updates.automatic}
        disabled={action.isPending}
        onChange={(event) => action.mutate({ call: "set-automatic-updates", automatic: event.currentTarget.checked })}
        data-testid="update-automatic"
      />
      {offer && (
        <div role="status" className="sr-update" data-testid="update-offer">
          <strong>{t("updates.available", { version: offer.version })}</strong>
          <p>{offer.notes[f.language] ?? offer.notes.en}</p>
          {running === "download-update" && <p>{t("updates.downloading", { size: f.bytes(offer.size) })}</p>}
          {offer.file && !updates.can_install && <p>{t("updates.verified-at", { path: offer.file })}</p>}
          {isInstalling && <p>{t("updates.started", { path: offer.file })}</p>}
        </div>
      )}
      <ButtonRow>
        {offer?.file && updates.can_install && (
          <Button size="sm" disabled={action.isPending} onClick={() => action.mutate({ call: "install-update" })}>
            {t("updates.install", { version: offer.version })}
          </Button>
        )}
        <SecondaryButton
          size="sm"
          loading={running === "check-update" || running === "download-update"}
          onClick={check}
          data-testid="update-check"
        >
          {t("updates.check")}
        </SecondaryButton>
      </ButtonRow>
      {!action.isPending && <ErrorBanner error={action.error ?? updates.failed} />}
      {checked && !offer && !updates.failed && (
        <p role="status">{t("updates.checked", { version: updates.version, time: f.time(checked) })}</p>
      )}
    </>
  );
}

export function UpdatesSection() {
  const { t, f } = useLocale();
  const { data } = useCall({ call: "updates" });
  const isLoaded = data !== undefined;
  useEffect(() => {
    // The notice in the status bar leads here.
    const reveal = () => {
      if (window.location.hash.endsWith("show=updates")) document.getElementById("updates")?.scrollIntoView?.();
    };
    if (isLoaded) reveal();
    window.addEventListener("hashchange", reveal);
    return () => window.removeEventListener("hashchange", reveal);
  }, [isLoaded]);
  if (!data) return null;
  return (
    <Section title={t("updates.title")} id="updates">
      <div id="updates" className="sr-updates">
        {data.source && <Controls updates={data} />}
        {!data.source && (data.failed ? <ErrorBanner error={data.failed} /> : <p>{t("errors.update.no-source")}</p>)}
        {data.backup && (
          <div className="sr-update-backup">
            <Hint>{t("updates.backup", { time: f.time(data.backup.time), path: data.backup.path })}</Hint>
          </div>
        )}
      </div>
    </Section>
  );
}
