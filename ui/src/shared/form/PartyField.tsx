// Selects a company or partner. A new partner can be added without leaving the form.

import { Button, Select } from "@mantine/core";
import { useContext, useState } from "react";
import { asUserError } from "../../api/errors";
import type { LocalText, UserError } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { call } from "../../api/host";
import { ErrorBanner } from "../CallStatus";
import { Dialog } from "../controls";
import { useLocale } from "../format";
import { type Body, buildPayload } from "../payload";
import { FormsContext } from "../RecordBody";
import { useSigning } from "../signing";
import { assembleBody } from "./assemble";
import { Fields } from "./Fields";
import { baseInputProps, type FieldControl } from "./pickers";
import type { FormValues } from "./spec";

const ADD_PARTNER_KIND = "parties.partner-named";
/** The value of the option that adds a partner; no party or subject looks like it. */
const NEW_PARTNER_OPTION = "new";

interface PartyOption {
  value: string;
  label: string;
}

function NewPartnerForm(props: { values: FormValues; onAdded(partner: PartyOption): void }) {
  const { t, f } = useLocale();
  const signing = useSigning();
  const fields = useContext(FormsContext).find((form) => form.kind === ADD_PARTNER_KIND)?.fields ?? [];
  const [values, setValues] = useState(props.values);
  const [problems, setProblems] = useState<UserError[]>([]);
  const [busy, setBusy] = useState(false);
  const add = async (body: Body): Promise<UserError[]> => {
    const { review, records, problems } = await call({
      call: "review",
      payloads: [buildPayload(ADD_PARTNER_KIND, body)],
    });
    const partner = records[0]?.subjects.find((row) => row.type === "partner");
    if (problems.length > 0 || !partner) return problems;
    await signing.sign({ review, draft: null, kind: ADD_PARTNER_KIND, count: 1 });
    props.onAdded({ value: partner.subject, label: f.local((body.profile as Body).name as LocalText) });
    return [];
  };
  const save = async () => {
    const assembled = assembleBody(fields, values);
    setBusy(true);
    setProblems(
      assembled.problems.length ? assembled.problems : await add(assembled.body).catch((error) => [asUserError(error)]),
    );
    setBusy(false);
  };
  const general = problems.find((problem) => !problem.field);
  return (
    <div data-testid="new-partner">
      <ErrorBanner error={general} />
      <Fields
        kind={ADD_PARTNER_KIND}
        fields={fields}
        values={values}
        problems={problems}
        detail={null}
        me=""
        set={setValues}
      />
      <Button mt={16} onClick={save} loading={busy} data-testid="save-partner">
        {t("forms.save")}
      </Button>
    </div>
  );
}

export function PartyField(c: FieldControl & { withKey?: boolean }) {
  const { t, f } = useLocale();
  const parties = useCall({ call: "parties" });
  const [search, setSearch] = useState("");
  const [adding, setAdding] = useState<FormValues | null>(null);
  // In an alliance, a new partner is listed only once confirmed, so remember it here.
  const [added, setAdded] = useState<PartyOption | null>(null);
  const data = (parties.data ?? [])
    .filter((p) => !c.withKey || p.party)
    .map((p) => ({ value: p.party ?? p.subject, label: f.local(p.profile.name) }));
  if (added && data.every((one) => one.value !== added.value)) data.push(added);
  const name = search.trim();
  const offerNew = !c.withKey && name !== "" && data.every((one) => one.label !== name);
  const pick = (value: string | null) => {
    const roles = c.path.endsWith("consignee") || c.path.endsWith("buyer") ? ["buyer"] : [];
    const partners = parties.data?.filter((p) => p.subject.startsWith("partner:")).length ?? 0;
    const number = `P-${String(partners + 1).padStart(4, "0")}`;
    // A name in Latin letters is also the one that documents for abroad print.
    const names = { [f.language]: name, ...(f.language === "zh" && !/\p{Script=Han}/u.test(name) && { en: name }) };
    if (value === NEW_PARTNER_OPTION) setAdding({ number, profile: { name: names, roles, identifiers: [] } });
    else c.set(value ?? undefined);
  };
  const onAdded = (partner: PartyOption) => {
    setAdded(partner);
    setAdding(null);
    c.set(partner.value);
  };
  return (
    <>
      <Select
        {...baseInputProps(c)}
        searchable
        clearable
        data={offerNew ? [...data, { value: NEW_PARTNER_OPTION, label: t("forms.new-partner", { name }) }] : data}
        value={(c.value as string) ?? null}
        onSearchChange={setSearch}
        onChange={pick}
        nothingFoundMessage={t("forms.nothing-found")}
      />
      {adding && (
        <Dialog opened size="xl" title={t(`actions.${ADD_PARTNER_KIND}`)} onClose={() => setAdding(null)}>
          <NewPartnerForm values={adding} onAdded={onAdded} />
        </Dialog>
      )}
    </>
  );
}
