// Publishes the passport of goods: to connected storage, or as files that the user uploads.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { PassportStatus } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, Paragraph, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFiles, useIsSaved } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { KeptPages } from "./LostRecalls";
import { PageStatus, usePages } from "./PageStatus";
import { UntranslatedTexts } from "./Translations";
import { useWebsite } from "./useWebsite";

function PublishFields({ subject, status }: { subject: string; status: PassportStatus }) {
  const { t } = useLocale();
  const [typedUrl, setBaseUrl] = useState<string | null>(null);
  const [folder, setFolder] = useState(status.folder ?? "");
  const baseUrl = typedUrl ?? status.base_url ?? "";
  const publish = useRefreshingMutation<"passport-publish">(({ archive }) => archive && saveFiles([archive]));
  const { data: made, error, variables: sent } = publish;
  const isSaved = useIsSaved(made?.archive);
  const site = made?.archive && !isSaved ? undefined : made;
  const run = () =>
    publish.mutate({
      call: "passport-publish",
      subject,
      outdated: true,
      base_url: baseUrl.trim() || undefined,
      out: folder,
    });
  const errorAt = (field: string) => error?.field === field && errorMessage(t, error);
  const target = { name: sent?.out, url: status.base_url };
  return (
    <div className="sr-stack">
      <Hint>{t("passport.publish-why")}</Hint>
      <TextInput
        label={t("passport.base-url")}
        description={t("passport.base-url-why")}
        value={baseUrl}
        onChange={(event) => setBaseUrl(event.currentTarget.value)}
        error={errorAt("base_url")}
        data-testid="passport-base-url"
      />
      <TextInput
        label={t("passport.folder")}
        description={t("passport.folder-why")}
        value={folder}
        onChange={(event) => setFolder(event.currentTarget.value)}
        error={errorAt("out")}
        data-testid="passport-folder"
      />
      {!errorAt("base_url") && !errorAt("out") && <ErrorBanner error={error} />}
      {site && (
        <Paragraph role="status" data-testid="passport-written">
          <strong>{t(site.archive ? "passport.upload-zip" : "passport.upload-folder", target)}</strong>
        </Paragraph>
      )}
      {made && <KeptPages site={made} />}
      {site?.other_sites?.map((url) => (
        <Warning key={url}>{t("passport.other-site", { url })}</Warning>
      ))}
      {site?.needs_error_page && <Warning>{t("passport.needs-error-page")}</Warning>}
      {site && !site.needs_error_page && <Hint>{t("passport.set-error-page")}</Hint>}
      <ButtonRow>
        <Button onClick={run} loading={publish.isPending} variant={site && "default"} data-testid="passport-publish">
          {t(folder.trim() ? "passport.publish-folder" : "passport.publish-zip")}
        </Button>
      </ButtonRow>
    </div>
  );
}

/** Goods with labels need no such step. */
function PublishToStorage({ subject }: { subject: string }) {
  const { t } = useLocale();
  const { mutate, error, isPending } = useRefreshingMutation<"website-publish">();
  const state = usePages([subject]).data?.[0]?.state;
  if (state !== "not-published") return null;
  return (
    <>
      <ButtonRow>
        <Button
          loading={isPending}
          onClick={() => mutate({ call: "website-publish", subjects: [subject] })}
          data-testid="website-publish"
        >
          {t("passport.publish-title")}
        </Button>
      </ButtonRow>
      <ErrorBanner error={error} />
    </>
  );
}

/** `subject` is one of our products, lots or items. */
export function PublishPassport({ subject }: { subject: string }) {
  const { t } = useLocale();
  const { isConnected } = useWebsite();
  const status = useCall({ call: "passport", subject });
  if (!status.data) return <ErrorBanner error={status.error} />;
  const fields = <PublishFields subject={subject} status={status.data} />;
  return (
    <div className="sr-stack">
      <UntranslatedTexts subject={subject} />
      <PageStatus subjects={[subject]} />
      {isConnected ? (
        <>
          <PublishToStorage subject={subject} />
          <details>
            <summary>{t("website.ui.as-files")}</summary>
            {fields}
          </details>
        </>
      ) : (
        fields
      )}
    </div>
  );
}
