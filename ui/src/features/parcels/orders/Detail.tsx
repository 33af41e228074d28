// The page of a consumer's order: recipient, goods and amounts, and the sections of the other folders.

import { useState } from "react";
import type { ConsumerOrder, ParcelMark, ParcelSheet, Row, ShopLineCount } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action, ActionBar } from "../../../components/ActionBar";
import {
  Banner,
  DetailPage,
  DetailTop,
  Facts,
  Link,
  PageHead,
  Section,
  Subline,
  Warning,
} from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { HelpTopic } from "../../../shared/navigation/help";
import { routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import { type DetailProps, PanelControls, SubjectLoader } from "../../../shared/subject/SubjectLoader";
import { Concerns } from "../../goods/concerns/Concerns";
import { ParcelFigures, ParcelRoute } from "../tracking/Journey";
import { EXTENSIONS, ParcelActions } from "./Actions";
import { Conflicts } from "./Conflicts";
import { EditDialog } from "./EditDialog";
import { NewAddress } from "./NewAddress";
import { PackedLots, ShipmentRecords } from "./Packing";
import { Refund } from "./Refund";

const marksOf = ({ sale, shipment, stage }: ConsumerOrder): Record<ParcelMark, boolean> => ({
  paid: !sale.is_paid,
  unpaid: sale.is_paid,
  cancelled: !shipment && stage !== "cancelled",
  "shipped-elsewhere": stage === "to-ship",
  reopened: sale.is_on_hold || sale.is_cancelled || sale.is_shipped_elsewhere,
});

const FATES = ["open", "here", "split_off", "elsewhere", "refunded", "returned"] as const;

/** What became of a line's pieces, unless they simply go into the parcel. */
function Fates({ count }: { count: ShopLineCount | undefined }) {
  const { t } = useLocale();
  if (!count || (count.open + count.here === count.sold && count.returned === 0)) return null;
  const fates = FATES.map((fate) => count[fate] > 0 && t(`parcels.line.${fate}`, { number: count[fate] }));
  return <Subline>{joinParts(...fates)}</Subline>;
}

function OtherShipments({ sheet, number }: { sheet: ParcelSheet; number: string }) {
  const { t } = useLocale();
  return (
    <>
      {sheet.is_lot_unknown && (
        <Warning>
          {t("unknown-lots.parcel")}{" "}
          <Link href={routeUrl(["parcels", "lots"], { number })}>{t("unknown-lots.open")}</Link>
        </Warning>
      )}
      {sheet.shipments?.map(([shipment, number]) => (
        <Subline key={shipment}>
          <Link href={subjectUrl(shipment)}>{t("parcels.order.other-shipment", { number })}</Link>
        </Subline>
      ))}
    </>
  );
}

/** Our product for a line, which the shop may call something else. */
function MatchedProduct({ product }: { product: Row | undefined }) {
  const { t, f } = useLocale();
  if (!product) return null;
  return (
    <Subline>
      <Link href={subjectUrl(product.subject)}>
        {t("parcels.order.matched", { product: joinParts(product.number, f.local(product.name)) })}
      </Link>
    </Subline>
  );
}

function Amounts({ sheet: { order, products, counts = [] } }: { sheet: ParcelSheet }) {
  const { sale } = order;
  const { t, f } = useLocale();
  const money = (amount: number) => f.money({ amount, currency: sale.currency });
  const sums = { ...sale.amounts, refunded: Math.max(sale.refunded_here, sale.refunded_in_shop) };
  const shown = (["shipping", "vat", "duties", "other", "total", "discount", "refunded"] as const).filter(
    (name) => sums[name] !== 0 || name === "total",
  );
  return (
    <table className="sr-prices sr-prices-disclosed" data-testid="parcel-amounts">
      <tbody>
        {sale.lines.map(({ product, quantity, sku, title, net }, at) => (
          <tr key={at}>
            <th scope="row">
              {counts[at]?.sold ?? quantity} × {joinParts(sku, title)}
              <MatchedProduct product={products.find(({ subject }) => subject === product)} />
              {!product && !counts[at]?.elsewhere && <Subline>{t("parcels.order.not-shipped")}</Subline>}
              <Fates count={counts[at]} />
            </th>
            <td>{money(net)}</td>
          </tr>
        ))}
      </tbody>
      <tfoot>
        {shown.map((name) => (
          <tr key={name}>
            <th scope="row">{t(`parcels.field.${name}`)}</th>
            <td>{name === "total" ? <strong>{money(sums.total)}</strong> : money(sums[name])}</td>
          </tr>
        ))}
      </tfoot>
    </table>
  );
}

function OrderFacts({ order: { consumer: to, sale, numbers } }: { order: ConsumerOrder }) {
  const { t, f } = useLocale();
  const address = to ? [to.company, ...to.street, `${to.postcode} ${to.town}`.trim(), to.region] : [];
  return (
    <Facts
      items={[
        [t("parcels.field.name"), to?.name ?? t("parcels.order.erased")],
        [t("parcels.field.address"), [...address, f.country(sale.country)].filter(Boolean).join(", ")],
        [t("parcels.field.email"), to?.email],
        [t("parcels.field.phone"), to?.phone],
        [t("parcels.field.shipping_method"), to?.shipping_method],
        [t("parcels.field.note"), to?.note],
        [t("parcels.field.date"), f.date(sale.ordered_on)],
        [
          t("parcels.field.tracking"),
          joinParts(numbers.carrier, numbers.tracking, numbers.last_mile_carrier, numbers.last_mile_tracking),
        ],
      ]}
    />
  );
}

export function ParcelDetail({ detail: { row } }: DetailProps) {
  const { t, f } = useLocale();
  const sheet = useCall({ call: "parcel", order: row.subject });
  const [edited, setEdited] = useState<string>();
  if (!sheet.isSuccess) return <QueryStatus query={sheet} />;
  const { order, refund } = sheet.data;
  return (
    <DetailPage key={row.subject} subject={row.subject}>
      <HelpTopic page="reference/parcels" />
      <PageHead
        title={order.sale.number}
        subtitle={f.local(row.other)}
        status={
          <>
            <StateChip state={order.stage} />
            {order.shipment && !order.sale.is_paid && <StateChip state="unpaid" />}
          </>
        }
      />
      <ActionBar>
        <ParcelActions
          orders={[row.subject]}
          mayBe={(...stages) => stages.includes(order.stage)}
          onDone={() => sheet.refetch()}
          applies={marksOf(order)}
        />
        <WhenUnlocked>
          <Action onClick={() => setEdited(row.subject)} data-testid="parcel-edit">
            {t("parcels.order.edit")}
          </Action>
        </WhenUnlocked>
      </ActionBar>
      <ParcelFigures order={order} />
      <DetailTop>
        {order.shipment && (order.first_sale ?? order.sale).is_cancelled && (
          <Banner tone="late" title={t("home.entries.parcel-cancelled", { number: order.sale.number })} />
        )}
        <NewAddress order={row.subject} />
        <Concerns subject={row.subject} />
        <Conflicts order={order} />
        {refund && <Refund key={refund.version} question={refund} onDone={() => sheet.refetch()} />}
        <ParcelRoute order={order} />
        <OrderFacts order={order} />
        <OtherShipments sheet={sheet.data} number={row.number} />
      </DetailTop>
      <Section title={t("parcels.field.goods")}>
        <Amounts sheet={sheet.data} />
      </Section>
      {order.shipment && <PackedLots shipment={order.shipment} />}
      {EXTENSIONS.map(({ rank, OrderSection }) => OrderSection && <OrderSection key={rank} order={row.subject} />)}
      {order.shipment && <ShipmentRecords shipment={order.shipment} />}
      {edited === row.subject && <EditDialog sheet={sheet.data} onClose={() => setEdited(undefined)} />}
    </DetailPage>
  );
}

/** The same page beside a list. */
export function ParcelPanel({ order, onClose }: { order: string; onClose(): void }) {
  const { t } = useLocale();
  return (
    <aside className="sr-side-panel" aria-label={t("lists.beside")} data-testid="beside">
      <PanelControls subject={order} onClose={onClose} />
      <SubjectLoader subject={order}>{(detail) => <ParcelDetail detail={detail} full={false} />}</SubjectLoader>
    </aside>
  );
}
