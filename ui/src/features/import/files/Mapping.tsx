// The grid that maps the file's columns to fields and lists unread columns.

import type { ImportPreview, Mapping } from "../../../api/generated";
import { Section, Warning } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { useLocale } from "../../../shared/format";

/** Sample rows shown under the columns: only one, so that the preview below stays in view. */
const SAMPLE_ROWS = 1;

/** The fields that are put together from several columns. */
const JOINED_FIELDS = ["address", "ship_to", "role"];

/** The headers of a B/L, which stands in for the number of a shipment that has none. */
const BILL_HEADER = /b\/l|\b([hm]bl|hawb)\b|bill of lading|konnossement|[提分]单号/i;

/** The mapping with the fields that answers give to columns. */
function answeredMapping({ mapping, fields, report }: ImportPreview): Mapping {
  let columns = Object.entries(mapping.columns);
  for (const { topic, column, answer } of report.questions ?? []) {
    if (topic === "column" && answer && fields.some(([field]) => field === answer)) {
      columns = [...columns.filter(([, field]) => field !== answer), [column, answer]];
    }
  }
  return { ...mapping, columns: Object.fromEntries(columns) };
}

export function MappingGrid({ preview, onChange }: { preview: ImportPreview; onChange(mapping: Mapping): void }) {
  const { t, f } = useLocale();
  const mapping = answeredMapping(preview);
  const taken = Object.values(mapping.columns);
  const missing = preview.fields.filter(
    ([field, required]) => required && !taken.includes(field) && !mapping.defaults[field],
  );
  const unread = preview.report.notes?.find((note) => note.code === "import.columns-unread");
  const assign = (column: string, field: string | null) => {
    const others = Object.entries(mapping.columns).filter(
      ([, assigned]) => assigned !== field || JOINED_FIELDS.includes(assigned),
    );
    const columns = Object.fromEntries(others);
    const number = preview.columns.find((header) => mapping.columns[header] === "number") ?? "";
    const freesBill = preview.as === "shipments" && field === "number" && BILL_HEADER.test(number);
    if (freesBill && !taken.includes("bill_of_lading")) columns[number] = "bill_of_lading";
    if (field) columns[column] = field;
    else delete columns[column];
    onChange({ ...mapping, columns });
  };
  return (
    <Section title={t("import.mapping")} id="import-mapping">
      {missing.length > 0 && (
        <Warning role="status">
          {t("import.missing", { fields: f.list(missing.map(([field]) => t(`import.fields.${field}`, field))) })}
        </Warning>
      )}
      {unread && <Warning data-testid="import-unread">{t("import.unread", { columns: unread.value })}</Warning>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard */}
      <div className="sr-grid-box" tabIndex={0} role="group" aria-label={t("import.mapping")}>
        <table className="sr-grid">
          <thead>
            <tr>
              {preview.columns.map((column) => (
                <th key={column} scope="col">
                  <span>{column}</span>
                  <Select
                    size="xs"
                    clearable
                    searchable
                    aria-label={t("import.column-is", { column })}
                    placeholder={t(preview.milestones?.includes(column) ? "tracking.milestone" : "import.left-out")}
                    value={mapping.columns[column] ?? null}
                    data={preview.fields.map(([field, required]) => ({
                      value: field,
                      label: t(`import.fields.${field}`, field) + (required ? " *" : ""),
                    }))}
                    onChange={(field) => assign(column, field)}
                  />
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {preview.sample.slice(0, SAMPLE_ROWS).map((line, n) => (
              <tr key={n}>
                {preview.columns.map((column, m) => (
                  <td key={column}>{line[m]}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </Section>
  );
}
