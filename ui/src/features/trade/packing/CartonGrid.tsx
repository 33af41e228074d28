// The grid of cartons, with the carton that fills its empty cells and what differs from the order.

import { useId, useMemo, useState } from "react";
import type { GoodsToShip, PackingList, Quantity, UserError } from "../../../api/generated";
import { Hint, SecondaryButton, Warning } from "../../../components/Blocks";
import { Fields } from "../../../shared/form/Fields";
import { subtractQuantity } from "../../../shared/form/numbers";
import { useLocale } from "../../../shared/format/format";
import { Grid, type GridColumn, type GridRow } from "../../../shared/grid/Grid";
import { readSheet, weightsPerCarton } from "./sheet";
import { CARTON_FIELDS } from "./UsualPacking";
import { defaultCell, type productFinder, type ShipValues } from "./values";

interface CartonGridProps {
  goods: GoodsToShip[];
  find: ReturnType<typeof productFinder>;
  values: ShipValues;
  problems: UserError[];
  /** Whether some product has no usual packing. */
  asksForCarton: boolean;
  /** Whether cartons are on the ledger already. */
  isPacked: boolean;
  set(values: ShipValues): void;
}

function useColumns({ find, values }: CartonGridProps, list: string): GridColumn[] {
  const { t, f } = useLocale();
  const { carton } = values;
  const hasOrders = (values.orders?.length ?? 0) > 1;
  return useMemo(() => {
    const column = (key: string, width: number, more: Partial<GridColumn> = { numeric: true }): GridColumn => ({
      key,
      width,
      label: t(`packing.column.${key}`),
      placeholder: (row) => defaultCell(row, key, carton),
      ...more,
    });
    return [
      column("range", 76, { placeholder: (row) => row.product && t("packing.automatic") }),
      ...(hasOrders ? [column("order", 96, {})] : []),
      column("product", 104, { list }),
      { key: "name", width: 120, label: t("packing.column.name"), show: (row) => f.local(find(row.product)?.name) },
      column("quantity", 76),
      column("per_carton", 68),
      column("cartons", 64),
      column("net_grams", 68),
      column("gross_grams", 68),
      column("size", 100, {}),
      column("pallet", 56),
      column("container", 76, {}),
      column("lot", 72, { placeholder: (row) => row.product && t("packing.oldest-lot") }),
    ];
  }, [t, f, find, carton, list, hasOrders]);
}

export function CartonGrid(props: CartonGridProps) {
  const { t, f } = useLocale();
  const { goods, values, problems, set } = props;
  const list = useId();
  const columns = useColumns(props, list);
  const [isPasted, setPasted] = useState(false);
  const setRows = (rows: GridRow[]) => set({ ...values, rows });
  const paste = (text: string) => {
    const rows = readSheet(text);
    if (rows?.length) setRows(rows);
    setPasted(true);
    return Boolean(rows?.length);
  };
  const divide = () => {
    setRows(values.rows.map((row) => weightsPerCarton(row, ["net_grams", "gross_grams"])));
    setPasted(false);
  };
  const options = useMemo(
    () => goods.map((one) => <option key={one.product} value={one.number} label={f.local(one.name)} />),
    [goods, f],
  );
  return (
    <>
      <Hint>
        {t(props.isPacked ? "packing.grid-packed" : props.asksForCarton ? "packing.grid-first" : "packing.grid-why")}
      </Hint>
      {props.asksForCarton && (
        <Fields
          kind="packing"
          prefix="carton."
          fields={CARTON_FIELDS}
          values={values.carton}
          problems={[]}
          detail={null}
          me=""
          set={(carton) => set({ ...values, carton: carton as GridRow })}
        />
      )}
      <Grid
        path="rows"
        label={t("packing.cartons")}
        {...{ columns, problems }}
        rows={values.rows}
        onChange={setRows}
        onPaste={paste}
      />
      <datalist id={list}>{options}</datalist>
      {isPasted && (
        <SecondaryButton onClick={divide} data-testid="divide-weights">
          {t("packing.divide")}
        </SecondaryButton>
      )}
    </>
  );
}

/** Products that are named before the rest are counted. */
const MAX_NAMED = 8;

/** What stays open after this shipment, and what exceeds the order. */
export function OrderBalance({ goods, list }: { goods: GoodsToShip[]; list: PackingList }) {
  const { t, f } = useLocale();
  const packed = new Map(list.lines.map((line) => [line.product, line.quantity]));
  const describe = (difference: (open: Quantity, packed: Quantity) => Quantity) => {
    const found = goods.flatMap(({ product, number, open }) => {
      const amount = open && difference(open, packed.get(product) ?? { ...open, value: 0 });
      return amount?.value ? [`${number} ${f.quantity(amount)}`] : [];
    });
    return found.slice(0, MAX_NAMED).join(" · ") + (found.length > MAX_NAMED ? ` (+${found.length - MAX_NAMED})` : "");
  };
  const left = describe(subtractQuantity);
  const over = describe((open, sent) => subtractQuantity(sent, open));
  if (list.lines.length === 0) return null;
  return (
    <>
      {left && <Hint data-testid="stays-open">{t("packing.stays-open", { goods: left })}</Hint>}
      {over && <Warning data-testid="over-order">{t("packing.over-order", { goods: over })}</Warning>}
    </>
  );
}
