// Tables of the values an import will sign: conflicts to resolve, changes as old → new, new rows, and unchanged rows.

import { Radio } from "@mantine/core";
import type { ReactNode } from "react";
import type { ImportChange, ImportOptions, ImportPreview, ImportRow, ImportValues } from "../../../api/generated";
import { Paragraph, SecondaryButton, Section, SoftParagraph, TableHead } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { useFormatValue } from "./useFormatValue";

const EMPTY_CELL = "—";
const MAX_PARTNERS_SHOWN = 500;

/** Shows how many rows of a group are not listed. */
function OmittedCount({ count }: { count: number }) {
  const { t, f } = useLocale();
  if (count <= 0) return null;
  return <SoftParagraph>{t("import.and-more", { count, total: f.number(count) })}</SoftParagraph>;
}

export function ValuesGrid({
  title,
  id,
  actions,
  heads,
  children,
  hiddenRows,
}: {
  title: string;
  id: string;
  heads: string[];
  hiddenRows: number;
  actions?: ReactNode;
  children: ReactNode;
}) {
  return (
    <Section title={title} id={id} actions={actions}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard */}
      <div className="sr-grid-box" tabIndex={0} role="group" aria-label={title}>
        <table className="sr-grid sr-grid-values">
          <TableHead columns={heads} />
          <tbody>{children}</tbody>
        </table>
      </div>
      <OmittedCount count={hiddenRows} />
    </Section>
  );
}

export function Conflicts({ values, onChoose }: { values: ImportValues; onChoose(choices: ImportOptions): void }) {
  const { t } = useLocale();
  const formatValue = useFormatValue();
  const rows = values.rows.filter((row) => row.changes.some((change) => change.conflict));
  const all = rows.flatMap((row) => row.changes.filter((one) => one.conflict).map((change) => ({ row, change })));
  if (all.length === 0) return null;
  const choose = (chosen: ImportChange, applied: boolean) => {
    const overwritten = all.filter(({ change }) => (change === chosen ? applied : change.applied));
    onChoose({ overwrite_all: false, overwrite: overwritten.map(({ row, change }) => [row.row, change.field]) });
  };
  return (
    <ValuesGrid
      title={t("import.conflicts-title")}
      id="import-conflicts"
      heads={["id", "field", "stored", "file"].map((name) => t(`import.head.${name}`))}
      hiddenRows={values.conflicts - rows.length}
      actions={
        <SecondaryButton size="xs" onClick={() => onChoose({ overwrite_all: true })}>
          {t("import.overwrite-all")}
        </SecondaryButton>
      }
    >
      {all.map(({ row, change }) => (
        <tr key={`${row.row}:${change.field}`}>
          <td>{row.id}</td>
          <td>{t(`import.fields.${change.field}`)}</td>
          {[change.old, change.new].map((value, side) => (
            <td key={side}>
              <Radio
                size="xs"
                name={`conflict-${row.row}-${change.field}`}
                label={formatValue(value) || EMPTY_CELL}
                checked={change.applied === (side === 1)}
                onChange={() => choose(change, side === 1)}
              />
            </td>
          ))}
        </tr>
      ))}
    </ValuesGrid>
  );
}

function ChangedRows({ count, rows }: { rows: ImportRow[]; count: number }) {
  const { t, f } = useLocale();
  const formatValue = useFormatValue();
  const line = (change: ImportChange) =>
    f.pair(
      t(`import.fields.${change.field}`),
      `${formatValue(change.old) || EMPTY_CELL} → ${formatValue(change.new) || EMPTY_CELL}`,
    );
  return (
    <ValuesGrid
      title={t("import.changed-title")}
      id="import-changed"
      heads={["row", "id", "changes"].map((name) => t(`import.head.${name}`))}
      hiddenRows={count - rows.length}
    >
      {rows.map((row) => (
        <tr key={row.row}>
          <td>{f.number(row.row)}</td>
          <td>{row.id}</td>
          <td>{row.changes.map((change) => change.applied && <div key={change.field}>{line(change)}</div>)}</td>
        </tr>
      ))}
    </ValuesGrid>
  );
}

function NewRows(props: { rows: ImportRow[]; count: number; fields: ImportPreview["fields"] }) {
  const { t, f } = useLocale();
  const formatValue = useFormatValue();
  const fields = props.fields.map(([field]) => field).filter((field) => props.rows.some((row) => row.values[field]));
  return (
    <ValuesGrid
      title={t("import.new-title")}
      id="import-new"
      heads={[t("import.head.row"), ...fields.map((field) => t(`import.fields.${field}`))]}
      hiddenRows={props.count - props.rows.length}
    >
      {props.rows.map((row) => (
        <tr key={row.row}>
          <td>{f.number(row.row)}</td>
          {fields.map((field) => (
            <td key={field}>{formatValue(row.values[field])}</td>
          ))}
        </tr>
      ))}
    </ValuesGrid>
  );
}

function NewPartners({ partners }: { partners: NonNullable<ImportValues["partners"]> }) {
  const { t } = useLocale();
  const formatValue = useFormatValue();
  const shown = partners.slice(0, MAX_PARTNERS_SHOWN);
  const names = shown.map(([name, country]) => formatValue({ type: "firm", value: { subject: "", name, country } }));
  return (
    <Section title={t("import.partners-title")} id="import-partners">
      <Paragraph>{names.join(" · ")}</Paragraph>
      <OmittedCount count={partners.length - shown.length} />
    </Section>
  );
}

/** Rows equal to the stored data. A row left unchanged because of a conflict is not counted. */
export function unchangedRows(values: ImportValues): { shown: string[]; count: number } {
  const unchanged = values.rows.filter((row) => row.state === "unchanged");
  const shown = unchanged.filter((row) => !row.changes?.length).map((row) => row.id);
  return { shown, count: values.unchanged - (unchanged.length - shown.length) };
}

export function ImportValueTables({ values, fields }: { values: ImportValues; fields: ImportPreview["fields"] }) {
  const { t } = useLocale();
  const rows = (state: string) => values.rows.filter((row) => row.state === state);
  const unchanged = unchangedRows(values);
  return (
    <>
      {values.partners?.length ? <NewPartners partners={values.partners} /> : null}
      {values.changed > 0 && <ChangedRows rows={rows("changed")} count={values.changed} />}
      {values.new > 0 && <NewRows rows={rows("new")} count={values.new} fields={fields} />}
      {unchanged.count > 0 && (
        <Section title={t("import.unchanged-title")} id="import-unchanged">
          <SoftParagraph>{unchanged.shown.join(", ")}</SoftParagraph>
          <OmittedCount count={unchanged.count - unchanged.shown.length} />
        </Section>
      )}
    </>
  );
}
