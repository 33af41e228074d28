// Where a payment to a supplier goes, and what speaks against that account.

import type { CashReceiptDraft } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { Banner } from "../../../components/Blocks";
import { joinParts, nameOf, useLocale } from "../../../shared/format/format";
import { InvoiceMatch } from "../payables/InvoiceMatch";
import { AccountFacts, BankWarning } from "./BankNotice";

function Payee({ subject, withAccount }: { subject: string; withAccount: boolean }) {
  const { t, f } = useLocale();
  const page = useCall({ call: "billing", subject }).data;
  const invoice = page?.invoices.find((sheet) => sheet.subject === subject);
  const names = useSubject(invoice?.lender ? subject : null).data?.names;
  const lender = names && invoice?.lender && nameOf(invoice.lender, names, f.language);
  return (
    <>
      {lender && <Banner tone="late" title={joinParts(invoice?.number, f.pair(t("orders.payee"), lender))} />}
      <BankWarning notice={page?.bank} isSeller={false} />
      {withAccount && page?.bank && (
        <section className="sr-card" aria-label={t("fields.bank")}>
          <AccountFacts account={page.bank.account} />
        </section>
      )}
    </>
  );
}

export function Payees({ draft: { documents = [], allocations, source } }: { draft: CashReceiptDraft }) {
  if (source) return null;
  const paid = documents.filter(
    (subject) => subject.startsWith("invoice:") || allocations.some(({ item }) => item.subject === subject),
  );
  return (
    <>
      <InvoiceMatch orders={documents.filter((subject) => subject.startsWith("order:"))} />
      {paid.map((subject) => (
        <Payee key={subject} subject={subject} withAccount={paid.length === 1} />
      ))}
    </>
  );
}
