// Accounts for every row of a sheet, unless all are imported.

import type { ImportReport } from "../../../api/generated";
import { SoftParagraph } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";

export function RowTally({ report }: { report: ImportReport }) {
  const { t, f } = useLocale();
  const counts = Object.entries(report.tally ?? {}).map(([outcome, rows]) => ({ outcome, rows: rows ?? 0 }));
  if (counts.every(({ outcome }) => outcome === "imported")) return null;
  counts.sort((a, b) => b.rows - a.rows);
  const total = f.number(counts.reduce((sum, { rows }) => sum + rows, 0));
  const parts = joinParts(...counts.map(({ outcome, rows }) => `${t(`import.tally.${outcome}`)}: ${f.number(rows)}`));
  return <SoftParagraph>{t("import.tally-line", { total, parts })}</SoftParagraph>;
}
