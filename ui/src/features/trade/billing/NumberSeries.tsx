// Shows and changes the patterns of the company's document numbers: in Settings, and beside an invoice's number.

import { Button, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useMemo, useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { CounterRestart, NumberSeries, SeriesKind, SeriesSetting } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, QuietButton, Section, SubmitForm } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { BillTable } from "./Tables";
import "./billing.css";

const KINDS: SeriesKind[] = ["invoice", "credit-note", "quotation", "sale", "purchase", "shipment"];
const RESTARTS: CounterRestart[] = ["period", "year", "never"];
const PLACEHOLDERS = { year: "{YYYY}", short: "{YY}", month: "{MM}", day: "{DD}", counter: "{####}" };

interface SeriesProps {
  series: SeriesKind;
  /** The document's date; without it, today. */
  day?: string;
}

/** What is no counter becomes 0, which the core refuses with its bounds. */
function counterOf(typed: string): number | undefined {
  const text = typed.normalize("NFKC").trim();
  if (!text) return undefined;
  return /^\d{1,9}$/.test(text) ? Number(text) : 0;
}

function SeriesForm({ series, day, stored, onSaved }: SeriesProps & { stored: NumberSeries; onSaved(): void }) {
  const { t, f } = useLocale();
  const [typed, setTyped] = useState({ pattern: stored.pattern, restart: stored.restart, counter: "" });
  const setting = useMemo<SeriesSetting>(() => ({ ...typed, counter: counterOf(typed.counter) }), [typed]);
  const [settled] = useDebouncedValue(setting, 200);
  const preview = useCall({ call: "number-series", series, day, setting: settled }, { keepPrevious: true });
  const saving = useRefreshingMutation<"number-series-save">(onSaved);
  const save = (setting?: SeriesSetting) => saving.mutate({ call: "number-series-save", series, day, setting });
  const change = (values: Partial<typeof typed>) => {
    saving.reset();
    setTyped({ ...typed, ...values });
  };
  const error = saving.error ?? preview.error;
  const input = (name: "pattern" | "counter") => ({
    label: t(`number-series.${name}`),
    value: typed[name],
    onChange: (event: { currentTarget: HTMLInputElement }) => change({ [name]: event.currentTarget.value }),
    error: error?.field === name && errorMessage(t, error),
    "data-testid": `series-${name}`,
  });
  return (
    <SubmitForm onSubmit={() => save(setting)} className="sr-bill-stack">
      {stored.learnt_from && <Hint>{t("number-series.learnt", { number: stored.learnt_from })}</Hint>}
      <TextInput {...input("pattern")} description={t("number-series.placeholders", PLACEHOLDERS)} data-autofocus />
      {series === "credit-note" && <Hint>{t("number-series.of-invoice", { invoice: "{INVOICE}" })}</Hint>}
      <div className="sr-bill-fields">
        <TextInput {...input("counter")} placeholder={preview.data?.counter.toString()} inputMode="numeric" />
        <Select
          label={t("number-series.restart")}
          data={RESTARTS.map((value) => ({ value, label: t(`number-series.restarts.${value}`) }))}
          value={typed.restart}
          onChange={(restart) => change({ restart: restart as CounterRestart })}
          allowDeselect={false}
          data-testid="series-restart"
        />
      </div>
      <strong role="status" data-testid="series-next">
        {!error && preview.data && f.pair(t("number-series.next"), preview.data.next)}
      </strong>
      <Hint>{t("number-series.saved-for-all")}</Hint>
      <ErrorBanner error={error?.field !== "pattern" && error?.field !== "counter" && error} />
      <ButtonRow>
        <Button type="submit" loading={saving.isPending} data-testid="series-save">
          {t("forms.save")}
        </Button>
        {stored.is_set && (
          <QuietButton onClick={() => save()} data-testid="series-learn">
            {t("number-series.learn")}
          </QuietButton>
        )}
      </ButtonRow>
    </SubmitForm>
  );
}

/** A button with the dialog that changes a series. */
export function SeriesButton({ series, day }: SeriesProps) {
  const { t, f } = useLocale();
  const [opened, setOpened] = useState(false);
  const { data, error } = useCall({ call: "number-series", series, day }, { enabled: opened });
  const close = () => setOpened(false);
  const title = f.pair(t("number-series.change"), t(`number-series.kinds.${series}`));
  return (
    <>
      <QuietButton
        size="compact-xs"
        aria-label={title}
        onClick={() => setOpened(true)}
        data-testid={`series-change-${series}`}
      >
        {t("number-series.change")}
      </QuietButton>
      <Dialog opened={opened} onClose={close} title={title} size="lg">
        {data ? (
          <SeriesForm key={data.pattern} {...{ series, day }} stored={data} onSaved={close} />
        ) : (
          <ErrorBanner error={error} />
        )}
        <HelpTopic page="reference/sales" />
      </Dialog>
    </>
  );
}

/** A list of open invoices lacks the paid ones, which may have higher numbers. */
export function ImportedSeriesHint() {
  const { t } = useLocale();
  const { data } = useCall({ call: "number-series", series: "invoice" });
  if (!data?.is_imported) return null;
  return <Hint data-testid="series-imported">{t("number-series.imported")}</Hint>;
}

function SeriesRow({ series }: SeriesProps) {
  const { t } = useLocale();
  const { data, error } = useCall({ call: "number-series", series }, { fresh: true });
  return (
    <tr data-testid={`series-${series}`}>
      <td>{t(`number-series.kinds.${series}`)}</td>
      <td>{error ? errorMessage(t, error) : data?.pattern}</td>
      <td>{data?.next}</td>
      <td>
        <SeriesButton series={series} />
      </td>
    </tr>
  );
}

/** The section of Settings. */
export function NumberSeriesSection() {
  const { t } = useLocale();
  return (
    <Section title={t("number-series.title")} id="number-series">
      <BillTable label={t("number-series.title")}>
        <thead>
          <tr>
            <th>{t("number-series.documents")}</th>
            <th>{t("number-series.pattern")}</th>
            <th colSpan={2}>{t("number-series.next")}</th>
          </tr>
        </thead>
        <tbody>
          {KINDS.map((series) => (
            <SeriesRow key={series} series={series} />
          ))}
        </tbody>
      </BillTable>
    </Section>
  );
}
