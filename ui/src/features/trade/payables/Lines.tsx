// What we have recorded on a supplier's invoice or as a deposit: payments, refunds and credit notes.

import { useState } from "react";
import type { Payable, SupplierAdvance, SupplierLine } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { TableHead } from "../../../components/Blocks";
import { CorrectPaymentButton, PaymentNotes } from "../../../shared/billing/Money";
import { ConflictNotice } from "../../../shared/billing/Payables";
import { BillTable } from "../../../shared/billing/Tables";
import { ErrorBanner } from "../../../shared/CallStatus";
import { joinParts, useLocale } from "../../../shared/format";
import { WhenUnlocked } from "../../../shared/Unlock";
import { EarlierYearWarning, RemoveButton } from "./EntryDialog";

export function OwnLines({ item, label }: { item: Payable | SupplierAdvance; label: string }) {
  const { t, f } = useLocale();
  const { mutate, isPending, error } = useRefreshingMutation<"supplier-posting-remove">();
  const [removing, setRemoving] = useState<string>();
  const lines = [...item.lines].sort((a, b) => a.transfer.day.localeCompare(b.transfer.day));
  const correction = ({ id, kind, transfer }: SupplierLine) => {
    if (kind !== "credit-note" || !("subject" in item))
      return <CorrectPaymentButton payment={transfer.receipt ?? id} supplier={item.supplier} />;
    const request = { call: "supplier-posting-remove", order: item.subject, number: item.number, id } as const;
    return (
      <WhenUnlocked>
        <RemoveButton
          size="compact-xs"
          confirmation={t("supplier-invoice.remove-posting")}
          onAsk={() => setRemoving(id)}
          onRemove={() => isPending || mutate(request)}
        />
      </WhenUnlocked>
    );
  };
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
                  {removing === line.id && <EarlierYearWarning days={[line.transfer.day]} />}
                </th>
                <td>{f.money({ amount: line.amount + line.transfer.charges, currency: line.currency })}</td>
                <td>{correction(line)}</td>
              </tr>
            ))}
          </tbody>
        </BillTable>
      )}
      <ErrorBanner error={error} />
    </>
  );
}
