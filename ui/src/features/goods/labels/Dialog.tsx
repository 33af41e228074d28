// The dialog that issues serial numbers, saves their labels and leads on to publishing the passport.

import { Button } from "@mantine/core";
import { IconQrcode } from "@tabler/icons-react";
import { useState } from "react";
import type { LabelDrawing, SerialsPage } from "../../../api/generated";
import { useCall, useHasLoaded, useSubject } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ButtonRow, Hint, Paragraph, SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useIsSaved } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { useSession } from "../../../shared/session/session";
import { PublishPassport } from "../website/PublishPassport";
import { ChineseNames } from "./ChineseNames";
import { PrintFields, SerialFields } from "./Fields";
import { type LabelForm, useLabelForm } from "./useLabelForm";
import "./labels.css";

const MM_PER_HALF_POINT = 25.4 / 144;

function LabelPicture({ drawing: { size, bars, lines, content } }: { drawing: LabelDrawing }) {
  const { t } = useLocale();
  return (
    <>
      <svg viewBox={`0 0 ${size.join(" ")}`} role="img" aria-label={t("labels.preview")} data-testid="labels-preview">
        <path
          shapeRendering="crispEdges"
          d={bars.map(([at, [w, h]]) => `M${at.join(" ")}h${w}v${h}h${-w}z`).join("")}
        />
        {lines.map(({ at: [x, y], half_points, bold, text }) => (
          <text key={y} x={x} y={y} fontSize={half_points * MM_PER_HALF_POINT} fontWeight={bold ? 600 : 400}>
            {text}
          </text>
        ))}
      </svg>
      <Hint>{content}</Hint>
    </>
  );
}

function Saved({ form: { print, page, values, update } }: { form: LabelForm }) {
  const { t, f } = useLocale();
  const isSaved = useIsSaved(print.data?.file);
  if (!print.data) return null;
  const { count, file, next } = print.data;
  const onBack = () => {
    if (isSaved && next && !values.count) update({ from: next, start: "1" });
    print.reset();
  };
  return (
    <div className="sr-stack">
      {isSaved && (
        <Paragraph role="status" data-testid="labels-saved">
          <strong>{t("labels.in-file", { total: f.number(count) })}</strong>{" "}
          {file.name.endsWith(".pdf") && t("labels.full-size")} {next && t("labels.more-follow", { next })}
        </Paragraph>
      )}
      <ButtonRow>
        <SecondaryButton onClick={onBack} data-testid="labels-back">
          {t("labels.back")}
        </SecondaryButton>
      </ButtonRow>
      <h3 className="sr-labels-step">{t("labels.publish")}</h3>
      <PublishPassport subject={page.subject} />
    </div>
  );
}

function LabelsForm({ page, series }: { page: SerialsPage; series?: string }) {
  const { t } = useLocale();
  const form = useLabelForm(page, series);
  const { values, preview, issue, print } = form;
  const name = useSubject(page.subject).data?.row.name;
  if (print.data) return <Saved form={form} />;
  const isIssuing = values.mode !== "existing" && values.mode !== "none";
  const isDrawn = form.printer.format !== "csv";
  const failed = issue.error ?? print.error;
  return (
    <SubmitForm className="sr-labels" onSubmit={form.submit} noValidate>
      <div className="sr-labels-fields">
        <SerialFields form={form} />
        <PrintFields form={form} />
      </div>
      <div className="sr-stack sr-labels-preview">
        {isDrawn && preview.data && !preview.error && <LabelPicture drawing={preview.data} />}
        {isDrawn && form.printer.language !== "zh" && <ChineseNames goods={[name]} />}
        {page.gtin && !page.is_digital_link && <Hint>{t("labels.own-address")}</Hint>}
        <ErrorBanner error={failed ?? (isDrawn ? preview.error : null)} />
        {isIssuing && <Hint>{t(values.mode === "range" ? "labels.range-public" : "labels.list-private")}</Hint>}
        <Button
          type="submit"
          loading={issue.isPending || print.isPending}
          disabled={isDrawn && preview.isError}
          data-testid="labels-save"
        >
          {t(isIssuing ? "labels.issue-and-save" : "labels.save")}
        </Button>
      </div>
    </SubmitForm>
  );
}

/** With `series`, it prints only the serial numbers that this record made. */
export function LabelsDialog({ subject, series, onClose }: { subject: string; series?: string; onClose(): void }) {
  const { t } = useLocale();
  const { data, error, isFetching } = useCall({ call: "serials", subject, draft: true });
  const isReady = useHasLoaded({ data, isFetching });
  return (
    <Dialog opened onClose={onClose} title={t("labels.title")} size={900} closeOnClickOutside={false}>
      {data && isReady ? <LabelsForm page={data} series={series} /> : <ErrorBanner error={error} />}
      <HelpTopic page="origin" />
    </Dialog>
  );
}

export function LabelsButton({ subject, owner }: { subject: string; owner: string }) {
  const { t } = useLocale();
  const { locked, party } = useSession();
  const [opened, setOpened] = useState(false);
  if (locked || party !== owner) return null;
  return (
    <>
      <Action isPinned leftSection={<IconQrcode size={14} />} onClick={() => setOpened(true)} data-testid="labels">
        {t(subject.startsWith("lot:") ? "labels.open-lot" : "labels.title")}
      </Action>
      {opened && <LabelsDialog subject={subject} onClose={() => setOpened(false)} />}
    </>
  );
}
