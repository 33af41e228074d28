// Shows who has how much of the goods of a recall, and the affected lots.

import { IconCircleCheck, IconClock } from "@tabler/icons-react";
import type { ReactNode } from "react";
import type {
  Quantity,
  RecallAmount,
  RecallBalance,
  RecallHolding,
  RecallHoldings,
  RecallTotals,
} from "../../api/generated";
import { Hint, Link, Section, Subline, Warning } from "../../components/Blocks";
import { Chip } from "../../components/Chip";
import { joinParts, useLocale } from "../../shared/format/format";
import { subjectUrl } from "../../shared/navigation/route";
import { addressees, PossibleHolders } from "./PossibleHolders";
import { isUncertainLot, UncertainLots, type UncertainLotsProps } from "./UncertainLots";
import "./recall.css";

/** Rows of a list on the screen; the spreadsheet has all. */
const MAX_ROWS = 200;

function MoreRows({ count }: { count: number }) {
  const { t } = useLocale();
  return count > MAX_ROWS && <Hint>{t("recall.more-rows", { count: count - MAX_ROWS })}</Hint>;
}

/** A header row; the labels in `figures` are those of numbers. */
function Head({ labels, figures }: { labels: string[]; figures: string[] }) {
  const { t } = useLocale();
  return (
    <thead>
      <tr>
        {labels.map((key) => (
          <th key={key} scope="col" className={figures.includes(key) ? "sr-recall-figure" : undefined}>
            {t(key)}
          </th>
        ))}
      </tr>
    </thead>
  );
}

function Reported({ totals }: { totals: RecallTotals }) {
  const { t, f } = useLocale();
  const [stock, sent, recovered] = [totals.in_stock, totals.sent_on, totals.recovered].map(
    (quantities) => quantities.map(f.quantity).join(" + ") || "0",
  );
  return <Subline data-testid="recall-reported">{t("recall.reported", { ...totals, stock, sent, recovered })}</Subline>;
}

function Lines({ holder }: { holder: RecallHolding }) {
  const { t, f } = useLocale();
  const held = holder.lines.filter(({ quantity }) => quantity.value > 0);
  const parcels = holder.is_shop ? new Set(held.flatMap((line) => line.shipment?.subject ?? [])).size : 0;
  return (
    <details>
      <summary className="sr-soft">
        {parcels > 0 ? t("recall.parcels", { count: parcels }) : t("recall.lines", { count: holder.lines.length })}
      </summary>
      {holder.lines.slice(0, MAX_ROWS).map(({ goods, shipment, stage, quantity }) => (
        <Subline key={`${goods.lot} ${shipment?.subject}`}>
          {joinParts(goods.number, f.quantity(quantity), t(`impact.stage.${stage}`), f.date(shipment?.day))}{" "}
          {shipment && <Link href={subjectUrl(shipment.subject)}>{shipment.number}</Link>}
        </Subline>
      ))}
      <MoreRows count={holder.lines.length} />
    </details>
  );
}

/** Packed goods count with their customer, but may still be in our warehouse. */
function Packed({ holder }: { holder: RecallHolding }) {
  const { t, f } = useLocale();
  const lines = holder.lines.filter(({ stage, quantity }) => stage === "packed" && quantity.value > 0);
  const numbers = [...new Set(lines.flatMap(({ shipment }) => shipment?.number ?? []))];
  if (holder.is_shop || numbers.length === 0) return null;
  return <Subline>{t("recall.only-packed", { numbers: f.list(numbers.slice(0, MAX_ROWS)) })}</Subline>;
}

function plus(one: Quantity, other: Quantity): Quantity {
  const scale = Math.max(one.scale, other.scale);
  const scaled = (part: Quantity) => part.value * 10 ** (scale - part.scale);
  return { ...one, scale, value: scaled(one) + scaled(other) };
}

/** With what customers have returned, and without what has gone back to its sender. */
const heldNow = ({ affected, taken_back, recovered }: RecallAmount): Quantity =>
  plus(taken_back ? plus(affected, taken_back) : affected, { ...recovered, value: -recovered.value });

/** The goods that count as affected with our stock, although they have left it. */
function SentBack({ own, amount }: { own: RecallHolding; amount: RecallAmount }) {
  const { t, f } = useLocale();
  const parts = own.lines
    .filter(({ goods, stage }) => (goods.product || goods.lot) === amount.product && stage !== "returned")
    .map((line) => line.returned)
    .filter(({ value, unit }) => value > 0 && unit === amount.affected.unit);
  if (parts.length === 0) return null;
  return <Subline>{t("recall.includes-sent-back", { quantity: f.quantity(parts.reduce(plus)) })}</Subline>;
}

interface HolderProps {
  holder: RecallHolding;
  isOwn: boolean;
  /** The buttons of a holder in a recall that has started. */
  actions?(holder: RecallHolding): ReactNode;
}

function HolderRows({ holder, isOwn, actions }: HolderProps) {
  const { t, f } = useLocale();
  const amounts = holder.amounts.length ? holder.amounts : [null];
  const awaited = holder.answer === "awaited";
  const way = t(holder.has_app ? "recall.by-app" : "recall.by-letter", { language: t(`languages.${holder.language}`) });
  return (
    <tbody data-testid="recall-holder">
      {amounts.map((amount, n) => (
        <tr key={n} className={n < amounts.length - 1 ? "sr-recall-continued" : undefined}>
          {n === 0 && (
            <th scope="rowgroup" rowSpan={amounts.length} className="sr-recall-holder">
              <strong>{isOwn ? t("recall.our-stock") : f.local(holder.name)}</strong>
              {!isOwn && (
                <Subline>
                  {holder.is_shop
                    ? t("after-sale.consumers")
                    : joinParts(holder.country && f.country(holder.country), way)}
                </Subline>
              )}
              {holder.lines.length > 0 && <Lines holder={holder} />}
              {!isOwn && <Packed holder={holder} />}
              {holder.reported && <Reported totals={holder.reported} />}
              {holder.note && <Subline>{holder.note}</Subline>}
            </th>
          )}
          <td>
            {amount && joinParts(amount.article, f.local(amount.name))}
            {amount?.possible && <Subline>{t("recall.possible", { quantity: f.quantity(amount.possible) })}</Subline>}
            {amount && isOwn && actions && <SentBack own={holder} amount={amount} />}
            {amount?.taken_back && (
              <Subline>
                {t(actions ? "recall.taken-back" : "recall.includes-returns", {
                  quantity: f.quantity(amount.taken_back),
                })}
              </Subline>
            )}
          </td>
          <td className="sr-recall-figure">
            <strong>
              {amount &&
                (amount.possible && !amount.affected.value
                  ? "?"
                  : f.quantity(actions ? amount.affected : heldNow(amount)))}
            </strong>
          </td>
          {actions && <td className="sr-recall-figure">{f.quantity(amount?.recovered)}</td>}
          {actions && n === 0 && (
            <td rowSpan={amounts.length} className="sr-recall-holder">
              <div className="sr-actions">
                {!isOwn && (
                  <Chip tone={awaited ? "late" : "confirmed"} icon={awaited ? IconClock : IconCircleCheck}>
                    {t(`recall.answer.${holder.answer}`)}
                  </Chip>
                )}
                {actions(holder)}
              </div>
            </td>
          )}
        </tr>
      ))}
    </tbody>
  );
}

export function Holders({ holdings, actions, onInclude, recall }: UncertainLotsProps & Pick<HolderProps, "actions">) {
  const { t } = useLocale();
  const { own, customers, gaps, lots } = holdings;
  const uncertain = <UncertainLots holdings={holdings} recall={recall} onInclude={onInclude} />;
  if (lots.length === 0 && (gaps.some(isUncertainLot) || holdings.excluded)) return uncertain;
  if (lots.length === 0 && !holdings.possible_holders)
    return <Hint data-testid="recall-nothing">{t("impact.nothing")}</Hint>;
  const figures = ["recall.held-now", "recall.affected", "recall.recovered"];
  const labels = [
    "recall.held-by",
    "fields.product",
    ...(actions ? ["recall.affected", "recall.recovered", "recall.answer"] : ["recall.held-now"]),
  ];
  const holders = [...(actions ? addressees(holdings) : customers), ...(own.lines.length ? [own] : [])];
  return (
    <>
      {uncertain}
      {gaps
        .filter((gap) => !isUncertainLot(gap))
        .map(({ code, subject, number }) => (
          <Warning key={code + subject}>{t(`impact.gap.${code}`, { number })}</Warning>
        ))}
      <PossibleHolders holders={holdings.possible_holders} />
      {customers.length === 0 && !holdings.possible_holders && <Hint>{t("recall.no-customer")}</Hint>}
      {holders.length > 0 && (
        <table className="sr-recall-table" data-testid="recall-holders">
          <Head labels={labels} figures={figures} />
          {holders.map((holder) => (
            <HolderRows key={holder.id} holder={holder} isOwn={holder === own} actions={actions} />
          ))}
        </table>
      )}
      {customers.length > 0 && <Hint>{t("recall.returns-unshipped")}</Hint>}
    </>
  );
}

/** The parts of a lot's total, by their labels. */
const PARTS = {
  "recall.balance.on-hand": "on_hand",
  "recall.balance.blocked": "blocked",
  "recall.balance.awaiting-delivery": "awaiting_delivery",
  "recall.balance.in-transit": "in_transit",
  "recall.balance.with-customers": "with_customers",
  "recall.balance.processed": "processed",
  "recall.balance.sent-back": "sent_back",
  "recall.balance.written-off": "written_off",
} as const;

function LotName({ balance: { goods, lots, not_received } }: { balance: RecallBalance }) {
  const { t, f } = useLocale();
  return (
    <th scope="row">
      <Link href={subjectUrl(goods.lot)}>{goods.number}</Link> {f.local(goods.name)}
      {lots.length > 1 && (
        <Subline>
          {lots.map((lot, n) => (
            <span key={lot}>
              {n > 0 && " · "}
              <Link href={subjectUrl(lot)}>{t("recall.nth-delivery", { number: n + 1 })}</Link>
            </span>
          ))}
        </Subline>
      )}
      {not_received.value > 0 && (
        <Subline>{f.pair(t("recall.balance.not-received"), f.quantity(not_received))}</Subline>
      )}
    </th>
  );
}

export function AffectedLots({ holdings: { balances = [] } }: { holdings: RecallHoldings }) {
  const { t, f } = useLocale();
  if (balances.length === 0) return null;
  const parts = Object.entries(PARTS).filter(([, name]) => balances.some((row) => row[name].value !== 0));
  const labels = ["recall.balance.total", ...parts.map(([label]) => label)];
  return (
    <Section title={t("recall.lots", { count: balances.length })} id="recall-lots">
      <table className="sr-recall-table" data-testid="recall-balance">
        <Head labels={["fields.lot", ...labels]} figures={labels} />
        <tbody>
          {balances.slice(0, MAX_ROWS).map((balance) => (
            <tr key={balance.goods.lot}>
              <LotName balance={balance} />
              <td className="sr-recall-figure">
                <strong>{f.quantity(balance.total)}</strong>
              </td>
              {parts.map(([label, name], n) => (
                <td key={label} className="sr-recall-figure">
                  {` ${n === 0 ? "=" : "+"} ${f.quantity(balance[name])}`}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <MoreRows count={balances.length} />
    </Section>
  );
}
