// The detail view of a request for quotation or a group order, with the quotations or pledges that we may see.

import type { Delivery, TenderOrder, TenderView } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import {
  DetailPage,
  DetailTop,
  Facts,
  Hint,
  PageHead,
  PlainList,
  SecondaryButton,
  Section,
} from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { ErrorBanner, QueryError } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { openForm } from "../../../shared/form/open";
import { type Formats, joinParts, useLocale } from "../../../shared/format/format";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { RowStates } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { PLEDGE_KIND, PRICE_KIND } from "./buyerForms";
import { Comparison, PledgeTable } from "./TenderOrders";

/** Others' pledges change nothing that this desktop follows, so the totals are asked for again, in milliseconds. */
const TOTALS_POLL_MS = 20_000;

const deliveryText = ({ incoterm, place, by }: Delivery, f: Formats) =>
  joinParts(`${incoterm} ${f.town(place)}`, f.day(by));

function TenderFacts({ view, names }: { view: TenderView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const { lines, listing, target, delivery, until } = view.terms;
  const link = (id: string | null | undefined) => id && <SubjectLink id={id} names={names} />;
  const goods = lines && (
    <PlainList>
      {lines.map((line, n) => (
        <li key={n}>{joinParts(f.local(line.name), f.quantity(line.quantity))}</li>
      ))}
    </PlainList>
  );
  return (
    <Facts
      items={[
        [t("columns.tenders.owner"), link(view.buyer)],
        [t("fields.seller"), link(view.seller)],
        [t("fields.lines"), goods ?? link(listing)],
        [t("fields.target"), f.quantity(target)],
        [t("fields.delivery"), deliveryText(delivery, f)],
        [t("fields.marketplace.tender-opened.until"), f.time(until)],
      ]}
    />
  );
}

function Totals({ view }: { view: TenderView }) {
  const { t, f } = useLocale();
  const totals = useCall({ call: "pledge-totals", subject: view.subject }, view.open ? { pollMs: TOTALS_POLL_MS } : {});
  const { target } = view.terms;
  if (!target || totals.isPending) return null;
  if (!totals.data) return <Hint>{t("buyers.no-totals")}</Hint>;
  const { quantity, buyers, reached } = totals.data;
  const text = t("buyers.pledged", { count: buyers, quantity: f.quantity(quantity), target: f.quantity(target) });
  const millionths = ({ value, scale }: typeof quantity) => value * 10 ** (6 - scale);
  return (
    <div data-testid="pledge-totals">
      <strong className="sr-block">{f.text([text, reached && t("buyers.reached")])}</strong>
      <progress className="sr-pledged" aria-label={text} value={millionths(quantity)} max={millionths(target)} />
    </div>
  );
}

function Answers({ view, orders }: { view: TenderView; orders: TenderOrder[] }) {
  const { t, f } = useLocale();
  const { party } = useSession();
  const save = useCallMutation<"tender-export">((file) => saveFile(file.name, file.content));
  const seesAll = party === (view.seller ?? view.buyer);
  if (!orders.length && !seesAll) return null;
  const name = view.seller ? "pledges" : "quotations";
  const Table = view.seller ? PledgeTable : Comparison;
  const exporter = orders.length > 0 && (
    <SecondaryButton
      loading={save.isPending}
      onClick={() => save.mutate({ call: "tender-export", subject: view.subject, language: f.language })}
      data-testid="export-answers"
    >
      {t("lists.export.xlsx")}
    </SecondaryButton>
  );
  return (
    <Section title={t(seesAll ? `buyers.${name}` : `buyers.our-${name}`)} actions={exporter} id="answers">
      <ErrorBanner error={save.error} />
      {!orders.length && <Hint>{t(`buyers.no-${name}`)}</Hint>}
      {orders.length > 0 && <Table orders={orders} seesAll={seesAll} />}
    </Section>
  );
}

export function TenderDetail({ detail, view }: DetailProps & { view: TenderView }) {
  const { t, f } = useLocale();
  const { party, locked } = useSession();
  const orders = useCall({ call: "tender-orders", subject: view.subject });
  const isSeller = view.seller === party;
  const mayPrice = isSeller && orders.data?.some((one) => one.stage === "enquired");
  const step = !locked && (mayPrice ? PRICE_KIND : view.seller && view.open && !isSeller && PLEDGE_KIND);
  const main = step && (
    <Action isMain onClick={() => openForm(step, view.subject)} data-testid={`action-${step}`}>
      {t(`actions.${step}`)}
    </Action>
  );
  return (
    <DetailPage subject={view.subject}>
      <PageHead
        title={f.local(detail.row.name) || view.terms.number}
        subtitle={`${t(view.seller ? "buyers.group" : "buyers.request")} ${view.terms.number}`}
        status={<RowStates row={detail.row} />}
      />
      <Actions detail={detail} before={main} hasMain={!!main} next="marketplace.quotation-issued" />
      <DetailTop>
        {view.seller && <Totals view={view} />}
        <TenderFacts view={view} names={detail.names} />
        {view.terms.text && <p className="sr-market-text">{f.local(view.terms.text)}</p>}
      </DetailTop>
      <QueryError query={orders} />
      {orders.data && <Answers view={view} orders={orders.data} />}
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}
