// The field for a payment schedule: a usual one in one pick, or any other as a small grid.

import { useMemo, useState } from "react";
import { errorMessage } from "../../../../api/errors";
import type { Instalment, JsonValue, PaymentTrigger, UserError } from "../../../../api/generated";
import { Select } from "../../../../components/Select";
import { assembleBody } from "../../../../shared/form/assemble";
import { decimalToTrimmedInput } from "../../../../shared/form/numbers";
import type { CustomField, CustomFieldProps, Field } from "../../../../shared/form/spec";
import { useLocale } from "../../../../shared/format/format";
import { Grid, type GridColumn, type GridRow } from "../../../../shared/grid/Grid";
import { instalmentText, PAYMENT_TRIGGERS } from "../orderTerms";

const part = (percent: number, due: PaymentTrigger, days = 0): Instalment => ({ share: percent * 100, due, days });

const PRESETS: Instalment[][] = [
  [part(30, "deposit"), part(70, "bl-copy")],
  [part(30, "deposit"), part(70, "before-shipment")],
  [part(50, "deposit"), part(50, "before-shipment")],
  [part(30, "deposit"), part(70, "letter-of-credit")],
  [part(100, "before-shipment")],
  [part(100, "bl-copy")],
  [part(100, "letter-of-credit")],
  [part(100, "net", 30)],
  [part(100, "net", 60)],
  [part(100, "net", 90)],
];
const OTHER = "other";
const CELLS: Field[] = [
  { path: "share", type: "share" },
  { path: "due", type: "select" },
  { path: "days", type: "count", optional: true },
];

export const scheduleRows = (schedule: Instalment[]): GridRow[] =>
  schedule.map(({ share, due, days }) => ({ share: decimalToTrimmedInput(share, 2), due, days: String(days ?? 0) }));
export const netDays = (days: number): GridRow[] => scheduleRows([part(100, "net", days)]);

function ScheduleInput({ label, path, problems, value, set }: CustomFieldProps) {
  const { t, f } = useLocale();
  const rows = (value ?? []) as GridRow[];
  const [isOther, setOther] = useState(false);
  const preset = PRESETS.findIndex((one) => JSON.stringify(scheduleRows(one)) === JSON.stringify(rows));
  const chosen = isOther || (preset < 0 && rows.length > 0) ? OTHER : preset < 0 ? null : String(preset);
  const choose = (next: string | null) => {
    setOther(next === OTHER);
    if (next !== OTHER) set(scheduleRows(PRESETS[Number(next ?? -1)] ?? []));
  };
  const columns = useMemo<GridColumn[]>(() => {
    const options = PAYMENT_TRIGGERS.map((due) => ({ value: due, label: t(`sales.due.${due}`) }));
    return [
      { key: "share", label: t("sales.share"), width: 110, numeric: true },
      { key: "due", label: t("sales.due-when"), options },
      { key: "days", label: t("sales.days"), width: 110, numeric: true },
    ];
  }, [t]);
  const presets = PRESETS.map((schedule, n) => ({
    value: String(n),
    label: schedule.map((one) => instalmentText(t, f, one)).join(" + "),
  }));
  const own = problems.find(({ field }) => field === path);
  return (
    <div className="sr-stack">
      <Select
        label={label}
        data={[...presets, { value: OTHER, label: t("sales.other-schedule") }]}
        value={chosen}
        onChange={choose}
        clearable
        error={own && errorMessage(t, own)}
        data-testid={`field-${path}`}
      />
      {chosen === OTHER && <Grid {...{ path, label, columns, rows, problems }} onChange={set} />}
    </div>
  );
}

export const scheduleField: CustomField = {
  Input: ScheduleInput,
  parse(value, path) {
    const inner: UserError[] = [];
    const schedule = ((value ?? []) as GridRow[]).map((row, n) => {
      const { body, problems } = assembleBody(CELLS, row, `${path}.${n}.`);
      inner.push(...problems);
      return { ...body, days: Math.min(Number(body.days ?? 0), 9_999) };
    });
    return schedule.length ? { value: schedule as JsonValue, inner } : {};
  },
  fill: (value) => scheduleRows(value as unknown as Instalment[]),
};
