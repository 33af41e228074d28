// Selects a company or partner. A new partner can be added without leaving the form.

import { useState } from "react";
import type { LocalText, Row } from "../../api/generated";
import { useLocale } from "../format/format";
import { type Choice, SearchSelect } from "../inputs/SearchSelect";
import type { Body } from "../records/payload";
import { AddDialog } from "./AddDialog";
import { usePartySearch } from "./partySearch";
import { baseInputProps, type FieldControl } from "./pickers";
import type { FormValues } from "./spec";

/** The role of a partner that is added in one of these fields. */
const USUAL_ROLES = {
  buyer: "buyer",
  consignee: "buyer",
  customer: "buyer",
  seller: "exporter",
  supplier: "exporter",
  consignor: "exporter",
  maker: "manufacturer",
  carrier: "carrier",
  forwarder: "forwarder",
  inspector: "inspector",
};

/** `select` holds the props of a `SearchSelect` that can add a partner with these roles, through `dialog`. */
export function usePartyChoice(
  value: string | null,
  choose: (subject: string) => void,
  { roles, withKey }: { roles: string[]; withKey?: boolean },
) {
  const { t, f } = useLocale();
  const { select, nextNumber } = usePartySearch(value, { withKey });
  const [adding, setAdding] = useState<FormValues | null>(null);
  // A new partner is shown before the tables have it.
  const [added, setAdded] = useState<Choice | null>(null);
  const data = added?.value === select.value ? [...select.data, added] : select.data;
  const start = (name: string) => {
    // A name in Latin letters is also the one that documents for abroad print.
    const names = { [f.language]: name, ...(f.language === "zh" && !/\p{Script=Han}/u.test(name) && { en: name }) };
    setAdding({ number: nextNumber, profile: { name: names, roles, identifiers: [] } });
  };
  const onAdded = ({ subject }: Row, body: Body) => {
    setAdded({ value: subject, label: f.local((body.profile as Body).name as LocalText) });
    choose(subject);
  };
  const add = withKey ? undefined : { label: (name: string) => t("forms.new-partner", { name }), start };
  const dialog = adding && (
    <AddDialog type="partner" values={adding} onAdded={onAdded} onClose={() => setAdding(null)} />
  );
  return { select: { ...select, data, add }, dialog };
}

export function PartyField(c: FieldControl & { withKey?: boolean }) {
  const roles = Object.entries(USUAL_ROLES).flatMap(([field, role]) => (c.path.endsWith(field) ? [role] : []));
  const { select, dialog } = usePartyChoice((c.value as string) || null, c.set, { roles, withKey: c.withKey });
  return (
    <>
      <SearchSelect {...baseInputProps(c)} {...select} clearable onChange={(value) => c.set(value ?? undefined)} />
      {dialog}
    </>
  );
}
