// Customs valuation: the form field for the Incoterm and costs, and the steps from invoice price to customs value.

import { TextInput } from "@mantine/core";
import { createContext, useContext } from "react";
import { errorMessage } from "../../../api/errors";
import type { CaseFile, JsonValue, UserError, Valuation, ValuationCost } from "../../../api/generated";
import { Facts, Hint } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { INCOTERMS } from "../../../shared/form/commonFields";
import type { CustomField, CustomFieldProps, ParsedField } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { formatDecimalInput, parseDecimalInput, parseDigits, parseMoney } from "./amounts";

/** The private field `valuation`; in the form its amounts are the typed text. */
interface ValuationTerms {
  incoterm?: string;
  costs?: Record<string, string>;
}

/** The result of the live check, which lists the costs that the Incoterm requires. */
export const LiveCheckContext = createContext<CaseFile | null>(null);

export function ValuationSteps({ valuation }: { valuation: Valuation }) {
  const { t, f } = useLocale();
  const money = (amount: string) => f.money(parseMoney(amount, valuation.currency));
  const row = (id: string, label: string, text: string) => (
    <tr key={id} data-testid={`step-${id}`}>
      <th scope="row">{label}</th>
      <td>{text}</td>
    </tr>
  );
  const steps = valuation.steps.filter((step) => step.required || step.amount !== null);
  return (
    <table className="sr-landed" data-testid="valuation">
      <tbody>
        {row("goods", t("customs.invoice-price", { incoterm: valuation.incoterm }), money(valuation.goods))}
        {valuation.invoiced_freight !== "0" &&
          row("invoiced", t("customs.invoiced"), `+ ${money(valuation.invoiced_freight)}`)}
        {steps.map(({ cost, subtract, amount }) =>
          row(
            cost,
            t(`customs.costs.${cost}`),
            `${subtract ? "−" : "+"} ${amount === null ? t("customs.cost-missing") : money(amount)}`,
          ),
        )}
      </tbody>
      <tfoot>
        {row(
          "value",
          t(`customs.bases.${valuation.basis}`),
          valuation.value === null ? t("customs.no-value") : money(valuation.value),
        )}
      </tfoot>
      {valuation.lines.length > 1 && (
        <tbody className="sr-soft">
          {valuation.lines.map((value, n) =>
            row(`line-${n}`, t("customs.line-share", { number: n + 1 }), money(value)),
          )}
        </tbody>
      )}
    </table>
  );
}

/** The costs that the Incoterm requires, plus any other with an amount, so that nothing is signed unseen. */
function visibleCosts(valuation: Valuation | null | undefined, typed: Record<string, string>): string[] {
  const called = (valuation?.steps ?? []).map((step): ValuationCost => step.cost);
  const entered = Object.keys(typed).filter((cost) => typed[cost]);
  return [...new Set([...called.filter((cost) => cost !== "invoiced-freight"), ...entered])];
}

function TermsField({ label, path, value, problems, set }: CustomFieldProps) {
  const { t } = useLocale();
  const file = useContext(LiveCheckContext);
  const terms = (value ?? {}) as ValuationTerms;
  const typed = terms.costs ?? {};
  const valuation = file?.valuation;
  const costs = visibleCosts(valuation, typed);
  const intrinsic = file?.papers.declaration?.regime === "eu-h7";
  return (
    <fieldset className="sr-list-field">
      <legend>{label}</legend>
      <Hint>{t(intrinsic ? "customs.intrinsic" : "customs.valuation-why")}</Hint>
      <div className="sr-landed-choices">
        {(!intrinsic || terms.incoterm) && (
          <Select
            label={t("fields.incoterm")}
            data={INCOTERMS}
            value={terms.incoterm ?? null}
            placeholder={valuation?.incoterm}
            onChange={(incoterm) => set({ ...terms, incoterm: incoterm ?? undefined })}
            data-testid={`field-${path}.incoterm`}
          />
        )}
        {costs.map((cost) => {
          const problem = problems.find((one) => one.field === `${path}.costs.${cost}`);
          const step = valuation?.steps.find((one) => one.cost === cost);
          return (
            <TextInput
              key={cost}
              label={t(`customs.costs.${cost}`) + (valuation ? ` (${valuation.currency})` : "")}
              description={valuation && !step && t("customs.cost-unused")}
              inputMode="decimal"
              value={typed[cost] ?? ""}
              error={problem && errorMessage(t, problem)}
              onChange={(e) => set({ ...terms, costs: { ...typed, [cost]: e.currentTarget.value } })}
              data-testid={`field-${path}.costs.${cost}`}
            />
          );
        })}
      </div>
      {valuation && <ValuationSteps valuation={valuation} />}
    </fieldset>
  );
}

function parseTerms(value: unknown, path: string): ParsedField {
  const { incoterm, costs: typed = {} } = (value ?? {}) as ValuationTerms;
  const costs: Record<string, JsonValue> = {};
  const inner: UserError[] = [];
  for (const [cost, text] of Object.entries(typed)) {
    const parsed = parseDecimalInput(text);
    if (parsed.problem)
      inner.push({ code: parsed.problem, field: `${path}.costs.${cost}`, values: parsed.values ?? {}, retry: false });
    if (parsed.value !== undefined) costs[cost] = parsed.value;
  }
  const terms = { ...(incoterm && { incoterm }), ...(Object.keys(costs).length > 0 && { costs }) };
  return Object.keys(terms).length ? { value: terms, inner } : { inner };
}

/** Private fields are not validated by validators, so their members are untrusted. */
const costsOf = (value: JsonValue): Array<[string, string]> =>
  Object.entries((value as ValuationTerms).costs ?? {}).map(([cost, amount]) => [cost, String(amount)]);

export const valuationField: CustomField = {
  Input: TermsField,
  parse: parseTerms,
  fill: (value) => ({
    incoterm: (value as ValuationTerms).incoterm,
    costs: Object.fromEntries(costsOf(value).map(([cost, amount]) => [cost, formatDecimalInput(amount)])),
  }),
  Display({ value }) {
    const { t, f } = useLocale();
    const costs = costsOf(value).map(([cost, amount]): [string, string] => [
      t(`customs.costs.${cost}`, cost),
      /^\d+(\.\d+)?$/.test(amount) ? f.digits(parseDigits(amount)) : amount,
    ]);
    return <Facts items={[[t("fields.incoterm"), String((value as ValuationTerms).incoterm ?? "")], ...costs]} />;
  },
};
