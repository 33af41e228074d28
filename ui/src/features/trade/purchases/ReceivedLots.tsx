// What a goods receipt says of each lot.

import type { Detail, GoodsReceiptRow } from "../../../api/generated";
import { Link, Soft } from "../../../components/Blocks";
import { subtractQuantity } from "../../../shared/form/numbers";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import "./receipts.css";

const HEADINGS = [
  "types.product",
  "goods-receipt.lot",
  "goods-receipt.expected",
  "fields.received",
  "fields.rejected",
  "goods-receipt.accepted",
];

/** Our article number, with the name that the purchase shows. */
export function useProductLabel({ names }: Detail): (row: GoodsReceiptRow) => string {
  const { f } = useLocale();
  return (row) => joinParts(shortId(row.product), f.local(names[row.ordered_as]?.name));
}

export function ReceivedLots({ detail, rows }: { detail: Detail; rows: GoodsReceiptRow[] }) {
  const { t, f } = useLocale();
  const productOf = useProductLabel(detail);
  // Nobody has advised lots that were typed on arrival.
  const isAdvised = rows.some((row) => row.source !== "typed");
  const headings = HEADINGS.filter((key) => isAdvised || key !== "goods-receipt.expected");
  return (
    <table className="sr-receipt-lots" data-testid="received-lots">
      <thead>
        <tr>
          {headings.map((key) => (
            <th key={key} scope="col">
              {t(key)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, n) => (
          <tr key={n}>
            <th scope="row">{productOf(row)}</th>
            <td>
              {row.lot ? <Link href={subjectUrl(row.lot)}>{row.number}</Link> : row.number}{" "}
              {row.expires && <Soft>{f.pair(t("fields.expires"), f.date(row.expires))}</Soft>}
            </td>
            {isAdvised && <td className="sr-receipt-amount">{row.source !== "typed" && f.quantity(row.expected)}</td>}
            <td className="sr-receipt-amount">{f.quantity(row.received)}</td>
            <td className="sr-receipt-amount">{row.rejected.value > 0 && f.quantity(row.rejected)}</td>
            <td className="sr-receipt-amount">{f.quantity(subtractQuantity(row.received, row.rejected))}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
