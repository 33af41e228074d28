// The page of our price lists, and the form of one.

import { Button } from "@mantine/core";
import { useMemo, useState } from "react";
import type { CatalogProduct, ListPrice, PriceList, UserError } from "../../../../api/generated";
import { useCall } from "../../../../api/hooks";
import { EmptyState, Link, PageFrame, PageHead } from "../../../../components/Blocks";
import { ascending } from "../../../../components/Table";
import { CreateButton, CreateFirstButton } from "../../../../shared/actions/CreateButton";
import { QueryStatus } from "../../../../shared/errors/CallStatus";
import { assembleBody } from "../../../../shared/form/assemble";
import { ChangedMeanwhile, useConcurrentEdits } from "../../../../shared/form/ConcurrentEdits";
import { resumeDraft, type StoredDraft } from "../../../../shared/form/draft";
import { Fields } from "../../../../shared/form/Fields";
import { rowsBy } from "../../../../shared/form/merge";
import { parseWholeNumber } from "../../../../shared/form/numbers";
import { formPageUrl } from "../../../../shared/form/open";
import type { Field, FormPageProps, FormValues } from "../../../../shared/form/spec";
import { useCallForm } from "../../../../shared/form/useCallForm";
import { useLocale } from "../../../../shared/format/format";
import { preferredCurrency } from "../../../../shared/format/money";
import { ListFrame, openUrl, type RowsColumn, RowsTable } from "../../../../shared/list/RowsTable";
import { OrderTabs } from "../../../../shared/navigation/PageTabs";
import { WhenUnlocked } from "../../../../shared/session/Unlock";
import { PRICE_LIST_KIND } from "../fields";
import { packedQuantity, stockPrice } from "../sellingUnits";
import { LinesGrid } from "./LinesGrid";
import { quantityCells, sellingKind, stockUnit } from "./lineDetails";
import {
  isBlank,
  type LineRow,
  numberCell,
  parseContent,
  parseNumber,
  parsePrice,
  priceText,
  problem,
  productFinder,
  withProduct,
} from "./lines";
import { SaveFooter, useSaveAndLeave } from "./SaveFooter";
import { currencyField } from "./termFields";

const FIELDS: Field[] = [{ path: "name", type: "text" }, currencyField(false)];

interface ListValues extends FormValues {
  /** The name of the list that is being changed. */
  replaces?: string;
  currency: string;
  rows: LineRow[];
  /** The list as it was when the form was opened. */
  opened?: ListValues;
}

const savedValues = (props: FormPageProps) =>
  (props.savedDraft as StoredDraft | null)?.values as ListValues | undefined;

const listUrl = ({ name }: PriceList) => formPageUrl(PRICE_LIST_KIND, name);

function PriceListTable({ lists }: { lists: PriceList[] }) {
  const { t, f } = useLocale();
  const columns: RowsColumn<PriceList>[] = [
    {
      key: "name",
      label: t("columns.name"),
      cell: (list) => <Link href={listUrl(list)}>{list.name}</Link>,
      sortValue: ({ name }) => name,
    },
    { key: "currency", label: t("columns.currency"), cell: ({ currency }) => currency },
    { key: "prices", label: t("sales.list-size"), right: true, cell: ({ prices }) => f.number(prices.length) },
  ];
  return (
    <ListFrame data-testid="price-lists">
      <RowsTable
        id="price-lists"
        label={t("tables.price-lists")}
        columns={columns}
        rows={lists}
        keyOf={({ name }) => name}
        sort={ascending("name")}
        onOpen={(list) => openUrl(listUrl(list))}
      />
    </ListFrame>
  );
}

export function PriceListsPage() {
  const { t } = useLocale();
  const query = useCall({ call: "price-lists" });
  const lists = query.data?.lists;
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.orders")}>
        <WhenUnlocked>
          <CreateButton kind={PRICE_LIST_KIND} />
        </WhenUnlocked>
      </PageHead>
      <OrderTabs tab="price-lists" />
      {!lists && <QueryStatus query={query} />}
      {lists?.length === 0 && (
        <EmptyState action={<CreateFirstButton kind={PRICE_LIST_KIND} />}>{t("sales.no-lists")}</EmptyState>
      )}
      {lists && lists.length > 0 && <PriceListTable lists={lists} />}
    </PageFrame>
  );
}

export function PriceListPage(props: FormPageProps) {
  const lists = useCall({ call: "price-lists" });
  const products = useCall({ call: "order-products" });
  if (!lists.data) return <QueryStatus query={lists} />;
  if (!products.data) return <QueryStatus query={products} />;
  const list = lists.data.lists.find(({ name }) => name === (savedValues(props)?.replaces ?? props.about));
  return <PriceListForm {...props} list={list} products={products.data} />;
}

/** A row's price and least quantity. An entry counts the unit of the stock, also if the row counts cartons. */
function parseEntry(row: LineRow, path: string, product: CatalogProduct | undefined, problems: UserError[]) {
  const price = parsePrice(numberCell(row, "price"), `${path}.price`, problems) ?? 0;
  const kind = sellingKind(row);
  const content = parseContent(row, path, problems);
  if (kind && content && product) {
    const selling_unit = { kind, ...content, unit: product.unit, price };
    const count = parseNumber(numberCell(row, "quantity"), `${path}.quantity`, problems);
    const { value, scale } = packedQuantity(count ?? { value: 0, scale: 0 }, content);
    return { from: Math.floor(value / 10 ** scale), price: Math.round(stockPrice(selling_unit)), selling_unit };
  }
  const from = parseWholeNumber(row.quantity?.trim() || "0");
  if (from === null) problems.push(problem("not-a-count", `${path}.quantity`));
  return { from: from ?? 0, price };
}

function parsePrices(rows: LineRow[], products: CatalogProduct[], problems: UserError[]): ListPrice[] {
  const bySubject = new Map(products.map((product) => [product.subject, product]));
  return rows.flatMap((row, n) => {
    if (isBlank(row)) return [];
    const path = `prices.${n}`;
    const product = bySubject.get(row.subject ?? "");
    if (!product) problems.push(problem("sales.unknown-product", `${path}.product`));
    else if (stockUnit(row) !== product.unit) problems.push(problem("sales.list-unit", `${path}.unit`));
    if (!row.price?.trim()) problems.push(problem("required", `${path}.price`));
    return { number: product?.number ?? "", ...parseEntry(row, path, product, problems) };
  });
}

function entryRow({ number, from, price, selling_unit }: ListPrice, currency: string): LineRow {
  const cells = quantityCells({ value: from, scale: 0, unit: selling_unit?.unit ?? "H87" }, { selling_unit });
  return {
    ...cells,
    product: number,
    quantity: from ? cells.quantity : "",
    price: priceText(selling_unit?.price ?? price, currency),
  };
}

function PriceListForm({ list, products, ...props }: FormPageProps & { list?: PriceList; products: CatalogProduct[] }) {
  const { t, f } = useLocale();
  const { kind, home } = props.form;
  const start = (): ListValues => {
    const find = productFinder(products);
    const currency = list?.currency ?? preferredCurrency("US");
    const rows = (list?.prices ?? []).map((entry) => {
      const row = entryRow(entry, currency);
      const product = find(entry.number);
      return product ? withProduct(row, product, f.local(product.name)) : row;
    });
    return { replaces: list?.name, name: list?.name, currency, rows };
  };
  const form = useCallForm(
    kind,
    { about: null },
    props.draft,
    () => savedValues(props) ?? resumeDraft(undefined, start()),
  );
  const { values } = form;
  // A list that is gone or has another currency now has nothing to merge with.
  const stored = list && list.currency === values.opened?.currency ? start() : (values.opened ?? {});
  const conflicts = useConcurrentEdits(stored, form, { members: { rows: rowsBy("product", "quantity") } });
  const isReplaced = list && values.opened && list.currency !== values.opened.currency && !form.busy;
  const { currency, replaces, rows } = values;
  const set = (next: FormValues) => form.change((now) => ({ ...now, ...next }));
  const leave = useSaveAndLeave(form.draft, home);
  const context = useMemo(() => ({ currency }), [currency]);
  const { body, problems } = assembleBody(FIELDS, values);
  const next = { name: String(body.name), currency, prices: parsePrices(rows, products, problems) };
  const send = async () => (problems.length ? [] : leave({ call: "price-list-save", replaces, list: next }));
  const [confirming, setConfirming] = useState(false);
  const remove = () =>
    confirming ? form.submit(() => leave({ call: "price-list-save", replaces })) : setConfirming(true);
  const shown = form.shown(problems);
  return (
    <div className="sr-form sr-order-form" data-testid={`form-${kind}`}>
      <PageHead title={replaces ?? t(`actions.${kind}`)} subtitle={t("sales.list-why")} />
      <Fields {...{ kind, values, set }} fields={FIELDS} problems={shown} detail={null} me="" />
      <LinesGrid
        path="prices"
        layout="price-list"
        {...{ rows, products, context }}
        problems={shown}
        onChange={(changed) => set({ rows: changed })}
        onCurrency={(other) => set({ currency: other })}
      />
      <ChangedMeanwhile conflicts={isReplaced ? [{ name: "currency", rows: [], kept: list.currency }] : conflicts} />
      <SaveFooter {...form} onSave={() => form.submit(send)} onDiscard={() => form.run(leave)}>
        {replaces && (
          <Button variant={confirming ? "light" : "subtle"} color="red" onClick={remove} data-testid="delete-list">
            {t(confirming ? "sales.delete-list-sure" : "sales.delete-list", { name: replaces })}
          </Button>
        )}
      </SaveFooter>
    </div>
  );
}
