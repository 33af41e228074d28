// What we have recorded on a supplier's invoice or as a deposit: payments, refunds and credit notes.

import type { Payable, SupplierAdvance, SupplierLine } from "../../../api/generated";
import { TableHead } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { CorrectPaymentButton, PaymentNotes } from "../billing/Money";
import { BillTable } from "../billing/Tables";
import { CreditNoteButton } from "./CreditNoteForm";
import { ConflictNotice } from "./Payables";

export function OwnLines({ item, label }: { item: Payable | SupplierAdvance; label: string }) {
  const { t, f } = useLocale();
  const lines = [...item.lines].sort((a, b) => a.transfer.day.localeCompare(b.transfer.day));
  const correction = (line: SupplierLine) =>
    line.kind === "credit-note" && "subject" in item ? (
      <CreditNoteButton invoice={item} replaces={line} />
    ) : (
      <CorrectPaymentButton payment={line.transfer.receipt ?? line.id} supplier={item.supplier} />
    );
  return (
    <>
      <ConflictNotice item={item} />
      {lines.length > 0 && (
        <BillTable label={label} id="supplier-lines">
          <TableHead columns={[label, t("fields.amount"), null]} />
          <tbody>
            {lines.map((line) => (
              <tr key={line.id}>
                <th scope="row">
                  {joinParts(
                    f.date(line.transfer.day),
                    line.kind === "credit-note" && t("kinds.marketplace.credited"),
                    line.transfer.reference,
                  )}
                  <PaymentNotes line={line} currency={line.currency} />
                </th>
                <td>{f.money({ amount: line.amount + line.transfer.charges, currency: line.currency })}</td>
                <td>{correction(line)}</td>
              </tr>
            ))}
          </tbody>
        </BillTable>
      )}
    </>
  );
}
