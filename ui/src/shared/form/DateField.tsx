// The one input for dates. It is typed into; its calendar opens only on request, by its button or the down arrow.

import { Popover, TextInput, type TextInputProps } from "@mantine/core";
import { IconCalendar } from "@tabler/icons-react";
import { type KeyboardEvent, lazy, Suspense, useRef, useState } from "react";
import { IconButton } from "../../components/Blocks";
import { useLocale } from "../format/format";
import { dateReadings, dateText, parseDate } from "./dates";
import "./dateField.css";

const Calendar = lazy(async () => ({ default: (await import("./Calendar")).Calendar }));

interface DateFieldProps extends Omit<TextInputProps, "value" | "onChange"> {
  /** The text as typed, which `parseDate` reads. */
  value: string;
  onChange(text: string): void;
  /** Offers the present time below the calendar. */
  onNow?(): void;
}

interface CalendarButtonProps extends Pick<DateFieldProps, "value" | "onChange" | "onNow"> {
  isOpen: boolean;
  setOpen(isOpen: boolean): void;
  /** Closes the calendar and returns to the input. */
  leave(): void;
}

function CalendarButton({ value, onChange, onNow, isOpen, setOpen, leave }: CalendarButtonProps) {
  const { t } = useLocale();
  const [typed] = dateReadings(value);
  const pick = (day: string) => {
    leave();
    onChange(dateText({ clock: null, ...typed, day }));
  };
  const pickNow = () => {
    leave();
    onNow?.();
  };
  return (
    <Popover opened={isOpen} onChange={setOpen} position="bottom-end" shadow="md" trapFocus closeOnEscape={false}>
      <Popover.Target>
        {/* Tab goes on to the next field. */}
        <IconButton size="sm" tabIndex={-1} aria-label={t("forms.calendar")} onClick={() => setOpen(!isOpen)}>
          <IconCalendar size={16} />
        </IconButton>
      </Popover.Target>
      {/* Neither Escape nor a click may close a dialog or popover around the field. */}
      <Popover.Dropdown
        className="sr-calendar"
        data-mantine-stop-propagation
        onMouseDown={(event) => event.stopPropagation()}
        onKeyDown={(event) => event.key === "Escape" && leave()}
      >
        <Suspense>
          <Calendar day={typed?.day} onPick={pick} onNow={onNow && pickNow} />
        </Suspense>
      </Popover.Dropdown>
    </Popover>
  );
}

export function DateField({ value, onChange, onNow, error, ...props }: DateFieldProps) {
  const { t, f } = useLocale();
  const input = useRef<HTMLInputElement>(null);
  const [isOpen, setOpen] = useState(false);
  const date = parseDate(value);
  const [one, other] = dateReadings(value);
  const ambiguity = one && other && t("forms.ambiguous-date", { one: f.date(one.day), other: f.date(other.day) });
  const openOnArrow = (event: KeyboardEvent) => {
    if (event.key !== "ArrowDown" || event.nativeEvent.isComposing) return;
    event.preventDefault();
    setOpen(true);
  };
  const leave = () => {
    setOpen(false);
    input.current?.focus();
  };
  return (
    <TextInput
      placeholder={t("forms.day-hint")}
      autoComplete="off"
      aria-keyshortcuts="ArrowDown"
      {...props}
      ref={input}
      value={value}
      error={ambiguity || error}
      onChange={(event) => onChange(event.currentTarget.value)}
      onKeyDown={openOnArrow}
      // Written out, it keeps its meaning in a draft that is opened next year.
      onBlur={() => date?.lacksYear && onChange(dateText(date))}
      rightSection={<CalendarButton {...{ value, onChange, onNow, isOpen, setOpen, leave }} />}
      inputContainer={(children) => (
        <>
          {children}
          {date?.lacksYear && (
            <output className="sr-date-reading" data-testid="date-reading">
              {f.date(date.day)}
            </output>
          )}
        </>
      )}
    />
  );
}
