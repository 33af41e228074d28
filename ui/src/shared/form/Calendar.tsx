// The calendar of a date field. It is loaded, with its library, when it is first opened.

import { DatePicker } from "@mantine/dates";
import { useEffect, useRef } from "react";
import { SecondaryButton } from "../../components/Blocks";
import { useLocale } from "../format/format";
import { currentTime } from "../time/clock";
import { firmDay } from "../time/zones";
import "@mantine/dates/styles.css";
import "dayjs/locale/de";
import "dayjs/locale/zh-cn";

interface CalendarProps {
  /** `2026-11-03` */
  day: string | undefined;
  onPick(day: string): void;
  onNow?(): void;
}

export function Calendar({ day, onPick, onNow }: CalendarProps) {
  const { t, f } = useLocale();
  const root = useRef<HTMLDivElement>(null);
  const today = firmDay(currentTime());
  const start = day ?? today;
  const isChinese = f.language === "zh";
  // The popover may have taken the focus before the calendar was loaded.
  useEffect(() => root.current?.querySelector<HTMLElement>("[data-autofocus]")?.focus({ preventScroll: true }), []);
  const dayProps = (date: string) => ({
    "data-autofocus": date === start || undefined,
    "aria-current": date === today ? ("date" as const) : undefined,
  });
  return (
    <>
      <DatePicker
        ref={root}
        value={day ?? null}
        defaultDate={start}
        onChange={(picked) => picked && onPick(picked)}
        locale={isChinese ? "zh-cn" : f.language}
        monthLabelFormat={isChinese ? "YYYY年M月" : "MMMM YYYY"}
        previousLabel={t("forms.calendar-earlier")}
        nextLabel={t("forms.calendar-later")}
        getDayAriaLabel={f.date}
        getDayProps={dayProps}
        weekendDays={[]}
        hideOutsideDates
        __stopPropagation
      />
      {onNow && (
        <SecondaryButton fullWidth mt="sm" onClick={onNow} data-mantine-stop-propagation>
          {t("forms.now")}
        </SecondaryButton>
      )}
    </>
  );
}
