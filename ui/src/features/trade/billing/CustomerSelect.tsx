// Selects a customer or supplier by the subject of its party or partner.

import { useTranslation } from "react-i18next";
import type { AccountSide } from "../../../api/generated";
import { usePartySearch } from "../../../shared/form/partySearch";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";

/** With a `placeholder`, which says what no choice means, it can be cleared. */
export function CustomerSelect(props: {
  side?: AccountSide;
  value: string | undefined;
  placeholder?: string;
  onChange(subject?: string): void;
}) {
  const { t } = useTranslation();
  const { select } = usePartySearch(props.value?.replace(/^party:(.*):self$/, "$1") ?? null, {});
  return (
    <SearchSelect
      {...select}
      {...(props.placeholder && { placeholder: props.placeholder, clearable: true })}
      label={t(props.side === "supplier" ? "account.supplier.name" : "account.sales.customer")}
      onChange={(id) => props.onChange(id?.replace(/^(did:key:.*)$/, "party:$1:self"))}
      data-testid="field-customer"
    />
  );
}
