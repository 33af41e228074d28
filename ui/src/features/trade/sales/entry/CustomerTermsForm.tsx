// The form for what prefills a customer's quotations and orders.

import type { CustomerTerms, Detail } from "../../../../api/generated";
import { useCall, useSubject } from "../../../../api/hooks";
import { PageHead } from "../../../../components/Blocks";
import { QueryStatus } from "../../../../shared/errors/CallStatus";
import { assembleBody } from "../../../../shared/form/assemble";
import { ChangedMeanwhile, useConcurrentEdits } from "../../../../shared/form/ConcurrentEdits";
import { resumeDraft, type StoredDraft } from "../../../../shared/form/draft";
import { Fields } from "../../../../shared/form/Fields";
import { toFormValues } from "../../../../shared/form/fill";
import type { Field, FormPageProps } from "../../../../shared/form/spec";
import { useCallForm } from "../../../../shared/form/useCallForm";
import { useLocale } from "../../../../shared/format/format";
import type { Body } from "../../../../shared/records/payload";
import { SaveFooter, useSaveAndLeave } from "./SaveFooter";
import {
  ADDRESS_FIELDS,
  Choice,
  currencyField,
  INCOTERM_FIELD,
  LANGUAGE_FIELD,
  PAYMENT_TEXT_FIELD,
  PLACE_FIELD,
  plainOptions,
  SCHEDULE_FIELD,
  textChoice,
  withOnePaymentTerm,
} from "./termFields";
import { partyRef } from "./values";

const PRICE_LIST_FIELD = textChoice("price_list", "sales.price-list", function PriceListChoice(props) {
  const lists = useCall({ call: "price-lists" }).data?.lists ?? [];
  return <Choice {...props} options={plainOptions(lists.map(({ name }) => name))} />;
});

const FIELDS: Field[] = [
  currencyField(true),
  { ...INCOTERM_FIELD, optional: true },
  { ...PLACE_FIELD, optional: true },
  PRICE_LIST_FIELD,
  LANGUAGE_FIELD,
  { path: "tax_number", type: "text", optional: true, label: "import.fields.tax_number" },
  SCHEDULE_FIELD,
  PAYMENT_TEXT_FIELD,
  ...["ship_to", "notify"].map(
    (path): Field => ({
      path,
      label: `sales.${path}`,
      type: "list",
      optional: true,
      empty: false,
      fields: ADDRESS_FIELDS,
    }),
  ),
];

const customerOf = (detail: Detail | undefined) =>
  partyRef((detail && "profile" in detail.view && detail.view.party) || (detail?.row.subject ?? ""));

export function CustomerTermsPage(props: FormPageProps) {
  const detail = useSubject(props.about ?? (props.savedDraft as StoredDraft | null)?.about ?? "");
  const terms = useCall({ call: "customer-terms", customer: customerOf(detail.data) }, { enabled: detail.isSuccess });
  if (!detail.data) return <QueryStatus query={detail} />;
  if (!terms.data) return <QueryStatus query={terms} />;
  return <TermsForm {...props} detail={detail.data} terms={terms.data} />;
}

function TermsForm({ detail, terms, ...props }: FormPageProps & { detail: Detail; terms: CustomerTerms }) {
  const { t, f } = useLocale();
  const { kind } = props.form;
  const about = detail.row.subject;
  const saved = (props.savedDraft as StoredDraft | null)?.values;
  const stored = toFormValues(FIELDS, terms as unknown as Body);
  const form = useCallForm(kind, { about }, props.draft, () => (saved?.opened ? saved : resumeDraft(saved, stored)));
  const conflicts = useConcurrentEdits(stored, form);
  const leave = useSaveAndLeave(form.draft, ["subject", about]);
  const { body, problems } = assembleBody(FIELDS, form.values);
  const next = { ...body, bank_account: terms.bank_account } as CustomerTerms;
  const send = async () =>
    problems.length ? [] : leave({ call: "customer-terms-save", customer: customerOf(detail), terms: next });
  return (
    <div className="sr-form" data-testid={`form-${kind}`}>
      <PageHead title={f.pair(t(`actions.${kind}`), f.local(detail.row.name))} subtitle={t("sales.terms-why")} />
      <Fields
        {...{ kind, detail }}
        fields={FIELDS}
        values={form.values}
        problems={form.shown(problems)}
        me=""
        set={(next) => form.change(withOnePaymentTerm(form.values, next))}
      />
      <ChangedMeanwhile conflicts={conflicts} />
      <SaveFooter {...form} onSave={() => form.submit(send)} onDiscard={() => form.run(leave)} />
    </div>
  );
}
