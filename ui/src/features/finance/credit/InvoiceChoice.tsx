// Selects one of our invoices that can be financed, shown with its due date and what is left to pay after a deposit.

import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import { useCall, useSubject, useSubjects } from "../../../api/hooks";
import type { CustomFieldProps } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format/format";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";
import type { ListRow } from "../../../shared/list/listColumns";
import { useSession } from "../../../shared/session/session";

const MAX_CANDIDATES = 40;

/** Our accepted invoices that match a text. A row does not show a pledge, so each invoice's actions decide. */
function useFinanceable(text: string): { rows: ListRow[]; isLoading: boolean; hasMore: boolean } {
  const page = { text, chip: "owed", sort: "due", descending: true, offset: 0, limit: MAX_CANDIDATES, trade: true };
  const by = useSession().party ?? "";
  const list = useCall({ call: "list", table: "invoices", by, ...page }, { keepPrevious: true });
  const accepted = (list.data?.rows ?? []).map((row, n) => ({
    ...row,
    trade: list.data?.trade?.[n],
    marks: list.data?.marks?.[n],
  }));
  const details = useSubjects(accepted.map((row) => row.subject));
  const rows = accepted.filter((_, n) =>
    details[n]?.data?.actions.some(({ kind, refused }) => kind === "credit.finance-asked" && refused === null),
  );
  return {
    rows,
    hasMore: (list.data?.total ?? 0) > accepted.length,
    isLoading: list.isPending || list.isPlaceholderData || details.some((detail) => detail.isPending),
  };
}

export function InvoiceChoice({ label, path, problems, value, set }: CustomFieldProps) {
  const { t, f } = useLocale();
  const [typed, setTyped] = useState("");
  const [text] = useDebouncedValue(typed, 150);
  const { rows, isLoading, hasMore } = useFinanceable(text);
  const subject = typeof value === "string" ? value : null;
  const chosen = useSubject(subject).data?.row;
  // The chosen invoice stays, though a search or the limit may leave it out.
  const shown: ListRow[] = chosen && rows.every((row) => row.subject !== subject) ? [chosen, ...rows] : rows;
  const data = shown.map((row) => ({
    value: row.subject,
    label: joinParts(
      row.number,
      f.local(row.other ?? row.name),
      row.marks?.other,
      row.trade?.balance && f.money(row.trade.balance),
      row.due && t("credit.due-on", { day: f.day(row.due) }),
    ),
  }));
  return (
    <SearchSelect
      label={label}
      description={t("credit.financeable")}
      withAsterisk
      clearable
      data={data}
      value={subject}
      onChange={(next) => set(next ?? undefined)}
      onSearch={setTyped}
      isSearching={isLoading || text !== typed}
      hasMore={hasMore}
      nothingFoundMessage={isLoading ? undefined : t("forms.nothing-found")}
      error={problems[0] && errorMessage(t, problems[0])}
      data-testid={`field-${path}`}
    />
  );
}
