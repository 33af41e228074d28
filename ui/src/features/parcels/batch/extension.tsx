// The buttons of the day's batch, each with its dialog.

import { useState } from "react";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { Booking } from "../booking/Booking";
import { type ParcelExtension, SENT, type SelectionProps } from "../extensions";
import { Confirmation } from "./Confirmation";
import { FurtherParcels, Resend, Split } from "./Further";
import { EditNumbers, Numbers } from "./Numbers";
import { OrderKeySetting } from "./OrderKey";
import { Ship, Unship } from "./Ship";

const BODIES = {
  ship: Ship,
  book: Booking,
  unship: Unship,
  split: Split,
  resend: Resend,
  numbers: Numbers,
  edit: EditNumbers,
  confirm: Confirmation,
};

const RARE_STEPS = ["split", "resend", "edit", "unship"];

export function BatchDialog(props: { name: keyof typeof BODIES; orders: string[]; onClose(): void }) {
  const { t } = useLocale();
  const Body = BODIES[props.name];
  return (
    <Dialog
      opened
      onClose={props.onClose}
      title={t(`parcel-batch.${props.name}`)}
      size={props.name === "ship" || props.name === "book" ? "xl" : "lg"}
      closeOnClickOutside={false}
    >
      <HelpTopic page="parcels" />
      <div className="sr-stack">
        <Body orders={props.orders} />
      </div>
    </Dialog>
  );
}

/** An open dialog keeps its orders, and stays when its button no longer applies. */
function BatchAction(props: { name: keyof typeof BODIES; orders: string[]; hidden?: boolean }) {
  const { t } = useLocale();
  const [orders, setOrders] = useState<string[] | null>(null);
  return (
    <>
      {!props.hidden && (
        <Action
          size="compact-sm"
          place={RARE_STEPS.includes(props.name) ? "more" : undefined}
          isMain={props.name === "ship"}
          onClick={() => setOrders(props.orders)}
          data-testid={`batch-${props.name}`}
        >
          {t(`parcel-batch.${props.name}`)}
        </Action>
      )}
      {orders && <BatchDialog name={props.name} orders={orders} onClose={() => setOrders(null)} />}
    </>
  );
}

/** The selection stays, since printing and declaring follow. */
function SelectionActions({ mayBe, ...props }: SelectionProps) {
  const isOne = props.orders.length === 1;
  const one = useCall({ call: "parcel", order: props.orders[0] ?? "" }, { enabled: isOne }).data?.order;
  const pieces = one?.sale.lines.reduce((sum, line) => sum + (line.product ? line.quantity : 0), 0) ?? 0;
  return (
    <>
      <WhenUnlocked>
        <BatchAction name="ship" hidden={!mayBe("to-ship")} {...props} />
        <BatchAction name="book" hidden={!mayBe("shipped")} {...props} />
        <BatchAction name="split" hidden={!isOne || one?.stage !== "to-ship" || pieces < 2} {...props} />
        <BatchAction
          name="resend"
          hidden={!mayBe(...SENT, "shipped-elsewhere") || (isOne && !one?.consumer)}
          {...props}
        />
        <BatchAction name="edit" hidden={!isOne || !one?.consumer} {...props} />
        <BatchAction name="unship" hidden={!mayBe("shipped")} {...props} />
      </WhenUnlocked>
      <BatchAction name="confirm" hidden={isOne ? !one?.shipment : !mayBe(...SENT)} {...props} />
    </>
  );
}

const ListActions = () => (
  <WhenUnlocked>
    <BatchAction name="numbers" orders={[]} />
  </WhenUnlocked>
);

export const extension: ParcelExtension = {
  rank: 10,
  SelectionActions,
  ListActions,
  OrderSection: FurtherParcels,
  ShopSection: OrderKeySetting,
};
