// The invoices of a purchase that came in the supplier's files.

import type { StatedInvoice } from "../../../api/generated";
import { Hint, TableHead } from "../../../components/Blocks";
import { BillTable } from "../../../shared/billing/Tables";
import { useLocale } from "../../../shared/format";

const COLUMNS = ["columns.number", "columns.date", "billing.due", "billing.total", "billing.credited", "billing.open"];

export function StatedInvoices({ invoices }: { invoices: StatedInvoice[] }) {
  const { t, f } = useLocale();
  if (invoices.length === 0) return null;
  return (
    <>
      <BillTable label={t("billing.title")} id="stated-invoices">
        <TableHead columns={COLUMNS.map((key) => t(key))} />
        <tbody>
          {invoices.map(({ number, day, due, currency, total, credited, open }) => (
            <tr key={number}>
              <th scope="row">{number}</th>
              <td>{f.date(day)}</td>
              <td>{f.date(due)}</td>
              <td>{f.money({ amount: total, currency })}</td>
              <td>{credited !== 0 && f.money({ amount: credited, currency })}</td>
              <td>{f.money({ amount: open, currency })}</td>
            </tr>
          ))}
        </tbody>
      </BillTable>
      <Hint>{t("partner-file.invoices")}</Hint>
    </>
  );
}
