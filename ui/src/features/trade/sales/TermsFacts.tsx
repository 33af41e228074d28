// Shows the terms of an order or of a customer: payment schedule, reference, addresses and language.

import type { ReactNode } from "react";
import type { CustomerTerms, Instalment, Money, NamedAddress, OrderTerms, PartyRef } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Facts, Hint, SecondaryButton, Subline } from "../../../components/Blocks";
import { OptionalSection } from "../../../components/OptionalSection";
import { openForm } from "../../../shared/form/open";
import { idOf, useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { instalmentAmounts, instalmentText, languageText, readAddress, readTerms } from "./orderTerms";

export const CUSTOMER_TERMS_KIND = "sales.customer-terms";

function Schedule({ schedule, total }: { schedule: Instalment[]; total?: Money | null }) {
  const { t, f } = useLocale();
  const amounts = total ? instalmentAmounts(schedule, total) : [];
  return (
    <div data-testid="schedule">
      {schedule.map((instalment, n) => (
        <div key={n}>
          {instalmentText(t, f, instalment)}
          {amounts[n] && <Subline>{f.money(amounts[n])}</Subline>}
        </div>
      ))}
    </div>
  );
}

function addresses(list: Array<NamedAddress | undefined>): ReactNode {
  const known = list.filter((one) => one !== undefined);
  const shown = known.map(({ name, address }, n) => (
    <div key={n}>
      {name}
      <Subline>{address}</Subline>
    </div>
  ));
  return known.length > 0 && shown;
}

/** An order's terms as rows for `Facts`. */
export function useTermsFacts(
  isPurchase = false,
): (terms: OrderTerms, total?: Money | null) => Array<[string, ReactNode]> {
  const { t } = useLocale();
  return (terms, total) => [
    [t("sales.schedule"), terms.schedule && <Schedule key="s" schedule={terms.schedule} total={total} />],
    [t("sales.payment-text"), terms.payment_text],
    [t(isPurchase ? "sales.supplier-reference" : "sales.reference"), terms.reference],
    [t("sales.ship_to"), addresses([terms.ship_to])],
    [t("sales.letter-of-credit"), terms.letter_of_credit],
    [t("sales.consignee"), terms.consignee],
    [t("sales.notify"), addresses([terms.notify])],
    [t("sales.language"), terms.language && languageText(t, terms.language)],
  ];
}

export function OrderTermsFacts(props: { value: unknown; total?: Money | null }) {
  return <Facts items={useTermsFacts()(readTerms(props.value), props.total)} />;
}

export function CustomerTermsFacts({ value }: { value: unknown }) {
  const { t, f } = useLocale();
  const terms = (value ?? {}) as CustomerTerms;
  const { schedule, payment_text, language } = readTerms(value);
  const listed = (list: unknown) => addresses(Array.isArray(list) ? list.map(readAddress) : []);
  const place = typeof terms.place?.name === "string" && f.place(terms.place);
  return (
    <Facts
      items={[
        [t("forms.currency"), String(terms.currency ?? "")],
        [t("fields.incoterm"), [terms.incoterm, place].filter(Boolean).join(" ")],
        ...useTermsFacts()({ schedule, payment_text, language }).filter(([, shown]) => shown),
        [t("import.fields.tax_number"), String(terms.tax_number ?? "")],
        [t("sales.price-list"), String(terms.price_list ?? "")],
        [t("sales.ship_to"), listed(terms.ship_to)],
        [t("sales.notify"), listed(terms.notify)],
      ]}
    />
  );
}

/** The section of a customer's page with what prefills its quotations and orders. */
export function CustomerTermsSection({ customer, subject }: { customer: PartyRef; subject: string }) {
  const { t } = useLocale();
  const isOther = idOf(customer) !== useSession().party;
  const terms = useCall({ call: "customer-terms", customer }, { enabled: isOther }).data;
  if (!isOther || !terms) return null;
  const isEmpty = Object.keys(terms).length === 0;
  const edit = (
    <WhenUnlocked>
      <SecondaryButton onClick={() => openForm(CUSTOMER_TERMS_KIND, subject)} data-testid="edit-customer-terms">
        {t("forms.change")}
      </SecondaryButton>
    </WhenUnlocked>
  );
  return (
    <OptionalSection
      key={subject}
      isEmpty={isEmpty}
      title={t("fields.customer_terms")}
      actions={edit}
      id="customer-terms"
    >
      {isEmpty ? <Hint>{t("sales.no-terms")}</Hint> : <CustomerTermsFacts value={terms} />}
    </OptionalSection>
  );
}
