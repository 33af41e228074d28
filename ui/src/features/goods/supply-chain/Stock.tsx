// What is on hand of a product or lot, and every movement with the balance after it.

import { Menu } from "@mantine/core";
import { useState } from "react";
import type { StockMovement, StockOnHandRow } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { SectionMenu } from "../../../components/ActionBar";
import { ButtonRow, Hint, Link, Paragraph, SecondaryButton, Section, Warning } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { ErrorBanner, QueryError } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { navigate, recordUrl, routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { UnknownLots } from "./UnknownLots";
import "./stock.css";

export const STOCK_PAGE_SIZE = 20;

export const stockName = ({ number, shipment, delivery }: StockOnHandRow) =>
  (delivery ?? shipment) ? `${number} (${delivery ?? shipment})` : number;

function MovementRow({ moved, withLot }: { moved: StockMovement; withLot: boolean }) {
  const { t, f } = useLocale();
  const { record, document, change } = moved;
  const kind = t(`stock.moves.${moved.kind}`);
  return (
    <tr>
      <td>{f.date(moved.day)}</td>
      <td>
        {record ? <Link href={recordUrl(record)}>{kind}</Link> : kind}{" "}
        {document && <Link href={subjectUrl(document[0])}>{document[1]}</Link>}
        {moved.place && ` (${t(`stock.places.${moved.place}`)})`}
      </td>
      {withLot && (
        <td>
          <Link href={subjectUrl(moved.lot)}>{moved.number}</Link>
        </td>
      )}
      <td className="sr-right">{`${change.value > 0 ? "+" : ""}${f.quantity(change)}`}</td>
      <td className="sr-right">{f.quantity(moved.balance)}</td>
      <td className="sr-right">{record && <CorrectButton record={record} />}</td>
    </tr>
  );
}

/** The sums that are shown beside what is on hand, by their labels. */
const OTHER_SUMS = {
  "stock.items": "items",
  "stock.list.shipped-by-events": "shipped_by_events",
  "stock.recalled": "recalled",
  "stock.moves.rejected": "blocked",
  "stock.places.awaiting-delivery": "awaiting_delivery",
  "stock.places.in-transit": "under_way",
} as const;

function StockItem({ stock }: { stock: StockOnHandRow }) {
  const { t, f } = useLocale();
  const { awaited_in, awaiting_delivery, blocked, received_in, rejected_in } = stock;
  return (
    <span>
      {" · "}
      <Link href={subjectUrl(stock.lot)}>{stockName(stock)}</Link> {f.quantity(awaiting_delivery ?? stock.quantity)}
      {awaited_in && <Link href={subjectUrl(awaited_in)}> ({t("states.under-way")})</Link>}
      {awaiting_delivery && received_in && (
        <Link href={subjectUrl(received_in)}> ({t("stock.places.awaiting-delivery")})</Link>
      )}
      {stock.recalled && <Link href={routeUrl(["goods", "recalls"])}> ({t("stock.places.blocked")})</Link>}
      {blocked && rejected_in && (
        <Link href={subjectUrl(rejected_in)}> (+ {t("send-back.rejected", { quantity: f.quantity(blocked) })})</Link>
      )}
    </span>
  );
}

function OnHand({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const [offset, setOffset] = useState(0);
  const asked = useCall({ call: "stock-on-hand", subject, offset }, { keepPrevious: true });
  if (!asked.data) return <QueryError query={asked} />;
  const { remaining, stocks, total, awaiting_delivery } = asked.data;
  const others = Object.entries(OTHER_SUMS).flatMap(([label, name]) => {
    const sums = asked.data[name];
    return sums ? [` · ${f.pair(t(label), f.list(sums.map(f.quantity)))}`] : [];
  });
  const isListed = total > 1 || stocks[0]?.lot !== subject || others.length > 0;
  const caveat = asked.data.is_incomplete && <Warning>{t("stock.list.incomplete")}</Warning>;
  // The key figures have the sum.
  if (!isListed) return caveat;
  return (
    <>
      {caveat}
      <Paragraph data-testid="on-hand">
        <strong>{t("stock.on-hand", { quantity: f.list(remaining.map(f.quantity)) })}</strong>
        {others.join("")}
        {stocks.map((stock) => (
          <StockItem key={stock.lot + stock.received_in} stock={stock} />
        ))}
      </Paragraph>
      {awaiting_delivery && <Hint>{t("stock.awaiting-why")}</Hint>}
      <Pager offset={offset} size={STOCK_PAGE_SIZE} total={total} onTurn={setOffset} />
    </>
  );
}

export function StockSection({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const { locked } = useSession();
  const [offset, setOffset] = useState(0);
  const asked = useCall({ call: "stock-movements", subject, offset }, { keepPrevious: true });
  const file = useCallMutation<"stock-export">(({ name, content }) => saveFile(name, content));
  const stock = useCall({ call: "stock-on-hand", subject, offset: 0 }).data;
  const isEmpty = !stock?.under_way && stock?.totals.every(({ value }) => value <= 0);
  if (!asked.data?.total) return <QueryError query={asked} />;
  const withLot = !subject.startsWith("lot:");
  const enter = (reason: string) =>
    navigate(["form", "supply-chain.adjusted"], { about: subject, said: JSON.stringify({ reason }) });
  const save = () => file.mutate({ call: "stock-export", subject, language: f.language });
  const actions = (
    <ButtonRow>
      {!locked && (
        <SecondaryButton onClick={() => enter("count")} data-testid="stock-count">
          {t("stock.count")}
        </SecondaryButton>
      )}
      <SectionMenu id="stock" loading={file.isPending}>
        {!locked && !isEmpty && (
          <Menu.Item onClick={() => enter("scrap")} data-testid="stock-scrap">
            {t("stock.scrap")}
          </Menu.Item>
        )}
        <Menu.Item onClick={save} disabled={file.isPending} data-testid="stock-export">
          {t("stock.export")}
        </Menu.Item>
      </SectionMenu>
    </ButtonRow>
  );
  return (
    <Section title={t("stock.title")} id="stock" actions={actions}>
      <OnHand subject={subject} />
      {withLot && stock?.gone && <UnknownLots product={subject} gone={stock.gone} />}
      <ErrorBanner error={file.error} />
      <div className="sr-stock">
        <table className="sr-num">
          <thead>
            <tr>
              <th>{t("stock.day")}</th>
              <th>{t("stock.movement")}</th>
              {withLot && <th>{t("fields.lot")}</th>}
              <th className="sr-right">{t("stock.change")}</th>
              <th className="sr-right">{t("stock.balance")}</th>
              <td />
            </tr>
          </thead>
          <tbody>
            {asked.data.rows.map((moved, n) => (
              <MovementRow key={n} moved={moved} withLot={withLot} />
            ))}
          </tbody>
        </table>
      </div>
      <Pager offset={offset} size={STOCK_PAGE_SIZE} total={asked.data.total} onTurn={setOffset} />
    </Section>
  );
}
