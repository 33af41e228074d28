// Displays a packing list: its totals, ranges of cartons, containers and marks.

import { memo } from "react";
import type { Measures, PackedRange, PackingList, Unit } from "../../../api/generated";
import { Facts, Soft, Warning } from "../../../components/Blocks";
import { sizeText } from "../../../shared/form/numbers";
import { joinParts, useLocale } from "../../../shared/format/format";
import "./packing.css";

const joinEnds = (ends: string[]) => [...new Set(ends)].join("–");
const UNKNOWN = "–";

function useMeasures() {
  const { f } = useLocale();
  return {
    kilograms: (grams: number | null) => (grams === null ? UNKNOWN : f.digits({ value: grams, scale: 3 })),
    /** To the litre. */
    cbm: (mm3: number | null) =>
      mm3 === null ? UNKNOWN : f.digits({ value: Number((BigInt(mm3) + 500_000n) / 1_000_000n), scale: 3 }),
  };
}

const UNIT_GRAMS: Partial<Record<Unit, number>> = { GRM: 1, KGM: 1_000, TNE: 1_000_000 };

/** Names the goods that are sold by mass and whose net weight is not their quantity. */
export function NetWeightWarning({ list }: { list: PackingList }) {
  const { t, f } = useLocale();
  const goods = list.lines.flatMap(({ number, quantity, totals: { net_grams } }) => {
    const grams = (quantity.value * (UNIT_GRAMS[quantity.unit] ?? 0)) / 10 ** quantity.scale;
    // Each carton's weight is rounded to the gram.
    if (!grams || net_grams === null || Math.abs(grams - net_grams) <= list.totals.packages) return [];
    return [f.pair(number, `${f.quantity(quantity)} ≠ ${f.mass(net_grams)}`)];
  });
  if (goods.length === 0) return null;
  return <Warning data-testid="net-differs">{t("packing.net-differs", { goods: goods.join(" · ") })}</Warning>;
}

/** One line of sums; with pallets also what the carrier takes. */
export function PackingTotals({ list }: { list: PackingList }) {
  const { t, f } = useLocale();
  const { kilograms, cbm } = useMeasures();
  const gross = (of: Measures) => t("packing.sum.gross", { value: kilograms(of.gross_grams) });
  const volume = (of: Measures) => t("packing.sum.volume", { value: cbm(of.volume_mm3) });
  const { totals, with_pallets, pallets } = list;
  const net = t("packing.sum.net", { value: kilograms(totals.net_grams) });
  return (
    <p className="sr-packing-totals" data-testid="packing-totals">
      <strong>
        {joinParts(t("packing.sum.cartons", { value: f.number(totals.packages) }), net, gross(totals), volume(totals))}
      </strong>
      {pallets.length > 0 && (
        <span>
          {joinParts(t("packing.sum.pallets", { value: pallets.length }), gross(with_pallets), volume(with_pallets))}
        </span>
      )}
    </p>
  );
}

const COLUMNS = ["range", "product", "cartons", "per_carton", "quantity", "net", "gross", "size", "volume"];

function RangeRows({ range, list, extra }: { range: PackedRange; list: PackingList; extra: string[] }) {
  const { f } = useLocale();
  const { kilograms, cbm } = useMeasures();
  const { totals, contents } = range;
  const container = range.container && (list.containers[range.container - 1]?.number ?? range.container);
  const last = [
    kilograms(totals.net_grams),
    kilograms(totals.gross_grams),
    sizeText(range.size),
    cbm(totals.volume_mm3),
  ];
  const shared = [...last, ...extra.map((key) => (key === "pallet" ? range.pallet : container))];
  const span = { rowSpan: contents.length };
  return contents.map((content, at) => (
    <tr key={content.line}>
      {at === 0 && (
        <th scope="row" {...span}>
          {range.written
            ? `${joinEnds(range.written)} (${joinEnds([range.first, range.last])})`
            : joinEnds([range.first, range.last])}
        </th>
      )}
      <td className="sr-packing-goods">
        {list.lines[content.line]?.number} <Soft>{f.local(list.lines[content.line]?.name)}</Soft>
      </td>
      {at === 0 && <td {...span}>{f.number(totals.packages)}</td>}
      <td>{f.digits(content.per_carton)}</td>
      <td>{f.quantity(content.quantity)}</td>
      {at === 0 &&
        shared.map((text, n) => (
          <td key={n} {...span}>
            {text}
          </td>
        ))}
    </tr>
  ));
}

export const RangeTable = memo(function RangeTable({ list }: { list: PackingList }) {
  const { t } = useLocale();
  const extra = [list.pallets.length > 0 && "pallet", list.containers.length > 1 && "container"].filter(
    (key) => key !== false,
  );
  if (list.ranges.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <section className="sr-packing-ranges" aria-label={t("packing.list")} tabIndex={0}>
      <table data-testid="packing-ranges">
        <thead>
          <tr>
            {[...COLUMNS, ...extra].map((key) => (
              <th key={key} scope="col">
                {t(`packing.column.${key}`)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {list.ranges.map((range) => (
            <RangeRows key={range.first} {...{ range, list, extra }} />
          ))}
        </tbody>
      </table>
    </section>
  );
});

export function PackingListView({ list }: { list: PackingList }) {
  const { t, f } = useLocale();
  const { kilograms, cbm } = useMeasures();
  const containers = list.containers.map(({ number, kind, seal, totals }, at): [string, string] => [
    `${t("packing.column.container")} ${at + 1}`,
    joinParts(
      number,
      kind,
      seal && f.pair(t("packing.container.seal"), seal),
      totals.packages > 0 && t("packing.sum.cartons", { value: f.number(totals.packages) }),
      totals.gross_grams !== null && t("packing.sum.gross", { value: kilograms(totals.gross_grams) }),
      totals.volume_mm3 !== null && t("packing.sum.volume", { value: cbm(totals.volume_mm3) }),
    ),
  ]);
  const marks = list.marks && (
    <span className="sr-packing-marks" data-testid="shipping-marks">
      {list.marks}
    </span>
  );
  return (
    <>
      <PackingTotals list={list} />
      <NetWeightWarning list={list} />
      <RangeTable list={list} />
      <Facts items={[...containers, [t("packing.marks"), marks]]} />
    </>
  );
}
