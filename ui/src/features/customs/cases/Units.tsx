// Fields for each product's statutory units, which China's tariff prescribes per code. They are entered once.

import { TextInput } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { CebExport, CebUnit, FilingView, StatutoryUnit, StatutoryUnits, UserError } from "../../../api/generated";
import { Hint, PlainList } from "../../../components/Blocks";
import { problemAt } from "../../../shared/form/Fields";
import { useLocale } from "../../../shared/format/format";
import { formatTariffCode } from "../../../shared/format/Tariff";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";
import { formatDecimalInput, parseDecimalInput, parseDigits } from "./amounts";

const UNIT_SLOTS = ["first", "second"] as const;
const MASS_UNITS = ["KGM", "GRM", "TNE"];

/** Formats the factors for editing. */
export function formatUnitFactors(units: StatutoryUnits[]): StatutoryUnits[] {
  const typed = (unit: StatutoryUnit) => ({ ...unit, factor: unit.factor && formatDecimalInput(unit.factor) });
  return units.map((one) => ({ ...one, first: typed(one.first), second: one.second && typed(one.second) }));
}

/** Parses the typed factors to decimals and reports the invalid ones. */
export function parseUnitFactors(typed: StatutoryUnits[]): { units: StatutoryUnits[]; problems: UserError[] } {
  const problems: UserError[] = [];
  const parseUnit = (unit: StatutoryUnit, path: string): StatutoryUnit => {
    const { value, problem, values = {} } = parseDecimalInput(unit.factor ?? undefined);
    if (problem) problems.push({ code: problem, field: `${path}.factor`, values, retry: false });
    return { code: unit.code, factor: (value as string | undefined) ?? null };
  };
  const units = typed.map((one, n) => ({
    ...one,
    first: parseUnit(one.first, `units.${n}.first`),
    second: one.second && parseUnit(one.second, `units.${n}.second`),
  }));
  return { units, problems };
}

interface UnitProps {
  units: StatutoryUnits;
  place: (typeof UNIT_SLOTS)[number];
  path: string;
  known: CebUnit[];
  problems: UserError[];
  set(unit: StatutoryUnit | null): void;
}

function UnitFields({ units, place, path, known, problems, set }: UnitProps) {
  const { t, f } = useLocale();
  const unit = units[place];
  const equals = known.find(({ code }) => code === unit?.code)?.equals ?? "";
  const error = (member: string) => {
    const problem = problemAt(problems, `${path}.${member}`, false);
    return problem && errorMessage(t, problem);
  };
  const data = known.map(({ code, name }) => ({ value: code, label: `${code} ${f.local(name)}` }));
  if (unit?.code && data.every(({ value }) => value !== unit.code)) data.push({ value: unit.code, label: unit.code });
  return (
    <div className="sr-field">
      <SearchSelect
        label={t(`fields.ceb.${place}`)}
        withAsterisk={place === "first"}
        clearable={place === "second"}
        placeholder={place === "second" ? t("customs.no-second-unit") : undefined}
        data={data}
        value={unit?.code || null}
        error={error("code")}
        onChange={(code) => set(code ? { code, factor: null } : null)}
        data-testid={`field-${path}.code`}
      />
      {MASS_UNITS.includes(equals) && <small className="sr-soft">{t("customs.from-net-mass")}</small>}
      {unit?.code && !MASS_UNITS.includes(equals) && (
        <TextInput
          label={t("fields.ceb.factor", { unit: t(`units.${units.sold_in}`, { count: 1 }) })}
          withAsterisk={equals !== units.sold_in}
          placeholder={equals === units.sold_in ? "1" : undefined}
          inputMode="decimal"
          value={unit.factor ?? ""}
          error={error("factor")}
          onChange={(e) => set({ ...unit, factor: e.currentTarget.value })}
          data-testid={`field-${path}.factor`}
        />
      )}
    </div>
  );
}

interface UnitsProps {
  view: FilingView;
  productUnits: StatutoryUnits[];
  /** The latest reply, with the quantities calculated from the units. */
  reply: CebExport;
  problems: UserError[];
  set(units: StatutoryUnits[]): void;
}

export function StatutoryUnitFields({ view, productUnits, reply, problems, set }: UnitsProps) {
  const { t, f } = useLocale();
  const { lines } = view.declaration;
  const current = JSON.stringify(parseUnitFactors(productUnits).units) === JSON.stringify(reply.particulars.units);
  const name = (code?: string) => f.local(reply.known_units.find((unit) => unit.code === code)?.name) || code;
  const quantities = reply.measures.map((measures) =>
    measures.map(({ quantity = "0", unit }) => `${f.digits(parseDigits(quantity))} ${name(unit)}`).join(" · "),
  );
  return (
    <fieldset className="sr-list-field sr-above">
      <legend>{t("fields.ceb.units")}</legend>
      <Hint>{t("customs.units-why")}</Hint>
      {productUnits.map((units, n) => (
        <fieldset key={n} className="sr-list-field">
          <legend>
            {lines.find((line) => line.product === units.product)?.description} · {formatTariffCode(units.tariff)}
          </legend>
          <div className="sr-fields">
            {UNIT_SLOTS.map((place) => (
              <UnitFields
                key={place}
                units={units}
                place={place}
                path={`units.${n}.${place}`}
                known={reply.known_units}
                problems={problems}
                set={(unit) => {
                  const next = place === "first" ? { first: unit ?? { code: "", factor: null } } : { second: unit };
                  set(productUnits.map((one, m) => (m === n ? { ...one, ...next } : one)));
                }}
              />
            ))}
          </div>
        </fieldset>
      ))}
      <PlainList data-testid="statutory-quantities">
        {current &&
          quantities.map((text, n) => text && <li key={n}>{`${t("customs.line", { number: n + 1 })}: ${text}`}</li>)}
      </PlainList>
    </fieldset>
  );
}
