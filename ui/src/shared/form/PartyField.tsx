// Selects a company or partner. A new partner can be added without leaving the form.

import { useState } from "react";
import type { LocalText, Row } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { useLocale } from "../format";
import type { Body } from "../payload";
import { type Choice, SearchSelect } from "../SearchSelect";
import { AddDialog } from "./AddDialog";
import { baseInputProps, type FieldControl } from "./pickers";
import type { FormValues } from "./spec";

export function PartyField(c: FieldControl & { withKey?: boolean }) {
  const { t, f } = useLocale();
  const parties = useCall({ call: "parties" });
  const [adding, setAdding] = useState<FormValues | null>(null);
  // In an alliance, a new partner is listed only once confirmed, so remember it here.
  const [added, setAdded] = useState<Choice | null>(null);
  const data = (parties.data ?? [])
    .filter((p) => !c.withKey || p.party)
    .map((p) => ({ value: p.party ?? p.subject, label: f.local(p.profile.name) }));
  if (added && data.every((one) => one.value !== added.value)) data.push(added);
  const start = (name: string) => {
    const roles = c.path.endsWith("consignee") || c.path.endsWith("buyer") ? ["buyer"] : [];
    const partners = parties.data?.filter((p) => p.subject.startsWith("partner:")).length ?? 0;
    const number = `P-${String(partners + 1).padStart(4, "0")}`;
    // A name in Latin letters is also the one that documents for abroad print.
    const names = { [f.language]: name, ...(f.language === "zh" && !/\p{Script=Han}/u.test(name) && { en: name }) };
    setAdding({ number, profile: { name: names, roles, identifiers: [] } });
  };
  const onAdded = ({ subject }: Row, body: Body) => {
    setAdded({ value: subject, label: f.local((body.profile as Body).name as LocalText) });
    c.set(subject);
  };
  return (
    <>
      <SearchSelect
        {...baseInputProps(c)}
        clearable
        data={data}
        value={(c.value as string) ?? null}
        isSearching={parties.isPending}
        add={c.withKey ? undefined : { label: (name) => t("forms.new-partner", { name }), start }}
        onChange={(value) => c.set(value ?? undefined)}
        nothingFoundMessage={t("forms.nothing-found")}
      />
      {adding && <AddDialog type="partner" values={adding} onAdded={onAdded} onClose={() => setAdding(null)} />}
    </>
  );
}
