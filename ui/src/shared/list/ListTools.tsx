// The period filter of a list, and the button that saves the list as a workbook or CSV file.

import { Button, Menu, Popover } from "@mantine/core";
import { IconCalendar, IconDownload } from "@tabler/icons-react";
import { useState } from "react";
import type { Call, GeneratedFile, ListFormat, ListPeriod, ListQuery } from "../../api/generated";
import { useCallMutation } from "../../api/hooks";
import type { ReplyOf } from "../../api/host";
import { Action } from "../../components/ActionBar";
import { ErrorBanner } from "../errors/CallStatus";
import { saveFile } from "../files/saving";
import { DateField } from "../form/DateField";
import { localiseDateInput, parseDate } from "../form/dates";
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
  const [typed, setTyped] = useState<ListPeriod>({});
  const choose = (next?: ListPeriod) => {
    setTyped({});
    set(next);
  };
  const presetButton = (preset: Preset) => (
    <Button
      key={preset}
      size="xs"
      variant={preset === chosen ? "filled" : "default"}
      aria-pressed={preset === chosen}
      onClick={() => choose(preset === chosen ? undefined : presetPeriod(preset, currentTime()))}
      data-testid={`period-${preset}`}
    >
      {t(`lists.period.${preset}`)}
    </Button>
  );
  const dayField = (end: "from" | "to") => {
    const text = typed[end] ?? localiseDateInput(period?.[end] ?? "");
    const enter = (next: string) => {
      setTyped({ ...typed, [end]: next });
      const day = next.trim() && parseDate(next)?.day;
      if (day !== undefined) set({ ...period, [end]: day });
    };
    const error = text.trim() && !parseDate(text) && t("errors.not-a-day");
    return <DateField size="xs" w={200} label={t(`lists.period.${end}`)} value={text} error={error} onChange={enter} />;
  };
  const days = period ? `${f.date(period.from)} – ${f.date(period.to)}` : t("lists.period.title");
  return (
    <Popover position="bottom-start" withArrow shadow="md" trapFocus returnFocus onClose={() => setTyped({})}>
      <Popover.Target>
        <Button
          size="xs"
          variant={period ? "light" : "default"}
          leftSection={<IconCalendar size={14} />}
          data-testid="period"
        >
          {chosen ? t(`lists.period.${chosen}`) : days}
        </Button>
      </Popover.Target>
      <Popover.Dropdown>
        <div className="sr-stack">
          {PRESETS.map(presetButton)}
          {dayField("from")}
          {dayField("to")}
          <Button size="xs" variant="subtle" onClick={() => choose(undefined)}>
            {t("lists.period.any")}
          </Button>
        </div>
      </Popover.Dropdown>
    </Popover>
  );
}

/** The calls that answer with a file. */
type FileCall = {
  [N in Call["call"]]: ReplyOf<Extract<Call, { call: N }>> extends GeneratedFile ? N : never;
}[Call["call"]];

interface ExportProps {
  request(format: ListFormat, language: string): Extract<Call, { call: FileCall }>;
  /** The core writes it only as a workbook, so there is nothing to choose. */
  isWorkbookOnly?: boolean;
  disabled?: boolean;
  title?: string;
  /** The test id, with which those of the formats begin. */
  id?: string;
}

const FORMATS: readonly ListFormat[] = ["xlsx", "csv"];

/** The one export of a list, with its formats in a menu. */
export function ExportButton({ request, isWorkbookOnly, id = "export", ...action }: ExportProps) {
  const { t, f } = useLocale();
  const file = useCallMutation<FileCall>(({ name, content }) => saveFile(name, content));
  const save = (format: ListFormat) => file.mutate(request(format, f.language));
  const items = FORMATS.map((format) => (
    <Menu.Item key={format} onClick={() => save(format)} data-testid={`${id}-${format}`}>
      {t(`lists.export.${format}`)}
    </Menu.Item>
  ));
  return (
    <>
      <span className="sr-export">
        <Action
          {...action}
          {...(isWorkbookOnly ? { onClick: () => save("xlsx") } : { items })}
          size="xs"
          leftSection={<IconDownload size={14} />}
          loading={file.isPending}
          data-testid={id}
        >
          {t("lists.export.title")}
        </Action>
      </span>
      <ErrorBanner error={file.error} />
    </>
  );
}

/** The request that exports a list of subjects. */
export const listExport = (query: ListQuery) => (format: ListFormat, language: string) =>
  ({ call: "export-list", query, format, language }) as const;
