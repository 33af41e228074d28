// The details that are entered once: fields for our firm and each shop, and a grid for the products.

import { NativeSelect, SimpleGrid, TextInput } from "@mantine/core";
import { useMemo } from "react";
import { errorMessage } from "../../../api/errors";
import type { ParcelCustomsEntry, ParcelCustomsValue, ParcelDeclarations } from "../../../api/generated";
import { Hint, SecondaryButton, Section } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import type { GridRow } from "../../../shared/grid/Grid";
import { GoodsGrid } from "../../customs/export-declaration/Goods";
import { convert, isDecimal } from "../../customs/export-declaration/input";

/** Texts by subject and name. */
export type Typed = Record<string, GridRow>;

interface Props {
  preview: ParcelDeclarations;
  /** Otherwise only what is missing or wrong. */
  showsAll: boolean;
  typed: Typed;
  set(typed: Typed): void;
}

/** The columns of the export declaration come first, so that the same block can be pasted in both. */
const FIRST_COLUMNS = ["code", "name", "elements", "first-unit", "second-unit"];

/** Their answers can make other entries unnecessary. */
const DECIDING_ENTRIES = ["scope", "vat"];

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
    const asked = products.flat().filter(({ problem }) => showsAll || problem);
    const needed = asked.map(({ name }) => columnOf(name));
    const first = needed.some((name) => FIRST_COLUMNS.includes(name)) ? FIRST_COLUMNS : [];
    const columns = [...new Set([...first.filter((name) => name in labels), ...needed])];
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
  const unnumbered = products
    .flat()
    .filter(({ about, name, value }) => name === "manufacturer" && !(typed[about]?.manufacturer ?? value));
  const copyArticleNumbers = () => {
    const filled = unnumbered.map(({ about, owner }) => [about, { ...typed[about], manufacturer: owner }]);
    set({ ...typed, ...Object.fromEntries(filled) });
  };
  if (draft.rows.length === 0) return null;
  return (
    <Section title={t("declaration.goods")}>
      <GoodsGrid draft={draft} goods={typed} problems={problems} set={set} />
      {unnumbered.length > 0 && (
        <SecondaryButton mt="xs" onClick={copyArticleNumbers} data-testid="own-numbers">
          {t("parcel-customs.own-numbers")}
        </SecondaryButton>
      )}
    </Section>
  );
}

function Field({ entry, typed, set }: Pick<Props, "typed" | "set"> & { entry: ParcelCustomsEntry }) {
  const { t } = useLocale();
  const { group, about, owner, name, label, value, options, problem } = entry;
  const text = typed[about]?.[name];
  const common = {
    label,
    description: t(`parcel-customs.groups.${group}`, { owner }),
    value: text ?? value,
    withAsterisk: Boolean(problem),
    // The asterisk says enough about an empty field.
    error: problem && value !== "" && text === undefined && errorMessage(t, problem),
    onChange: (event: { currentTarget: { value: string } }) =>
      set({ ...typed, [about]: { ...typed[about], [name]: event.currentTarget.value } }),
    "data-testid": `field-${name}`,
  };
  const choices = options.map(([code, meaning]) => ({ value: code, label: meaning }));
  return options.length ? (
    <NativeSelect {...common} data={["", ...choices]} />
  ) : (
    <TextInput {...common} placeholder={group === "import" ? t(`filings.examples.${name}`, "") : ""} />
  );
}

/** What is declared without being asked, so that no proposal goes unseen. */
function Assumed({ entries }: { entries: ParcelCustomsEntry[] }) {
  const { t } = useLocale();
  const parts = entries.map(({ label, value, options }) => `${label}: ${new Map(options).get(value) ?? value}`);
  return <Hint>{t("parcel-customs.assumed", { values: joinParts(...parts) })}</Hint>;
}

export function Entries(props: Props) {
  const { preview, showsAll, typed, set } = props;
  // Until a new scope is saved, the preview still asks for the side that it leaves out.
  const scope = Object.values(typed).find((texts) => texts.scope)?.scope;
  const leftOut = scope === "export" ? "import" : scope === "import" && "export";
  const entries = preview.entries.filter(({ group }) => group !== "goods" && group !== leftOut);
  const hasGaps = preview.entries.some(({ group, problem }) => group !== "goods" && problem);
  const isAsked = ({ about, name, problem }: ParcelCustomsEntry) =>
    showsAll || problem || typed[about]?.[name] !== undefined || (hasGaps && DECIDING_ENTRIES.includes(name));
  const asked = entries.filter(isAsked);
  const assumed = shownGroups(entries, false)
    .flat()
    .filter((entry) => entry.value && !isAsked(entry));
  return (
    <>
      {asked.length > 0 && (
        <SimpleGrid cols={{ base: 1, sm: 3 }} verticalSpacing="xs">
          {asked.map((entry) => (
            <Field key={`${entry.about} ${entry.name}`} {...{ entry, typed, set }} />
          ))}
        </SimpleGrid>
      )}
      <Products {...props} />
      {assumed.length > 0 && <Assumed entries={assumed} />}
    </>
  );
}
