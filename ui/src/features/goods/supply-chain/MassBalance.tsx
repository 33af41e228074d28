// Compares input and output mass live in the processing form. It only sums them; the rules decide what is allowed.

import { useQueries } from "@tanstack/react-query";
import type { Detail } from "../../../api/generated";
import { call } from "../../../api/host";
import { parseAmount } from "../../../shared/form/numbers";
import type { FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";

interface MassLine {
  lot?: string;
  product?: string;
  quantity?: { text?: string; unit?: string };
  net_grams?: string;
}

const GRAMS_PER_UNIT: Record<string, number> = { GRM: 1, KGM: 1_000, TNE: 1_000_000 };

/** A line's mass in grams; null if its unit is not a mass and no weight is known. */
function gramsOf(line: MassLine, details: Map<string, Detail>): number | null {
  const amount = line.quantity?.text ? parseAmount(line.quantity.text) : null;
  if (!amount || amount === "ambiguous") return null;
  const number = amount.value / 10 ** amount.scale;
  const unit = GRAMS_PER_UNIT[line.quantity?.unit ?? "KGM"];
  if (unit) return number * unit;
  const stated = line.net_grams ? parseAmount(line.net_grams) : null;
  if (stated === "ambiguous") return null;
  if (stated) return (stated.value / 10 ** stated.scale) * 1_000;
  const lot = line.lot ? details.get(line.lot)?.view : undefined;
  const product = details.get(lot?.type === "lot" ? lot.product : (line.product ?? ""))?.view;
  const unitGrams = product?.type === "product" ? product.net_grams : null;
  return unitGrams === null ? null : number * unitGrams;
}

function useDetails(subjects: string[]): Map<string, Detail> {
  const queries = subjects.map((subject) => ({
    queryKey: ["open", { call: "open", subject }],
    queryFn: () => call({ call: "open", subject }),
  }));
  const results = useQueries({ queries });
  return new Map(results.flatMap((a) => (a.data ? [[a.data.row.subject, a.data] as const] : [])));
}

function totalMass(lines: MassLine[], details: Map<string, Detail>): { grams: number; all: boolean } {
  const masses = lines.map((line) => gramsOf(line, details));
  return {
    grams: masses.reduce<number>((sum, m) => sum + (m ?? 0), 0),
    all: masses.length > 0 && masses.every((m) => m !== null),
  };
}

export function MassBalance({ values }: { values: FormValues }) {
  const { t, f } = useLocale();
  const inputs = (values.inputs ?? []) as MassLine[];
  const outputs = (values.outputs ?? []) as MassLine[];
  const lots = useDetails([...new Set(inputs.flatMap((l) => (l.lot ? [l.lot] : [])))]);
  const lotProducts = [...lots.values()].flatMap((d) => (d.view.type === "lot" ? [d.view.product] : []));
  const products = useDetails([
    ...new Set([...lotProducts, ...outputs.flatMap((l) => (l.product ? [l.product] : []))]),
  ]);
  const details = new Map([...lots, ...products]);
  const inputMass = totalMass(inputs, details);
  const outputMass = totalMass(outputs, details);
  const exceedsInput = inputMass.all && outputMass.all && outputMass.grams > inputMass.grams;
  const share = inputMass.grams > 0 ? Math.min(100, (outputMass.grams / inputMass.grams) * 100) : 0;
  return (
    <div
      className={exceedsInput ? "sr-balance sr-balance-over" : "sr-balance"}
      role="status"
      data-testid="mass-balance"
    >
      <div className="sr-line">
        <span>{t("goods.mass-in", { mass: f.mass(inputMass.grams) })}</span>
        <span>{t("goods.mass-out", { mass: f.mass(outputMass.grams) })}</span>
        <strong>
          {exceedsInput && t("goods.mass-over", { mass: f.mass(outputMass.grams - inputMass.grams) })}
          {!exceedsInput &&
            inputMass.all &&
            outputMass.all &&
            t("goods.mass-under", { mass: f.mass(inputMass.grams - outputMass.grams) })}
          {!(inputMass.all && outputMass.all) && t("goods.mass-unknown")}
        </strong>
      </div>
      <svg viewBox="0 0 100 3" preserveAspectRatio="none" aria-hidden="true">
        <rect width="100" height="3" className="sr-balance-in" />
        <rect width={share} height="3" className="sr-balance-out" />
      </svg>
    </div>
  );
}
