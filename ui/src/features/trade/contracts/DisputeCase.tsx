// The case of a dispute: the claim or credit entry, the trade behind it, and what the parties have stated.

import type { Detail, DisputeView, OrderView, TimelineEntry } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { Facts, Hint, Paragraph, PlainList, Section, Soft } from "../../../components/Blocks";
import { NoteFiles } from "../../../shared/files/Documents";
import { joinParts, useLocale } from "../../../shared/format/format";
import { PrivateFieldList } from "../../../shared/records/PrivateFields";
import { viewOf } from "../../../shared/records/payload";
import { RecordLink, SubjectLink, SubjectLinks } from "../../../shared/records/RecordBody";
import { ClaimPanel } from "./Claim";
import "../../../shared/subject/conversation.css";

/** Forwarded values and files arrive without a change to the dispute. */
const POLL_MS = 3_000;

export function EntryFacts({ fault, records }: { fault: string; records: string[] }) {
  const { t } = useLocale();
  const links = records.map((id) => (
    <div key={id}>
      <RecordLink id={id} />
    </div>
  ));
  return (
    <div className="sr-above">
      <Facts
        items={[
          [t("fields.fault"), t(`values.fault.${fault}`)],
          [t("fields.contracts.contested.records"), links],
        ]}
      />
    </div>
  );
}

export function ClaimSection({ view }: { view: DisputeView }) {
  const { t, f } = useLocale();
  const contract = useSubject(view.claim && view.contract).data;
  const clause = viewOf(contract, "contract")?.clauses[view.clause ?? -1];
  if (!contract || !clause?.claim) return null;
  return (
    <Section title={t("disputes.claim")} id="case-claim">
      <strong>{`${(view.clause ?? 0) + 1}. ${f.local(clause.title)}`}</strong>
      <p className="sr-clause-text">{f.local(clause.text)}</p>
      <div className="sr-above">
        <ClaimPanel clause={clause} claim={clause.claim} names={contract.names} value={view.value} />
      </div>
    </Section>
  );
}

function TradeFacts({ order, names }: { order: OrderView; names: Detail["names"] }) {
  const { t, f } = useLocale();
  const lines = order.lines.map(({ product, ordered, received }) => (
    <div key={product}>
      <SubjectLink id={product} names={names} />
      {" · "}
      {t("disputes.line", { ordered: f.quantity(ordered), received: f.quantity(received) })}
    </div>
  ));
  const shipments = order.shipments.map(({ subject, arrived }) => (
    <div key={subject}>
      <SubjectLink id={subject} names={names} />
      {" · "}
      {arrived ? t("disputes.arrived", { time: f.zoned(arrived) }) : t("disputes.not-arrived")}
    </div>
  ));
  const invoices = order.invoices.length > 0 && (
    <SubjectLinks ids={order.invoices.map((one) => one.subject)} names={names} />
  );
  return (
    <Facts
      items={[
        [t("disputes.goods"), lines],
        [t("contracts.delivery"), joinParts(order.delivery && f.place(order.delivery.place), f.zoned(order.by))],
        [t("tables.shipments"), shipments.length ? shipments : t("disputes.no-shipment")],
        [t("tables.invoices"), invoices || null],
      ]}
    />
  );
}

/** The private values that came with the dispute, each under the record that commits to it. */
function ForwardedValues({ opened, order }: { opened: TimelineEntry; order: Detail }) {
  const { t, f } = useLocale();
  const enclosed = (opened.private?.enclosed ?? {}) as Record<string, Record<string, unknown>>;
  const entries = order.timeline.filter((entry) => entry.id in enclosed);
  if (!entries.length) return null;
  return (
    <details className="sr-above" data-testid="forwarded">
      <summary>{t("disputes.forwarded", { name: f.local(opened.party_name) })}</summary>
      {entries.map(({ id, payload }) => (
        <div key={id} className="sr-above">
          <RecordLink id={id} />
          <PrivateFieldList payload={payload} fields={enclosed[id] ?? {}} names={order.names} />
        </div>
      ))}
    </details>
  );
}

export function TradeSection({ view, opened }: { view: DisputeView; opened?: TimelineEntry }) {
  const { t } = useLocale();
  const detail = useSubject(view.order).data;
  const order = viewOf(detail, "order");
  return (
    <Section title={t("disputes.trade")} id="case-trade">
      {detail && order ? <TradeFacts order={order} names={detail.names} /> : <Hint>{t("disputes.not-here")}</Hint>}
      {detail && opened && <ForwardedValues opened={opened} order={detail} />}
    </Section>
  );
}

const hasFiles = (entry: TimelineEntry) =>
  Object.keys(entry.committed ?? {}).some((name) => name.startsWith("document."));

function Statement({ entry }: { entry: TimelineEntry }) {
  const { t, f } = useLocale();
  const pollUntil = ({ documents }: { documents: Array<{ standing: string }> }) =>
    documents.length > 0 && documents.every((one) => one.standing === "here");
  const record = useCall({ call: "record", id: entry.id }, { enabled: hasFiles(entry), pollMs: POLL_MS, pollUntil });
  const text = entry.private?.statement;
  return (
    <li className="sr-message" data-testid="statement">
      <Soft>{joinParts(f.local(entry.party_name), f.stamp(entry.claimed))}</Soft>
      {typeof text === "string" && <Paragraph>{text}</Paragraph>}
      {entry.private_closed?.includes("statement") && <Hint>{t("notes.not-here")}</Hint>}
      <NoteFiles documents={record.data?.documents ?? []} />
    </li>
  );
}

export function Statements({ timeline }: { timeline: TimelineEntry[] }) {
  const { t } = useLocale();
  const stated = timeline.filter((entry) => entry.committed?.statement || hasFiles(entry));
  if (!stated.length) return null;
  return (
    <Section title={t("disputes.statements")} id="statements">
      <PlainList>
        {stated.map((entry) => (
          <Statement key={entry.id} entry={entry} />
        ))}
      </PlainList>
    </Section>
  );
}
