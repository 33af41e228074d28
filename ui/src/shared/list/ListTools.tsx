// The period filter of a list, and the buttons that save the list as a workbook or CSV file.

import { Button, Popover, TextInput } from "@mantine/core";
import { IconCalendar, IconDownload } from "@tabler/icons-react";
import type { ListPeriod, ListQuery } from "../../api/generated";
import { useCallMutation } from "../../api/hooks";
import { ErrorBanner } from "../errors/CallStatus";
import { saveFile } from "../files/saving";
import { useLocale } from "../format/format";
import { currentTime } from "../time/clock";
import { firmWallTime } from "../time/zones";

export const PRESETS = ["this-month", "last-month", "this-year", "last-year"] as const;
type Preset = (typeof PRESETS)[number];

/** The first and last day of a period relative to today. */
export function presetPeriod(preset: Preset, now: Date): ListPeriod {
  const today = firmWallTime(now);
  const month = today.getUTCMonth();
  const spans: Record<Preset, [first: number, count: number]> = {
    "this-month": [month, 1],
    "last-month": [month - 1, 1],
    "this-year": [0, 12],
    "last-year": [-12, 12],
  };
  const [first, count] = spans[preset];
  const day = (of: number, date: number) =>
    new Date(Date.UTC(today.getUTCFullYear(), of, date)).toISOString().slice(0, 10);
  return { from: day(first, 1), to: day(first + count, 0) };
}

/** The preset that a period is today, if any. */
export function presetOf(period: ListPeriod | undefined): Preset | undefined {
  return PRESETS.find((preset) => {
    const { from, to } = presetPeriod(preset, currentTime());
    return period?.from === from && period?.to === to;
  });
}

/** The period in a route's query; none if it has neither end. */
export function periodOf(query: URLSearchParams): ListPeriod | undefined {
  const [from, to] = ["from", "to"].map((end) => query.get(end) || undefined);
  return from || to ? { from, to } : undefined;
}

export function PeriodFilter({ period, set }: { period: ListPeriod | undefined; set(period?: ListPeriod): void }) {
  const { t, f } = useLocale();
  const chosen = presetOf(period);
  const presetButton = (preset: Preset) => (
    <Button
      key={preset}
      className="sr-period-preset"
      size="xs"
      variant={preset === chosen ? "filled" : "default"}
      aria-pressed={preset === chosen}
      onClick={() => set(preset === chosen ? undefined : presetPeriod(preset, currentTime()))}
      data-testid={`period-${preset}`}
    >
      {t(`lists.period.${preset}`)}
    </Button>
  );
  const isOther = period !== undefined && chosen !== "this-month";
  const label = isOther ? `${f.date(period.from)} – ${f.date(period.to)}` : t("lists.period.title");
  return (
    <>
      {presetButton("this-month")}
      <Popover position="bottom-end" withArrow shadow="md" trapFocus returnFocus>
        <Popover.Target>
          <Button
            size="xs"
            variant={isOther ? "filled" : "default"}
            leftSection={<IconCalendar size={14} />}
            className="sr-collapsible"
            title={label}
            data-testid="period"
          >
            {label}
          </Button>
        </Popover.Target>
        <Popover.Dropdown>
          <div className="sr-stack">
            {PRESETS.map(presetButton)}
            {(["from", "to"] as const).map((end) => (
              <TextInput
                key={end}
                type="date"
                size="xs"
                max="9999-12-31"
                label={t(`lists.period.${end}`)}
                value={period?.[end] ?? ""}
                onChange={(e) => set({ ...period, [end]: e.currentTarget.value })}
              />
            ))}
            <Button size="xs" variant="subtle" onClick={() => set(undefined)}>
              {t("lists.period.any")}
            </Button>
          </div>
        </Popover.Dropdown>
      </Popover>
    </>
  );
}

export function ExportButtons(props: { query: ListQuery; disabled: boolean; ofSelection?: boolean }) {
  const { query, disabled, ofSelection } = props;
  const { t, f } = useLocale();
  const save = useCallMutation<"export-list">((file) => saveFile(file.name, file.content));
  return (
    <>
      {(["xlsx", "csv"] as const).map((format) => (
        <Button
          key={format}
          className="sr-export"
          size="xs"
          variant="default"
          leftSection={format === "xlsx" && <IconDownload size={14} />}
          title={t(ofSelection ? "lists.selection.export-hint" : `lists.export.${format}-hint`)}
          disabled={disabled}
          loading={save.isPending && save.variables?.format === format}
          onClick={() => save.mutate({ call: "export-list", query, format, language: f.language, with_figures: true })}
          data-testid={`${ofSelection ? "selection" : "export"}-${format}`}
        >
          {t(`lists.export.${format}`)}
        </Button>
      ))}
      <ErrorBanner error={save.error} />
    </>
  );
}
