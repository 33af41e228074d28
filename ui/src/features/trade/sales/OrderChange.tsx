// Form fields for changing an order: one side proposes the change, the other compares it with the current terms and
// answers.

import { Radio, SegmentedControl } from "@mantine/core";
import type { TFunction } from "i18next";
import { errorMessage } from "../../../api/errors";
import type { Change, Detail, JsonValue, Line, Money, OrderTerms, OrderView, Prices } from "../../../api/generated";
import { Fieldset, Paragraph, TableHead } from "../../../components/Blocks";
import { assembleBody } from "../../../shared/form/assemble";
import { Fields } from "../../../shared/form/Fields";
import { toFormValues } from "../../../shared/form/fill";
import { totalPrice } from "../../../shared/form/prices";
import type { CustomField, CustomFieldProps, Field, FormValues, ParsedField } from "../../../shared/form/spec";
import { type Formats, joinParts, useLocale } from "../../../shared/format/format";
import type { Body } from "../../../shared/records/payload";
import { SubjectLink } from "../../../shared/records/RecordBody";
import { DELIVERY_FIELD } from "./fields";
import { instalmentText, readTerms } from "./orderTerms";
import { orderOf, pricesOf, privateField } from "./prefill";
import { sellingUnitText } from "./sellingUnits";
import { useFormatDelivery } from "./Terms";

/** Lines are changed in the order form. */
const CHANGE_KINDS = ["delivery", "cancel"] as const;
const FIELDS_BY_KIND: Record<string, Field[]> = { delivery: [DELIVERY_FIELD], cancel: [] };

/** The change field's value: the selected kind of change and the input for each kind. */
interface ChangeInput {
  which: (typeof CHANGE_KINDS)[number];
  values: FormValues;
}

export const changeField: CustomField = {
  Input: function ChangeField(props) {
    const { t } = useLocale();
    const value = props.value as ChangeInput;
    return (
      <Fieldset path={props.path} legend={props.label}>
        <SegmentedControl
          aria-label={props.label}
          data={CHANGE_KINDS.map((which) => ({ value: which, label: t(`values.change.${which}`) }))}
          value={value.which}
          onChange={(which) => props.set({ ...value, which })}
        />
        <Fields
          kind="marketplace.change-offered"
          fields={FIELDS_BY_KIND[value.which] ?? []}
          values={value.values}
          prefix={`${props.path}.`}
          problems={props.problems}
          detail={props.detail}
          me=""
          set={(values) => props.set({ ...value, values })}
        />
      </Fieldset>
    );
  },
  parse(value, path): ParsedField {
    const input = value as ChangeInput | undefined;
    if (!input) return {};
    const assembled = assembleBody(FIELDS_BY_KIND[input.which] ?? [], input.values, `${path}.`);
    return {
      value: (input.which === "cancel" ? { cancel: {} } : assembled.body) as JsonValue,
      inner: assembled.problems,
    };
  },
  fill(value): ChangeInput {
    const which = CHANGE_KINDS.find((one) => one in (value as object)) ?? "delivery";
    return { which, values: toFormValues(FIELDS_BY_KIND[which] ?? [], value as Body) };
  },
};

interface ComparisonRow {
  label: React.ReactNode;
  current: React.ReactNode;
  proposed: React.ReactNode;
}

/** The further terms that a change of lines may change too. */
const TERM_TEXTS: Record<string, (terms: OrderTerms, t: TFunction, f: Formats) => string | undefined> = {
  schedule: ({ schedule }, t, f) => schedule?.map((one) => instalmentText(t, f, one)).join(" + "),
  "payment-text": ({ payment_text }) => payment_text,
  "columns.unit": ({ line_details = [] }, t, f) =>
    joinParts(...line_details.map(({ selling_unit }) => selling_unit && sellingUnitText(t, f, selling_unit))),
  "columns.customer-article": ({ line_details = [] }) =>
    joinParts(...line_details.map((line) => line.customer_article)),
  reference: ({ reference }) => reference,
  "letter-of-credit": ({ letter_of_credit }) => letter_of_credit,
  consignee: ({ consignee }) => consignee,
  ship_to: ({ ship_to }) => joinParts(ship_to?.name, ship_to?.address),
  notify: ({ notify }) => joinParts(notify?.name, notify?.address),
};

function useComparisonRows(detail: Detail, view: OrderView, next: Change): ComparisonRow[] {
  const { t, f } = useLocale();
  const terms = useFormatDelivery();
  if ("delivery" in next)
    return [
      { label: t("fields.incoterm"), current: view.delivery && terms(view.delivery), proposed: terms(next.delivery) },
      { label: t("fields.by"), current: f.zoned(view.by), proposed: f.zoned(next.delivery.by) },
    ];
  if ("periods" in next) {
    const days = (count = 0) => t("orders.days", { count });
    return [
      { label: t("orders.payment-term"), current: days(view.periods?.payment), proposed: days(next.periods.payment) },
      {
        label: t("orders.return-term"),
        current: days(view.periods?.withdrawal),
        proposed: days(next.periods.withdrawal),
      },
    ];
  }
  if (!("lines" in next)) return [];
  const oldPrices = pricesOf(detail, view);
  const newPrices = privateField<Prices>(detail, view.change?.record, "prices");
  const price = (prices: Prices | undefined, n: number): Money | undefined =>
    prices && n >= 0 ? { amount: prices.lines[n] ?? 0, currency: prices.currency } : undefined;
  const describeLine = (line: Pick<Line, "quantity"> | undefined, money: Money | undefined) =>
    line ? joinParts(f.quantity(line.quantity), money && f.money(money)) : t("common.none");
  const lines = view.lines.map((line) => ({ product: line.product, quantity: line.ordered }));
  const products = new Set([...lines, ...next.lines].map((line) => line.product));
  const total = (prices: Prices | undefined) =>
    prices && f.money({ amount: totalPrice(prices), currency: prices.currency });
  const sum = { label: t("forms.prices-sum"), current: total(oldPrices), proposed: total(newPrices) };
  const rows = [...products].map((product) => {
    const [oldIndex, newIndex] = [lines, next.lines].map((list) => list.findIndex((line) => line.product === product));
    return {
      label: <SubjectLink id={product} names={detail.names} />,
      current: describeLine(lines[oldIndex ?? -1], price(oldPrices, oldIndex ?? -1)),
      proposed: describeLine(next.lines[newIndex ?? -1], price(newPrices, newIndex ?? -1)),
    };
  });
  if (!sum.current || !sum.proposed) return rows;
  const [oldTerms, newTerms] = [view.prices, view.change?.record].map((id) =>
    readTerms(privateField(detail, id, "terms")),
  );
  const termRows = Object.entries(TERM_TEXTS).map(([name, text]) => {
    const [current, proposed] = [oldTerms, newTerms].map((one) => (one && text(one, t, f)) || t("common.none"));
    return { label: t(`sales.${name}`), current, proposed };
  });
  return [...rows, sum, ...termRows.filter(({ current, proposed }) => current !== proposed)];
}

/** Shows current and proposed terms side by side and highlights the differences. */
export function ChangeComparison(props: { detail: Detail; view: OrderView; next: Change }) {
  const { t } = useLocale();
  const rows = useComparisonRows(props.detail, props.view, props.next);
  if (!rows.length) return <Paragraph>{t(`orders.to-${Object.keys(props.next)[0]}`)}</Paragraph>;
  return (
    <table className="sr-trade" data-testid="change-compared">
      <TableHead columns={[null, t("orders.stands"), t("orders.wanted")]} />
      <tbody>
        {rows.map((row, n) => (
          <tr key={n}>
            <th scope="row">{row.label}</th>
            <td>{row.current}</td>
            <td>{row.current === row.proposed ? row.proposed : <mark>{row.proposed}</mark>}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The answer field's value: the proposed change and whether we accept it. */
interface ChangeAnswer {
  change: Change;
  /** The offer is our own, so it can only be withdrawn. */
  own: boolean;
  agreed?: boolean;
}

function AnswerField(props: CustomFieldProps) {
  const { t } = useLocale();
  const value = props.value as ChangeAnswer | undefined;
  const view = orderOf(props);
  const problem = props.problems[0];
  if (!value || !view || !props.detail) return null;
  return (
    <>
      <ChangeComparison detail={props.detail} view={view} next={value.change} />
      {value.own ? (
        <p className="sr-soft sr-above">{t("orders.change-back")}</p>
      ) : (
        <Radio.Group
          mt={16}
          label={t("orders.your-answer")}
          withAsterisk
          value={value.agreed === undefined ? "" : String(value.agreed)}
          onChange={(agreed) => props.set({ ...value, agreed: agreed === "true" })}
          error={problem && errorMessage(t, problem)}
          data-testid={`field-${props.path}`}
        >
          <div className="sr-stack sr-above">
            <Radio value="true" label={t("orders.change-agree")} data-testid="agree" />
            <Radio value="false" label={t("orders.change-decline")} data-testid="decline" />
          </div>
        </Radio.Group>
      )}
    </>
  );
}

/** Whether one side has no key, so that the other also signs its answers. */
export const hasKeylessSide = (view: OrderView | null): boolean =>
  view !== null && ("partner" in view.buyer || "partner" in view.seller);

export function initialAnswer(view: OrderView, me: string): ChangeAnswer | undefined {
  if (!view.change) return undefined;
  const { change, by } = view.change;
  return hasKeylessSide(view) ? { change, own: false, agreed: true } : { change, own: by === me };
}

/** The answer field. An answer that carries no change ends the offer and leaves the order as it is. */
export const answerField: CustomField = {
  Input: AnswerField,
  parse(value): ParsedField {
    const input = value as ChangeAnswer | undefined;
    if (input?.own) return {};
    if (input?.agreed === undefined) return { problem: "required" };
    return input.agreed ? { value: input.change as unknown as JsonValue } : {};
  },
  fill: (value): ChangeAnswer => ({ change: value as unknown as Change, own: false, agreed: true }),
};
