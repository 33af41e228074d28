// The day of a count, scrap or stock list.

import { TextInput } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import { parseDate } from "../../../shared/form/dates";
import { useLocale } from "../../../shared/format/format";

export const isMistypedDay = (text: string) => text.trim() !== "" && !parseDate(text);

export function StockDayField(props: { label: string; text: string; set(text: string): void }) {
  const { t } = useLocale();
  return (
    <TextInput
      label={props.label}
      description={t("stock.entry-day-why")}
      placeholder={t("stock.entry-day-now")}
      value={props.text}
      error={isMistypedDay(props.text) && errorMessage(t, { code: "not-a-day" })}
      onChange={(event) => props.set(event.currentTarget.value)}
      data-testid="stock-day"
    />
  );
}
