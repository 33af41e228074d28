// Shows what an export declaration takes from the records and its items.

import type { DeclarationBox, DeclarationForm, DeclaredAmount } from "../../../api/generated";
import { Hint, Section, Subline, TableHead } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { parseDigits, parseMoney } from "../cases/amounts";

const SHOWN_BOXES: DeclarationBox[] = [
  "shipper",
  "producer",
  "agent",
  "consignee",
  "contract",
  "destination",
  "port",
  "transport",
  "conveyance",
  "bill",
  "containers",
  "packages",
  "gross",
  "net",
  "terms",
  "freight",
  "insurance",
  "other-costs",
];

function Items({ form }: { form: DeclarationForm }) {
  const { t, f } = useLocale();
  const money = (amount: string | null) => amount !== null && f.money(parseMoney(amount, form.currency));
  const amount = ({ quantity, unit }: DeclaredAmount) => `${f.digits(parseDigits(quantity))} ${unit}`;
  const head = ["item", "cells.code", "cells.name", "statutory", "sold", "total"];
  return (
    <table className="sr-landed sr-export-items" data-testid="items">
      <TableHead columns={head.map((name) => t(`declaration.${name}`))} />
      <tbody>
        {form.items.map((item, n) => (
          <tr key={n}>
            <td>{n + 1}</td>
            <td>{item.code}</td>
            <td>
              {item.name} <Subline>{[item.articles.join(", "), item.elements].filter(Boolean).join(" · ")}</Subline>
            </td>
            <td>{item.statutory.map(amount).join(" · ")}</td>
            <td>{amount(item.sold)}</td>
            <td>{money(item.total)}</td>
          </tr>
        ))}
      </tbody>
      <tfoot>
        {(["total", "fob"] as const).map((sum) => (
          <tr key={sum}>
            <th scope="row" colSpan={5}>
              {t(`declaration.sums.${sum}`)}
            </th>
            <td data-testid={`sum-${sum}`}>{money(form[sum]) || t("customs.no-value")}</td>
          </tr>
        ))}
      </tfoot>
    </table>
  );
}

export function FormPreview({ form }: { form: DeclarationForm }) {
  const { t, f } = useLocale();
  const value = (box: DeclarationBox, text = "") =>
    (box === "gross" || box === "net") && /^[\d.]+$/.test(text) ? f.digits(parseDigits(text)) : text;
  return (
    <Section title={t("declaration.preview")} id="export-preview">
      <Hint>{t("declaration.preview-why")}</Hint>
      <dl className="sr-export-boxes">
        {SHOWN_BOXES.filter((box) => form.boxes[box]).map((box) => (
          <div key={box}>
            <dt>{t(`declaration.boxes.${box}`)}</dt>
            <dd data-testid={`box-${box}`}>{value(box, form.boxes[box])}</dd>
          </div>
        ))}
      </dl>
      <Items form={form} />
    </Section>
  );
}
