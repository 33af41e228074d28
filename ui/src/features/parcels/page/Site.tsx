// The dialog that names the firm's website and writes the parcel pages for it.

import { Button, Checkbox, SegmentedControl, TextInput } from "@mantine/core";
import { useState } from "react";
import type { ParcelSiteStatus } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ButtonRow, Hint, Link, Paragraph, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFiles } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { setQueryParameter, useRoute } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { CheckUpload } from "../../goods/website/CheckUpload";
import { KeptPages } from "../../goods/website/LostRecalls";
import { Uploads } from "../../goods/website/Uploads";
import { useWebsite, WEBSITE_URL } from "../../goods/website/useWebsite";
import { Gaps } from "./Gaps";

function StaticFields({ baseUrl, folder }: { baseUrl: string; folder: string | null }) {
  const { t, f } = useLocale();
  const [out, setOut] = useState(folder ?? "");
  const [all, setAll] = useState(false);
  const {
    mutate,
    data: site,
    error,
    isPending,
    variables: sent,
  } = useRefreshingMutation<"parcels-pages">(({ archive }) => archive && saveFiles([archive]));
  // A second archive must not lack the pages of a first that was never uploaded.
  const write = () =>
    mutate({ call: "parcels-pages", base_url: baseUrl.trim() || undefined, out, all: all || Boolean(site?.archive) });
  return (
    <>
      <TextInput
        label={t("passport.folder")}
        description={t("passport.folder-why")}
        value={out}
        onChange={(event) => setOut(event.currentTarget.value)}
        data-testid="parcel-pages-folder"
      />
      <Checkbox
        label={t("parcel-page.all")}
        description={t("parcel-page.all-why")}
        checked={all}
        onChange={(event) => setAll(event.currentTarget.checked)}
      />
      <ErrorBanner error={error} />
      {site && (
        <Paragraph role="status" data-testid="parcel-pages-written">
          <strong>
            {t("parcel-page.written", {
              pages: f.number(site.pages),
              lots: f.number(site.lots),
              name: site.archive?.name ?? sent?.out,
              url: site.base_url,
            })}
          </strong>
        </Paragraph>
      )}
      {site && <KeptPages site={site} />}
      {site && <Gaps gaps={site.gaps} onSaved={write} />}
      <ButtonRow>
        <Button onClick={write} loading={isPending} variant={site && "default"} data-testid="parcel-pages-write">
          {t(out.trim() ? "parcel-page.write" : "parcel-page.write-zip")}
        </Button>
      </ButtonRow>
    </>
  );
}

function SiteFields({ status, close }: { status: ParcelSiteStatus; close(): void }) {
  const { t } = useLocale();
  const [stored] = useState(status.base_url ?? "");
  const [baseUrl, setBaseUrl] = useState(stored);
  const [mode, setMode] = useState(status.is_served ? "served" : "static");
  const save = useRefreshingMutation<"parcels-site-save">();
  const modes = [
    { value: "static", label: t("parcel-page.static") },
    { value: "served", label: t("parcel-page.served") },
  ];
  const serve = () =>
    save.mutate({ call: "parcels-site-save", base_url: baseUrl, is_served: true }, { onSuccess: close });
  return (
    <div className="sr-stack">
      <Hint>{t("parcel-page.why")}</Hint>
      <TextInput
        label={t("passport.base-url")}
        description={t("parcel-page.address-why")}
        value={baseUrl}
        onChange={(event) => setBaseUrl(event.currentTarget.value)}
        data-testid="parcel-pages-url"
      />
      {stored && baseUrl !== stored && <Warning>{t("parcel-page.address-changed", { url: stored })}</Warning>}
      <SegmentedControl data={modes} value={mode} onChange={setMode} />
      {mode === "static" ? (
        <>
          <StaticFields baseUrl={baseUrl} folder={status.folder} />
          <CheckUpload withWritten />
        </>
      ) : (
        <>
          <Hint>{t("parcel-page.served-why")}</Hint>
          <ErrorBanner error={save.error} />
          <ButtonRow>
            <Button onClick={serve} loading={save.isPending}>
              {t("parcel-page.save")}
            </Button>
          </ButtonRow>
        </>
      )}
    </div>
  );
}

function Site({ status, close }: { status: ParcelSiteStatus; close(): void }) {
  const { t } = useLocale();
  const { website } = useWebsite();
  if (!website?.base_url) return <SiteFields status={status} close={close} />;
  return (
    <div className="sr-stack">
      <Hint>{t("parcel-page.why")}</Hint>
      <Uploads website={website} />
      <Link href={WEBSITE_URL}>{t("website.ui.title")}</Link>
      <details>
        <summary>{t("website.ui.as-files")}</summary>
        <div className="sr-stack">
          <StaticFields baseUrl={website.base_url} folder={status.folder} />
        </div>
      </details>
    </div>
  );
}

/** With `isLinked`, the parameter `pages` of the route opens it, as Home's entries do. */
export function SiteButton({ isLinked = true }: { isLinked?: boolean }) {
  const { t } = useLocale();
  const [isPressed, setPressed] = useState(false);
  const opened = (useRoute().query.has("pages") && isLinked) || isPressed;
  const { data: status, error } = useCall({ call: "parcels-site" }, { enabled: opened });
  const close = () => {
    setPressed(false);
    setQueryParameter("pages", "");
  };
  return (
    <>
      <Action place="more" size="compact-sm" onClick={() => setPressed(true)} data-testid="parcel-pages-open">
        {t("parcel-page.site-open")}
      </Action>
      <Dialog opened={opened} onClose={close} title={t("parcel-page.site")} size="lg">
        <WhenUnlocked>{status ? <Site status={status} close={close} /> : <ErrorBanner error={error} />}</WhenUnlocked>
        <HelpTopic page="reference/parcels" />
      </Dialog>
    </>
  );
}
