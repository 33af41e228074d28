// The day of a count, scrap or stock list.

import { errorMessage } from "../../../api/errors";
import { DateField } from "../../../shared/form/DateField";
import { parseDate } from "../../../shared/form/dates";
import { useLocale } from "../../../shared/format/format";

export const isMistypedDay = (text: string) => text.trim() !== "" && !parseDate(text);

export function StockDayField(props: { label: string; text: string; set(text: string): void }) {
  const { t } = useLocale();
  return (
    <DateField
      label={props.label}
      description={t("stock.entry-day-why")}
      placeholder={t("stock.entry-day-now")}
      value={props.text}
      error={isMistypedDay(props.text) && errorMessage(t, { code: "not-a-day" })}
      onChange={props.set}
      data-testid="stock-day"
    />
  );
}
