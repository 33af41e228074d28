// What is on hand of a product or lot, and every movement with the balance after it.

import { useState } from "react";
import type { StockMovement, StockOnHandRow } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { ButtonRow, Link, Paragraph, SecondaryButton, Section } from "../../../components/Blocks";
import { ErrorBanner, QueryError } from "../../../shared/CallStatus";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { useLocale } from "../../../shared/format";
import { Pager } from "../../../shared/Pager";
import { navigate, recordUrl, subjectUrl } from "../../../shared/route";
import { saveFile } from "../../../shared/saving";
import { useSession } from "../../../shared/session";
import "./stock.css";

export const STOCK_PAGE_SIZE = 20;

export const stockName = ({ number, shipment }: StockOnHandRow) => (shipment ? `${number} (${shipment})` : number);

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

function OnHand({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const [offset, setOffset] = useState(0);
  const asked = useCall({ call: "stock-on-hand", subject, offset }, { keepPrevious: true });
  if (!asked.data) return <QueryError query={asked} />;
  const { totals, stocks, total, under_way } = asked.data;
  const isListed = total > 1 || stocks[0]?.lot !== subject || under_way;
  return (
    <>
      <Paragraph data-testid="on-hand">
        <strong>{t("stock.on-hand", { quantity: f.list(totals.map(f.quantity)) })}</strong>
        {under_way && ` · ${t("stock.under-way", { quantity: f.list(under_way.map(f.quantity)) })}`}
        {(isListed ? stocks : []).map((stock) => (
          <span key={stock.lot + stock.received_in}>
            {" · "}
            <Link href={subjectUrl(stock.lot)}>{stockName(stock)}</Link> {f.quantity(stock.quantity)}
            {stock.awaited_in && <Link href={subjectUrl(stock.awaited_in)}> ({t("states.under-way")})</Link>}
          </span>
        ))}
      </Paragraph>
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
  return (
    <Section title={t("stock.title")} id="stock">
      <OnHand subject={subject} />
      <ButtonRow>
        {(locked ? [] : isEmpty ? ["count"] : ["count", "scrap"]).map((reason) => (
          <SecondaryButton key={reason} onClick={() => enter(reason)} data-testid={`stock-${reason}`}>
            {t(`stock.${reason}`)}
          </SecondaryButton>
        ))}
        <SecondaryButton onClick={save} loading={file.isPending} data-testid="stock-export">
          {t("stock.export")}
        </SecondaryButton>
      </ButtonRow>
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
