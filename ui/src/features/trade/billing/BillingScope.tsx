// The fields that say what an invoice covers: its orders and shipments, or else its customer.

import { Checkbox, Group } from "@mantine/core";
import type { BillingChoice } from "../../../api/generated";
import { Foldable } from "../../../shared/form/MoreFields";
import { PartyField } from "../../../shared/form/PartyField";
import { SubjectField } from "../../../shared/form/pickers";
import { useLocale } from "../../../shared/format/format";
import { TextField } from "./inputs";
import { numberOf } from "./Tables";
import { hasNoOrder, type PartProps } from "./values";

/** What other orders or shipments propose anew. */
export const RESET = { rows: undefined, fees: undefined, freight: undefined, deposit: undefined, source: undefined };

export function CustomerField({ subject, onChange }: { subject?: string; onChange(subject: string): void }) {
  const { t } = useLocale();
  return (
    <PartyField
      label={t("billing.customer")}
      path="buyer"
      required
      error={undefined}
      value={subject?.replace(/^party:(.*):self$/, "$1")}
      set={(who) => typeof who === "string" && onChange(who.startsWith("partner:") ? who : `party:${who}:self`)}
    />
  );
}

const chosenOf = (choices: BillingChoice[]) => choices.filter(({ chosen }) => chosen).map(({ row }) => row.subject);

function Choices(props: {
  name: "orders" | "shipments";
  offered: BillingChoice[];
  chosen: string[];
  onChange(chosen: string[]): void;
}) {
  const { t } = useLocale();
  const { name, chosen } = props;
  const subjects = [...new Set([...props.offered.map(({ row }) => row.subject), ...chosen])];
  if (!subjects.length) return null;
  return (
    <Checkbox.Group label={t(`tables.${name}`)} value={chosen} onChange={props.onChange}>
      <Group mt={6} gap="sm">
        {subjects.map((subject, n) => (
          <Checkbox key={subject} value={subject} label={numberOf(subject)} data-testid={`field-${name}.${n}`} />
        ))}
      </Group>
    </Checkbox.Group>
  );
}

export function BillingScope({ about, draft, typed, problems, set }: PartProps) {
  const { t } = useLocale();
  const orders = typed.orders ?? chosenOf(draft.orders);
  const needsOrder = /^(order|shipment):/.test(about);
  const setOrders = (next: string[]) =>
    (next.length > 0 || !needsOrder) && set({ ...RESET, orders: next, shipments: undefined });
  return (
    <div className="sr-bill-fields">
      {hasNoOrder(draft) && (
        <>
          {!needsOrder && (
            <CustomerField
              subject={typed.customer ?? draft.target.subject}
              onChange={(customer) => set({ customer })}
            />
          )}
          <TextField
            {...{ problems, set }}
            name="currency"
            label={t("billing.account.currency")}
            value={typed.currency ?? draft.billed.currency}
          />
        </>
      )}
      <Choices name="orders" offered={draft.orders} chosen={orders} onChange={setOrders} />
      <Choices
        name="shipments"
        offered={draft.shipments}
        chosen={typed.shipments ?? chosenOf(draft.shipments)}
        onChange={(shipments) => set({ ...RESET, orders, shipments })}
      />
      {!draft.billed.opening && !(needsOrder && hasNoOrder(draft)) && (
        <Foldable name={t("billing.add-order")} isEmpty={orders.length > 0}>
          <SubjectField
            key={orders.length}
            label={t("billing.add-order")}
            path="add-order"
            from={["orders"]}
            {...{ required: false, error: undefined, value: undefined, known: [] }}
            set={(order) => typeof order === "string" && setOrders([...new Set([...orders, order])])}
          />
        </Foldable>
      )}
    </div>
  );
}
