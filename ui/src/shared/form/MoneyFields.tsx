// Money inputs: an amount with its currency, and the prices of an order's lines.

import { TextInput } from "@mantine/core";
import { errorMessage } from "../../api/errors";
import type { UserError } from "../../api/generated";
import { Fieldset, Soft, SoftParagraph, Subline, TableHead } from "../../components/Blocks";
import { joinParts, useLocale } from "../format/format";
import {
  CURRENCIES,
  CURRENCY_CHOICES,
  type MoneyInput,
  minorDigits,
  parseMinorUnits,
  preferredCurrency,
  rememberCurrency,
} from "../format/money";
import { FieldError } from "../inputs/controls";
import { SearchSelect } from "../inputs/SearchSelect";
import type { SubjectNames } from "../records/RecordBody";
import { useSession } from "../session/session";
import { baseInputProps, type FieldControl } from "./pickers";
import { lineTotal, type PricedOrderLine, type PriceInput, type PricesInput, unitPrice } from "./prices";

function useDefaultCurrency(): string {
  return preferredCurrency(useSession().party_view?.profile.country);
}

function CurrencyField({ value, set, fieldLabel }: { fieldLabel: string; value: string; set(currency: string): void }) {
  const { t } = useLocale();
  const data = CURRENCIES.includes(value) ? CURRENCY_CHOICES : [value, ...CURRENCY_CHOICES];
  const choose = (next: string | null) => {
    if (next === null) return;
    rememberCurrency(next);
    set(next);
  };
  return (
    <SearchSelect
      label={t("forms.currency")}
      aria-label={`${fieldLabel}: ${t("forms.currency")}`}
      data={data}
      value={value}
      onChange={choose}
    />
  );
}

export function MoneyField(c: FieldControl) {
  const defaultCurrency = useDefaultCurrency();
  const { text = "", currency = defaultCurrency } = (c.value ?? {}) as Partial<MoneyInput>;
  return (
    <div className="sr-pair">
      <TextInput
        {...baseInputProps(c)}
        inputMode="decimal"
        className="sr-num"
        value={text}
        onChange={(e) => c.set({ text: e.currentTarget.value, currency })}
      />
      <CurrencyField fieldLabel={c.label} value={currency} set={(next) => c.set({ text, currency: next })} />
    </div>
  );
}

interface PricesProps {
  c: FieldControl;
  lines: PricedOrderLine[];
  names: SubjectNames;
  problems: UserError[];
}

function useLineName(names: SubjectNames): (line: PricedOrderLine) => string {
  const { f } = useLocale();
  return (line) => {
    const number = line.product.slice(line.product.lastIndexOf(":") + 1);
    return joinParts(decodeURIComponent(number), f.local(names[line.product]?.name));
  };
}

/**
 * One line's price. The user enters either the unit price or the line total, and the other is shown as a placeholder.
 */
function PriceLine(
  props: PricesProps & { line: PricedOrderLine; n: number; currency: string; set(price: PriceInput): void },
) {
  const { t, f } = useLocale();
  const { line, n, currency, set } = props;
  const name = useLineName(props.names)(line);
  const input = ((props.c.value ?? { lines: {} }) as PricesInput).lines[line.key] ?? {};
  const total = lineTotal(input, line, currency);
  const path = `${props.c.path}.lines.${n}`;
  const problem = props.problems.find((p) => p.field === path);
  const error = problem && errorMessage(t, problem);
  const derivedUnitPrice = input.whole && typeof total === "number" ? unitPrice(total, line, currency) : null;
  const derivedTotal = input.each && typeof total === "number" ? { value: total, scale: minorDigits(currency) } : null;
  const inputProps = { inputMode: "decimal", className: "sr-num" } as const;
  return (
    <tr>
      <th scope="row">
        {name}
        {line.quantity && <Subline>{f.quantity(line.quantity)}</Subline>}
      </th>
      <td>
        <TextInput
          {...inputProps}
          aria-label={`${t("forms.price-each")}: ${name}`}
          value={input.each ?? ""}
          placeholder={derivedUnitPrice ? f.digits(derivedUnitPrice) : undefined}
          error={input.whole ? undefined : error}
          onChange={(e) => set({ each: e.currentTarget.value })}
          data-testid={`field-${path}`}
        />
      </td>
      <td>
        <TextInput
          {...inputProps}
          aria-label={`${t("forms.price-line")}: ${name}`}
          value={input.whole ?? ""}
          placeholder={derivedTotal ? f.digits(derivedTotal) : undefined}
          error={input.whole ? error : undefined}
          onChange={(e) => set({ whole: e.currentTarget.value })}
          data-testid={`field-${path}.whole`}
        />
      </td>
    </tr>
  );
}

/** Sums all prices that parse so far. */
function runningTotal(value: PricesInput, lines: PricedOrderLine[]): number {
  const orZero = (amount: number | string) => (typeof amount === "number" ? amount : 0);
  const freight = value.freight?.trim() ? parseMinorUnits(value.freight, value.currency) : 0;
  return lines.reduce(
    (sum, line) => sum + orZero(lineTotal(value.lines[line.key], line, value.currency)),
    orZero(freight),
  );
}

export function PricesField(props: PricesProps) {
  const { t, f } = useLocale();
  const defaultCurrency = useDefaultCurrency();
  const { c } = props;
  const value: PricesInput = { currency: defaultCurrency, lines: {}, ...(c.value as Partial<PricesInput> | undefined) };
  const lines = props.lines.filter((line) => line.product);
  const freight = props.problems.find((p) => p.field === `${c.path}.freight`);
  // Rule errors about the prices as a whole appear below the table.
  const fieldError = props.problems.find((p) => p.field === c.path);
  if (!lines.length) return <SoftParagraph>{t("forms.prices-later")}</SoftParagraph>;
  const setPrice = (key: string, price: PriceInput) => c.set({ ...value, lines: { ...value.lines, [key]: price } });
  return (
    <Fieldset path={c.path} legend={c.label}>
      <table className="sr-prices">
        <TableHead columns={[null, t("forms.price-each"), t("forms.price-line")]} />
        <tbody>
          {props.lines.map(
            (line, n) =>
              line.product && (
                <PriceLine
                  key={line.key}
                  {...props}
                  line={line}
                  n={n}
                  currency={value.currency}
                  set={(price) => setPrice(line.key, price)}
                />
              ),
          )}
        </tbody>
      </table>
      <div className="sr-prices-foot">
        <TextInput
          label={t("fields.freight")}
          inputMode="decimal"
          className="sr-num"
          value={value.freight ?? ""}
          error={freight && errorMessage(t, freight)}
          onChange={(e) => c.set({ ...value, freight: e.currentTarget.value })}
          data-testid={`field-${c.path}.freight`}
        />
        <CurrencyField fieldLabel={c.label} value={value.currency} set={(currency) => c.set({ ...value, currency })} />
        <output className="sr-prices-sum" data-testid="prices-sum">
          <Soft>{t("forms.prices-sum")}</Soft>{" "}
          <strong className="sr-num">
            {f.money({ amount: runningTotal(value, lines), currency: value.currency })}
          </strong>
        </output>
      </div>
      <FieldError error={fieldError} />
    </Fieldset>
  );
}
