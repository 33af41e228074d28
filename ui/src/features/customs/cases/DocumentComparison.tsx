// Compares the trade documents of a consignment side by side, highlighting the cells that disagree.

import { type ReactNode, useMemo } from "react";
import type { CaseFile, CaseFinding, PaperParty, Papers } from "../../../api/generated";
import { Hint, Link } from "../../../components/Blocks";
import { parseDecimal } from "../../../shared/form/numbers";
import { type Formats, useLocale } from "../../../shared/format/format";
import { minorDigits } from "../../../shared/format/money";
import { recordUrl } from "../../../shared/navigation/route";
import { SubjectLink } from "../../../shared/records/RecordBody";
import { documentKindOf, recordForCell, type TradeDocumentKind, valueAt } from "./cells";

const DOCUMENT_KINDS = [
  "orders",
  "payments",
  "waybill",
  "packed",
  "declaration",
] as const satisfies readonly TradeDocumentKind[];

/** The document kinds that are present. */
const presentDocumentKinds = (documents: Papers): TradeDocumentKind[] =>
  DOCUMENT_KINDS.filter((kind) => Object.keys(documents[kind] ?? {}).length > 0);

/** The compared values, with their path in each document; `*` matches every document of that kind. */
const DOCUMENT_ROWS: Array<[string, string[]]> = [
  ["fields.order", ["orders.*.number", "payments.*.order", "waybill.order", "declaration.order"]],
  ["fields.transport_document", ["waybill.number", "declaration.transport_document"]],
  ["fields.seller", ["orders.*.seller", "payments.*.payee", "waybill.sender", "declaration.exporter"]],
  ["fields.buyer", ["orders.*.buyer", "payments.*.payer"]],
  ["fields.consignee", ["waybill.consignee", "declaration.consignee"]],
  ["fields.amount", ["orders.*.goods", "payments.*.amount", "declaration.goods"]],
  ["forms.currency", ["orders.*.currency", "payments.*.currency", "declaration.currency"]],
  ["fields.gross_grams", ["waybill.gross", "declaration.gross"]],
  ["fields.declaration.packages", ["waybill.packages", "declaration.packages"]],
];
const LINE_ROWS: Array<[string, string]> = [
  ["fields.quantity", "quantity"],
  ["fields.values", "total"],
  ["fields.origin", "origin"],
];

/** Expands a path with `*` to concrete paths. */
function expandPath(documents: Papers, path: string): string[] {
  const list = documents[documentKindOf(path)];
  const count = Array.isArray(list) ? list.length : 1;
  return path.includes("*") ? Array.from({ length: count }, (_, n) => path.replace("*", String(n))) : [path];
}

/** The paths at which other documents describe the goods of a line. */
function matchingLinePaths(documents: Papers, item: string | undefined, name: string): string[] {
  const ordered = documents.orders.flatMap((order, n) =>
    order.lines.flatMap((line, m) => (item && line.item === item ? [`orders.${n}.lines.${m}.${name}`] : [])),
  );
  const packed = documents.packed.flatMap((goods, n) => (item && goods.item === item ? [`packed.${n}.${name}`] : []));
  return [...ordered, ...packed];
}

/** Formats a cell: numbers by locale, countries and firms by name. */
function formatCell(documents: Papers, cell: string, f: Formats): string {
  const value = valueAt(documents, cell);
  if (value === undefined || value === null) return "";
  if (typeof value === "object") {
    const { name, number } = value as PaperParty;
    return [name, number].filter(Boolean).join(", ");
  }
  if (cell.endsWith("origin")) return f.country(String(value));
  const number = typeof value === "string" && /^\d+(\.\d+)?$/.test(value) && !/(number|order|document)$/.test(cell);
  const digits = number ? parseDecimal(value) : null;
  if (!digits) return String(value);
  // Pad amounts to the currency's minor digits.
  const money = /^(\w+(?:\.\d+)?)\.(?:goods|amount|lines\.\d+\.total)$/.exec(cell);
  const more = money ? minorDigits(String(valueAt(documents, `${money[1]}.currency`))) - digits.scale : 0;
  return f.digits(more > 0 ? { value: digits.value * 10 ** more, scale: digits.scale + more } : digits);
}

interface CompareRowProps {
  label: ReactNode;
  documents: Papers;
  cells: string[];
  marked: Set<string>;
}

function CompareRow({ label, documents, cells, marked }: CompareRowProps) {
  const { t, f } = useLocale();
  const filled = cells.map((cell) => ({ cell, text: formatCell(documents, cell, f) })).filter((one) => one.text);
  if (filled.length < 2 && !filled.some(({ cell }) => marked.has(cell))) return null;
  return (
    <tr>
      <th scope="row">{label}</th>
      {presentDocumentKinds(documents).map((kind) => (
        <td key={kind}>
          {filled
            .filter(({ cell }) => documentKindOf(cell) === kind)
            .map(({ cell, text }) => (
              <span key={cell} className="sr-block" data-testid={`cell-${cell}`}>
                {marked.has(cell) ? <mark title={t("customs.differs")}>{text}</mark> : text}
              </span>
            ))}
        </td>
      ))}
    </tr>
  );
}

/** The column headers, each linked to the document's record. */
function HeaderRow({ documents }: { documents: Papers }) {
  const { t } = useLocale();
  return (
    <tr>
      <td />
      {presentDocumentKinds(documents).map((kind) => {
        const record = recordForCell(documents, `${kind}.0`);
        const label = t(`customs.papers.${kind}`);
        return (
          <th key={kind} scope="col">
            {record ? <Link href={recordUrl(record)}>{label}</Link> : label}
          </th>
        );
      })}
    </tr>
  );
}

export function DocumentComparison({ file, findings }: { file: CaseFile; findings: CaseFinding[] }) {
  const { t } = useLocale();
  const { papers: documents, names } = file;
  const marked = useMemo(() => {
    const contradictions = findings.filter((finding) => finding.level === "contradiction");
    return new Set(contradictions.flatMap((finding) => [finding.field, finding.against ?? ""]));
  }, [findings]);
  const closed = documents.orders.some((order) => !order.goods);
  return (
    <>
      <div className="sr-trade-scroll">
        <table className="sr-comparison">
          <thead>
            <HeaderRow documents={documents} />
          </thead>
          <tbody>
            {DOCUMENT_ROWS.map(([labelKey, cells]) => (
              <CompareRow
                key={labelKey}
                label={t(labelKey) + (labelKey.endsWith("grams") ? " (kg)" : "")}
                documents={documents}
                cells={cells.flatMap((cell) => expandPath(documents, cell))}
                marked={marked}
              />
            ))}
          </tbody>
          {documents.declaration?.lines.map((line, n) => (
            <tbody key={n}>
              <tr>
                <th scope="rowgroup" colSpan={presentDocumentKinds(documents).length + 1}>
                  {t("customs.line", { number: n + 1 })} ·{" "}
                  {line.item ? <SubjectLink id={line.item} names={names} /> : line.description}
                </th>
              </tr>
              {LINE_ROWS.map(([labelKey, name]) => (
                <CompareRow
                  key={labelKey}
                  label={t(labelKey)}
                  documents={documents}
                  cells={[...matchingLinePaths(documents, line.item, name), `declaration.lines.${n}.${name}`]}
                  marked={marked}
                />
              ))}
            </tbody>
          ))}
        </table>
      </div>
      {closed && <Hint>{t("customs.prices-closed")}</Hint>}
    </>
  );
}
