// The details that are entered once: fields for our firm and each shop, and a grid for the products.

import { NativeSelect, SimpleGrid, TextInput } from "@mantine/core";
import { useMemo } from "react";
import { errorMessage } from "../../../api/errors";
import type { ParcelCustomsEntry, ParcelCustomsValue, ParcelDeclarations } from "../../../api/generated";
import { Section } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format";
import type { GridRow } from "../../../shared/grid/Grid";
import { GoodsGrid } from "../../customs/export-declaration/Goods";
import { convert, isDecimal } from "../../customs/export-declaration/input";

/** Texts by subject and name. */
export type Typed = Record<string, GridRow>;

interface Props {
  preview: ParcelDeclarations;
  /** Otherwise only the groups and products that have a problem. */
  showsAll: boolean;
  typed: Typed;
  set(typed: Typed): void;
}

/** The columns of the export declaration come first, so that the same block can be pasted in both. */
const FIRST_COLUMNS = ["code", "name", "elements", "first-unit", "second-unit"];

/** The grid takes a dot for a step in a path. */
const columnOf = (name: string) => name.replace("free-value.", "free-value:");
const nameOf = (column: string) => column.replace("free-value:", "free-value.");

export const changedEntries = (typed: Typed): ParcelCustomsValue[] =>
  Object.entries(typed).flatMap(([about, texts]) =>
    Object.entries(convert(texts, isDecimal)).map(([name, value]) => ({ about, name: nameOf(name), value })),
  );

function shownGroups(entries: ParcelCustomsEntry[], showsAll: boolean) {
  const groups = new Map<string, [ParcelCustomsEntry, ...ParcelCustomsEntry[]]>();
  for (const entry of entries) {
    const key = `${entry.group} ${entry.about}`;
    const known = groups.get(key);
    groups.set(key, known ? [...known, entry] : [entry]);
  }
  return [...groups.values()].filter((group) => showsAll || group.some(({ problem }) => problem));
}

function Products({ preview, showsAll, typed, set }: Props) {
  const { t } = useLocale();
  const { draft, products } = useMemo(() => {
    const products = shownGroups(preview.entries, showsAll).filter(([{ group }]) => group === "goods");
    const labels = Object.fromEntries(products.flat().map(({ name, label }) => [columnOf(name), label]));
    const columns = [...new Set([...FIRST_COLUMNS.filter((name) => name in labels), ...Object.keys(labels)])];
    const rows = products.map((entries) => ({
      product: entries[0].about,
      number: entries[0].owner,
      cells: Object.fromEntries(entries.map(({ name, value }) => [columnOf(name), value])),
    }));
    return {
      draft: { columns, labels, rows, units: preview.units },
      products,
    };
  }, [preview, showsAll]);
  const problems = products.flatMap((entries, n) =>
    entries.flatMap(({ about, name, value, problem }) =>
      problem && (typed[about]?.[columnOf(name)] ?? value) === value
        ? [{ ...problem, field: `goods.${n}.${columnOf(name)}` }]
        : [],
    ),
  );
  if (draft.rows.length === 0) return null;
  return (
    <Section title={t("declaration.goods")}>
      <GoodsGrid draft={draft} goods={typed} problems={problems} set={set} />
    </Section>
  );
}

export function Entries(props: Props) {
  const { t } = useLocale();
  const { preview, showsAll, typed, set } = props;
  const field = ({ group, about, name, label, value, options, problem }: ParcelCustomsEntry) => {
    const text = typed[about]?.[name];
    const common = {
      label,
      value: text ?? value,
      error: problem && text === undefined && errorMessage(t, problem),
      onChange: (event: { currentTarget: { value: string } }) =>
        set({ ...typed, [about]: { ...typed[about], [name]: event.currentTarget.value } }),
      "data-testid": `field-${name}`,
    };
    const choices = options.map(([code, meaning]) => ({ value: code, label: meaning }));
    return options.length ? (
      <NativeSelect key={name} {...common} data={["", ...choices]} />
    ) : (
      <TextInput key={name} {...common} placeholder={group === "import" ? t(`filings.examples.${name}`, "") : ""} />
    );
  };
  // Until a new scope is saved, the preview still asks for the side that it leaves out.
  const scope = Object.values(typed).find((texts) => texts.scope)?.scope;
  const leftOut = scope === "export" ? "import" : scope === "import" && "export";
  const groups = shownGroups(preview.entries, showsAll).filter(([{ group }]) => group !== "goods" && group !== leftOut);
  return (
    <>
      {groups.map((entries) => {
        const [{ group, owner }] = entries;
        return (
          <Section key={group + owner} title={t(`parcel-customs.groups.${group}`, { owner })}>
            <SimpleGrid cols={{ base: 1, sm: 3 }} verticalSpacing="xs">
              {entries.map(field)}
            </SimpleGrid>
          </Section>
        );
      })}
      <Products {...props} />
    </>
  );
}
