// Adds a logger's file to a shipment, sets its limits and removes series, with a preview of the result.

import { Button, NativeSelect, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useMemo, useState } from "react";
import type {
  LoggerFile,
  LoggerFileReport,
  TemperatureInput,
  TemperaturePage,
  TemperatureUnit,
} from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, QuietButton, SubmitForm, Warning } from "../../../components/Blocks";
import { base64Of, FileDrop } from "../../../components/FileDrop";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { ChangedMeanwhile, useConcurrentEdits } from "../../../shared/form/ConcurrentEdits";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { parseDegrees } from "./readings";
import { SeriesView } from "./Series";

const FIELDS = ["min", "max", "tolerance"] as const;
type Texts = Record<(typeof FIELDS)[number], string>;

const HOURS = Array.from(
  { length: 27 },
  (_, n) => `${n < 12 ? "-" : "+"}${String(Math.abs(n - 12)).padStart(2, "0")}:00`,
);

function parseLimits(texts: Texts) {
  const tolerance = /^\d{0,5}$/.test(texts.tolerance.trim()) ? Number(texts.tolerance) : Number.NaN;
  return { min: parseDegrees(texts.min), max: parseDegrees(texts.max), tolerance };
}

function LimitFields({ texts, set }: { texts: Texts; set(texts: Texts): void }) {
  const { t } = useLocale();
  return FIELDS.map((name) => (
    <TextInput
      key={name}
      label={t(`temperature.${name}`)}
      rightSection={name !== "tolerance" && "°C"}
      value={texts[name]}
      error={Number.isNaN(parseLimits(texts)[name]) && t("temperature.not-a-number")}
      onChange={(event) => set({ ...texts, [name]: event.currentTarget.value })}
      data-testid={`temperature-${name}`}
    />
  ));
}

const UNITS = [
  { value: "celsius", label: "°C" },
  { value: "fahrenheit", label: "°F" },
  { value: "kelvin", label: "K" },
];

function FileChoices(props: {
  report: LoggerFileReport | null;
  asksUnit: boolean;
  change(part: Partial<LoggerFile>): void;
}) {
  const { t } = useLocale();
  const { report, asksUnit, change } = props;
  return (
    <>
      {(asksUnit || report?.unit) && (
        <NativeSelect
          label={t("temperature.unit")}
          description={!asksUnit && t("temperature.zone-assumed")}
          data={asksUnit ? [{ value: "", label: "" }, ...UNITS] : UNITS}
          value={asksUnit ? "" : report?.unit}
          onChange={(event) => change({ unit: event.currentTarget.value as TemperatureUnit })}
          data-testid="temperature-unit"
        />
      )}
      {report?.zone && (
        <NativeSelect
          label={t("temperature.zone")}
          description={report.zone_assumed && t("temperature.zone-assumed")}
          data={[...new Set([...HOURS, "+05:30", report.zone])].map((zone) => ({ value: zone, label: `UTC${zone}` }))}
          value={report.zone}
          onChange={(event) => change({ zone: event.currentTarget.value })}
        />
      )}
    </>
  );
}

function LeftOut({ report }: { report: LoggerFileReport }) {
  const { t, f } = useLocale();
  return (
    <>
      {report.unread_columns && (
        <Warning>{t("temperature.unread-columns", { names: f.list(report.unread_columns) })}</Warning>
      )}
      {report.skipped > 0 && <Warning>{t("temperature.skipped", { number: report.skipped })}</Warning>}
      {report.skipped_lines && <Hint>{report.skipped_lines.join(" · ")}</Hint>}
    </>
  );
}

function useInput(subject: string, page: TemperaturePage, busy: boolean) {
  const degrees = (value: number | null | undefined) => (typeof value === "number" ? String(value / 100) : "");
  const { min, max, tolerance_minutes } = page.limits ?? {};
  const stored = { min: degrees(min), max: degrees(max), tolerance: String(tolerance_minutes || "") };
  const [texts, setTexts] = useState(stored);
  const conflicts = useConcurrentEdits(stored, { values: texts, setValues: setTexts, busy });
  const isChanged = FIELDS.some((name) => texts[name] !== stored[name]);
  const [file, setFile] = useState<LoggerFile>();
  const [remove, setRemove] = useState<string[]>([]);
  const isValid = !Object.values(parseLimits(texts)).some(Number.isNaN);
  const input = useMemo((): TemperatureInput => {
    const { tolerance, ...range } = parseLimits(texts);
    // Untouched limits may be another party's, which we do not restate.
    const limits = isValid && isChanged ? { ...range, tolerance_minutes: tolerance } : undefined;
    return { subject, file, remove, limits };
  }, [subject, file, remove, texts, isChanged, isValid]);
  return { input, conflicts, isValid, texts, setTexts, setFile, setRemove };
}

/** Saving confirms the zone and unit that the dialog proposes for the file. */
function asShown(input: TemperatureInput, report?: LoggerFileReport | null): TemperatureInput {
  if (!input.file || !report) return input;
  const zone = report.zone_assumed && report.zone ? report.zone : input.file.zone;
  return { ...input, file: { ...input.file, zone, unit: report.unit } };
}

export function TemperatureDialog(props: { subject: string; page: TemperaturePage; close(): void }) {
  const { t, f } = useLocale();
  const save = useRefreshingMutation<"temperature-save">();
  const { input, conflicts, isValid, texts, setTexts, setFile, setRemove } = useInput(
    props.subject,
    props.page,
    save.isPending,
  );
  const [settled] = useDebouncedValue(input, 200);
  const preview = useCall({ call: "temperature-preview", input: settled }, { keepPrevious: true });
  const shown = settled.file === input.file && !preview.isPlaceholderData ? preview.data?.file : undefined;
  const submit = () =>
    save.mutate({ call: "temperature-save", input: asShown(input, shown) }, { onSuccess: props.close });
  const page = preview.data ?? props.page;
  const names = f.list(page.readers.map(f.local));
  return (
    <Dialog opened onClose={props.close} title={t("temperature.title")} size={820} closeOnClickOutside={false}>
      <SubmitForm className="sr-temperature-form" onSubmit={submit}>
        <FileDrop
          id="temperature-drop"
          title={input.file?.name ?? t("temperature.drop")}
          button={t("temperature.choose")}
          onFile={async (file) => setFile({ name: file.name, content: await base64Of(file) })}
        />
        <div className="sr-temperature-fields">
          <LimitFields texts={texts} set={setTexts} />
          <FileChoices
            report={page.file}
            asksUnit={preview.error?.field === "unit"}
            change={(part) => setFile((file) => file && { ...file, ...part })}
          />
        </div>
        {page.file && <LeftOut report={page.file} />}
        <ChangedMeanwhile conflicts={conflicts} />
        <ErrorBanner error={preview.error ?? save.error} />
        {page.series.map((series, n) => {
          const action = series.author === null && (
            <QuietButton size="compact-xs" onClick={() => setRemove((ids) => [...ids, series.id])}>
              {t("temperature.remove")}
            </QuietButton>
          );
          return <SeriesView key={n} series={series} limits={page.limits} action={action} />;
        })}
        {names && <Hint>{t("temperature.shared", { names })}</Hint>}
        <ButtonRow>
          <Button type="submit" disabled={!isValid} loading={save.isPending} data-testid="temperature-save">
            {t("temperature.save")}
          </Button>
          <QuietButton onClick={props.close}>{t("forms.leave")}</QuietButton>
        </ButtonRow>
      </SubmitForm>
      <HelpTopic page="reference/freight" />
    </Dialog>
  );
}
