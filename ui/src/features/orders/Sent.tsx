// What came of an order: its shipments, its contract, its invoices, and what goes back.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import type { Detail, InvoiceView, Money, OrderShipmentView, OrderView, ReturnView } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Section } from "../../components/Blocks";
import { openPrepared } from "../../shared/form/open";
import { useFormats } from "../../shared/format";
import { partOf } from "../../shared/money";
import { SubjectLink } from "../../shared/Said";
import { lateness, RowStates, StateChip } from "../../shared/State";
import { ToSign } from "../../shared/Unlock";
import { valueIn } from "../../shared/value";
import { confided } from "./start";

const COUNT = "marketplace.received";

function Shipment(props: { detail: Detail; of: OrderShipmentView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { detail, of } = props;
  const row = detail.names[of.subject];
  const coming = row?.expected ?? row?.due;
  // To whom the count is refused it is not offered beside each shipment either.
  const mayCount = detail.actions.some((action) => action.kind === COUNT && action.refused === null);
  const count = () => openPrepared(COUNT, { shipment: of.subject }, { about: detail.row.subject });
  return (
    <li data-testid={`sent-${row?.number ?? of.subject}`}>
      <SubjectLink id={of.subject} names={detail.names} />
      {row && <RowStates row={row} />}
      {of.late && !(row && lateness(row) === "late") && <StateChip state="late" id="shipment-late" />}
      <span className="sr-soft">
        {of.arrived
          ? t("orders.there-since", { time: f.zoned(of.arrived) })
          : coming && t("orders.expected", { time: f.zoned(coming) })}
      </span>
      {mayCount && (
        <ToSign>
          <Button size="compact-sm" variant={of.counted ? "subtle" : "default"} onClick={count} data-testid="count">
            {t(of.counted ? "orders.count-anew" : `actions.${COUNT}`)}
          </Button>
        </ToSign>
      )}
    </li>
  );
}

export function Shipments(props: { detail: Detail; view: OrderView }) {
  const { t } = useTranslation();
  const { detail, view } = props;
  if (!view.shipments.length) return null;
  return (
    <Section title={t("shipments.title")} id="order-shipments">
      <ul className="sr-plain sr-trade-list">
        {view.shipments.map((one) => (
          <Shipment key={one.subject} detail={detail} of={one} />
        ))}
      </ul>
    </Section>
  );
}

/** The contract, with what its clauses are running up to by now. */
export function OrderContract(props: { detail: Detail; view: OrderView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { detail, view } = props;
  const contract = useCall({ call: "open", subject: view.contract ?? "" }, { enabled: view.contract !== null });
  if (!view.contract) return null;
  const opened = contract.data?.view;
  const clauses = opened?.type === "contract" ? opened.clauses : [];
  const running = clauses.filter((clause) => clause.met > 0 || clause.now.outcome.share > 0);
  const value = valueIn(detail);
  return (
    <Section title={t("types.contract")} id="order-contract">
      <ul className="sr-plain sr-trade-list">
        <li>
          <SubjectLink id={view.contract} names={detail.names} />
          {contract.data && <RowStates row={contract.data.row} />}
        </li>
        {running.map((clause, n) => {
          const share = clause.now.outcome.share || clause.met;
          return (
            <li key={n}>
              <span>{f.local(clause.title)}</span>
              <span className="sr-num">
                {[f.share(share), value && f.money(partOf(value, share))].filter(Boolean).join(" · ")}
              </span>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}

function Invoice(props: { detail: Detail; of: InvoiceView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { detail, of } = props;
  const amount = confided<Money>(detail, of.record, "amount");
  return (
    <li>
      <SubjectLink id={of.subject} names={detail.names} />
      <StateChip state={of.standing} />
      {of.overdue && <StateChip state="late" of="invoice" />}
      {of.standing !== "settled" && <span className="sr-soft">{t("orders.due", { time: f.zoned(of.due) })}</span>}
      {amount && <span className="sr-num">{f.money(amount)}</span>}
    </li>
  );
}

export function Invoices(props: { detail: Detail; view: OrderView }) {
  const { t } = useTranslation();
  if (!props.view.invoices.length) return null;
  return (
    <Section title={t("tables.invoices")} id="order-invoices">
      <ul className="sr-plain sr-trade-list">
        {props.view.invoices.map((one) => (
          <Invoice key={one.subject} detail={props.detail} of={one} />
        ))}
      </ul>
    </Section>
  );
}

function Return(props: { detail: Detail; of: ReturnView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { detail, of } = props;
  return (
    <li>
      <span>
        {of.lines.map((line, n) => (
          <span key={line.product}>
            {n > 0 && ", "}
            {f.quantity(line.quantity)} <SubjectLink id={line.product} names={detail.names} />
          </span>
        ))}
      </span>
      <StateChip state={`return-${of.standing}`} />
      <span className="sr-soft">
        {[t(`values.reason.${of.reason}`), f.zoned(of.asked)].join(" · ")}
        {of.refund !== null && ` · ${t("orders.refunded", { share: f.share(of.refund) })}`}
      </span>
      {of.shipment && <SubjectLink id={of.shipment} names={detail.names} />}
    </li>
  );
}

export function Returns(props: { detail: Detail; view: OrderView }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { detail, view } = props;
  if (!view.returns.length && !view.withdrawal_until) return null;
  return (
    <Section title={t("orders.returns")} id="order-returns">
      {view.withdrawal_until && (
        <p className="sr-soft sr-tight">{t("orders.withdrawal-until", { time: f.zoned(view.withdrawal_until) })}</p>
      )}
      <ul className="sr-plain sr-trade-list">
        {view.returns.map((one) => (
          <Return key={one.record} detail={detail} of={one} />
        ))}
      </ul>
    </Section>
  );
}
