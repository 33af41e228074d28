// The import page: choose a file, preview it and confirm. An import that matches its preview ends on the list page.

import { Button, Menu } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { type ComponentProps, useEffect, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import type { ImportProgress } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ButtonRow, Link, PageHead } from "../../../components/Blocks";
import { FileDrop } from "../../../components/FileDrop";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { clearEndedImport } from "../../../shared/files/importStore";
import { saveFile } from "../../../shared/files/saving";
import { navigate, routeUrl, useRoute } from "../../../shared/navigation/route";
import { LockedForm, WhenUnlocked } from "../../../shared/session/Unlock";
import { isReceiptFile, ReceiptsResult, useReceiptImport } from "../../customs/filings/CustomsReceipts";
import { hasGoodsToSign } from "./EventGoods";
import { ImportHistory } from "./History";
import { IMPORT_KINDS, KindChoice, KindHints, KindSelect } from "./Kind";
import { PartnerFile } from "./PartnerFile";
import { Preview } from "./Preview";
import { affectedRows, countUnlisted } from "./Problems";
import { ImportProgressPanel, resultListFor } from "./ProgressPanel";
import { ReadOptions } from "./ReadOptions";
import { StatusPreview } from "./StatusPreview";
import { isPartnerFile, useImport } from "./useImport";

const SHEET_KINDS = IMPORT_KINDS.filter((kind) => !["epcis", "events", "shop-orders"].includes(kind));
/** Errors for a valid file of another type than the selected one. */
const WRONG_TYPE_ERRORS = ["is-events", "is-products", "is-shipments", "is-table"].map((what) => `import.${what}`);

function TemplateDownloads() {
  const { t, i18n } = useTranslation();
  const template = useCallMutation<"import-template">((file) => saveFile(file.name, file.content));
  const items = SHEET_KINDS.map((as) => (
    <Menu.Item key={as} onClick={() => template.mutate({ call: "import-template", as, language: i18n.language })}>
      {t(`import.kinds.${as}`)}
    </Menu.Item>
  ));
  return (
    <>
      <Action items={items} data-testid="import-templates">
        {t("import.template")}
      </Action>
      <ErrorBanner error={template.error} />
    </>
  );
}

function FilePicker({
  as,
  onTypeChange,
  onFile,
}: {
  as: string | null;
  onTypeChange(as: string | null): void;
  onFile(file: File): void;
}) {
  const { t } = useTranslation();
  const receipts = useReceiptImport();
  return (
    <>
      <ReceiptsResult reader={receipts} />
      <FileDrop
        id="import-drop"
        title={t("import.drop")}
        button={t("import.choose")}
        accept=".csv,.tsv,.txt,.xlsx,.xlsm,.xls,.ods,.htm,.html,.json,.jsonld,.xml,.pdf"
        onFile={async (file) => ((await isReceiptFile(file)) ? receipts.read([file]) : onFile(file))}
      >
        <p className="sr-soft sr-drop-hint">{t(`import.hint.${as ?? "guess"}`)}</p>
        <p className="sr-soft sr-drop-hint">{t("partner-file.drop")}</p>
      </FileDrop>
      <div className="sr-import-options">
        <KindChoice value={as} onChange={onTypeChange} data-testid="import-as" />
        <TemplateDownloads />
        <Link href={routeUrl(["import", "readings"])}>{t("import.review.title")}</Link>
      </div>
      <ImportHistory />
    </>
  );
}

/** The running import. `confirmed` is true if the user has stayed on this page since confirming it. */
function ActiveImport(props: { controller: ReturnType<typeof useImport>; confirmed: boolean }) {
  const client = useQueryClient();
  const { state, change, reset } = props.controller;
  const { started } = state;
  if (!started) return null;
  const tracksParcels = state.preview?.report.notes?.some((note) => note.code === "import.parcel-statuses");
  const as = state.preview?.platform || tracksParcels ? "parcels" : (state.preview?.as ?? "");
  const end = (last: ImportProgress) => {
    if (state.ended) return;
    client.invalidateQueries({ predicate: (query) => query.queryKey[0] !== "import-progress" });
    const { accepted, refused, status, goods } = last.report;
    const isAsPreviewed = accepted >= started.expected && goods?.skipped === state.preview?.report.goods?.skipped;
    if (props.confirmed && last.state === "done" && isAsPreviewed) {
      reset();
      change({
        finished: { accepted, refused: affectedRows(refused).size + countUnlisted(last.report.unlisted_refused) },
      });
      navigate(
        status?.conflicts || status?.unmatched
          ? ["status"]
          : resultListFor(hasGoodsToSign(last.report) ? "lots" : as)[1],
        { stage: tracksParcels ? "all" : undefined },
      );
    } else {
      change({ ended: true, started: { ...started, first: last } });
    }
  };
  return (
    <ImportProgressPanel
      import={started.import}
      initialProgress={started.first}
      importType={as}
      onChooseAnotherFile={reset}
      onDone={end}
    />
  );
}

function ReadFailure({ controller }: { controller: ReturnType<typeof useImport> }) {
  const { t } = useTranslation();
  const { state, reading, reset } = controller;
  const { file, failed } = state;
  if (!failed) return null;
  return (
    <>
      <ErrorBanner error={failed} />
      <ButtonRow>
        {file && WRONG_TYPE_ERRORS.includes(failed.code) && (
          <Button onClick={() => controller.readAs(null)} loading={reading} data-testid="import-automatic">
            {t("import.automatic")}
          </Button>
        )}
        <Button variant="default" onClick={reset}>
          {t("import.other")}
        </Button>
      </ButtonRow>
    </>
  );
}

function AnyPreview(props: ComponentProps<typeof Preview>) {
  const { status } = props.preview.report;
  return status ? <StatusPreview {...props} status={status} /> : <Preview {...props} />;
}

export function ImportPage() {
  const { t } = useTranslation();
  const wanted = useRoute().query.get("as");
  const [as, setAs] = useState<string | null>(IMPORT_KINDS.find((kind) => kind === wanted) ?? null);
  const current = useImport(as);
  const { state, reading, start, reset } = current;
  const { file, preview, started, failed } = state;
  const confirmed = useRef(false);
  useEffect(() => clearEndedImport, []);
  // An unsigned file of another kind is not what the user came for, but its answers must not be lost.
  const [parked, setParked] = useState(as && !started && as !== state.as && as !== preview?.as ? file : null);
  const picker = (
    <WhenUnlocked fallback={<LockedForm />}>
      <FilePicker as={as} onTypeChange={setAs} onFile={current.openFile} />
    </WhenUnlocked>
  );
  if (file && file === parked) {
    return (
      <div className="sr-page">
        <PageHead title={t("import.title")} subtitle={t("import.lead")}>
          <Action onClick={() => setParked(null)}>{t("import.review.resume", { name: file.name })}</Action>
        </PageHead>
        {picker}
      </div>
    );
  }
  if (file && isPartnerFile(file)) {
    return (
      <div className="sr-page">
        <PageHead title={t("import.title")} subtitle={file.name} />
        <PartnerFile key={file.name} {...file} onClose={reset} />
      </div>
    );
  }
  return (
    <div className="sr-page">
      <PageHead title={t("import.title")} subtitle={file?.name ?? t("import.lead")} />
      <ActiveImport controller={current} confirmed={confirmed.current} />
      {(!file || state.ended) && picker}
      {file && !started && (
        <ReadOptions state={state} busy={reading} onChange={current.reread}>
          <KindSelect controller={current} />
        </ReadOptions>
      )}
      {file && !failed && !preview && <LoadingSkeleton label={t("import.reading", { name: file.name })} />}
      <ReadFailure controller={current} />
      <KindHints controller={current} />
      <ErrorBanner error={start.error ?? (file ? null : current.watchedError)} />
      {preview && !started && (
        <AnyPreview
          preview={preview}
          choices={state.choices}
          corrections={state.corrections}
          onCorrectionsChange={current.correct}
          onChoose={current.choose}
          busy={start.isPending || reading}
          onChooseAnotherFile={reset}
          onStart={(count) => {
            confirmed.current = true;
            current.begin(count).catch(() => undefined);
          }}
        />
      )}
    </div>
  );
}
