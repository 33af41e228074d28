// The detail view of an EPCIS event captured by another system: what, when, where, why and how, then the stored JSON.

import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { EventGoodsView, EventNamedView, EventView } from "../../../api/generated";
import {
  Banner,
  DetailPage,
  DetailTop,
  Facts,
  Hint,
  Mono,
  PageHead,
  Section,
  Soft,
  SoftParagraph,
  UnfoldButton,
} from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { formatDecimal, useLocale } from "../../../shared/format/format";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { Timeline } from "../../../shared/subject/Timeline";
import { EpcisIdentifier, useVocabularyTerm } from "./Epcis";

/** Formats a decimal amount exactly in the user's locale. */
function useFormatAmount() {
  const { t, i18n } = useTranslation();
  return (one: EventGoodsView) => {
    if (one.amount === null) return "";
    const [whole = "", fraction = ""] = one.amount.split(".");
    const value = Number(whole + fraction);
    const shown = Number.isSafeInteger(value)
      ? formatDecimal({ value, scale: fraction.length }, i18n.language)
      : one.amount;
    return `${shown} ${t(`units.${one.unit ?? "H87"}`, one.unit ?? "")}`;
  };
}

function EventGoods({ goods, names }: { goods: EventGoodsView[]; names: SubjectNames }) {
  const { t } = useLocale();
  const term = useVocabularyTerm();
  const amount = useFormatAmount();
  if (!goods.length) return <SoftParagraph>{t("epcis.no-goods")}</SoftParagraph>;
  return (
    <ul className="sr-plain sr-event-goods" data-testid="event-goods">
      {goods.map((one, n) => (
        <li key={`${one.role} ${one.id} ${n}`}>
          <Soft>{term("roles", one.role)}</Soft>
          <span>
            <EpcisIdentifier id={one.id} keys={one.key} row={names[one.id]} linked />
          </span>
          <span className="sr-num sr-right">{amount(one)}</span>
        </li>
      ))}
    </ul>
  );
}

function IdentifierList({
  items,
  title,
  vocabulary,
  names,
}: {
  title: string;
  vocabulary: string;
  items: EventNamedView[];
  names: SubjectNames;
}) {
  const term = useVocabularyTerm();
  if (!items.length) return null;
  return (
    <Section title={title}>
      <ul className="sr-plain sr-event-goods">
        {items.map((one) => (
          <li key={one.kind + one.id}>
            <Soft title={one.kind}>{term(vocabulary, one.kind || "document")}</Soft>
            <span>
              <EpcisIdentifier id={one.id} row={names[one.id]} />
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** Pretty-prints JSON. Invalid JSON is returned unchanged. */
function prettyJson(text: string): string {
  try {
    return JSON.stringify(JSON.parse(text), null, 2);
  } catch {
    return text;
  }
}

function EventFacts({ view, names }: { view: EventView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const term = useVocabularyTerm();
  const locationLink = (id: string | null) => id && <EpcisIdentifier id={id} row={names[id]} />;
  return (
    <Facts
      items={[
        [
          t("epcis.when"),
          <time key="w" title={f.stamp(view.at.time)}>
            {f.when(view.at)}
          </time>,
        ],
        [t("epcis.step"), view.biz_step && term("steps", view.biz_step)],
        [t("epcis.disposition"), view.disposition && term("dispositions", view.disposition)],
        [t("epcis.action"), view.action && term("actions", view.action)],
        [t("epcis.read-point"), locationLink(view.read_point)],
        [t("epcis.location"), locationLink(view.biz_location)],
        [t("epcis.captured-by"), <SubjectLink key="o" id={view.owner} names={names} />],
        [t("epcis.id"), view.event_id && <Mono>{view.event_id}</Mono>],
        [
          t("epcis.hash"),
          <span key="h" className="sr-mono">
            {view.event_hash}
          </span>,
        ],
      ]}
    />
  );
}

function RawEvent(props: { event: string }) {
  const { t } = useLocale();
  const [open, setOpen] = useState(false);
  return (
    <>
      <UnfoldButton aria-expanded={open} onClick={() => setOpen(!open)} data-testid="event-exact">
        {t("epcis.exact")}
      </UnfoldButton>
      {open && <pre className="sr-raw">{prettyJson(props.event)}</pre>}
    </>
  );
}

export function EventDetail({ detail }: DetailProps) {
  const { t, f } = useLocale();
  const term = useVocabularyTerm();
  const { view, names, row, source, timeline } = detail;
  if (view.type !== "event") return null;
  const title = view.biz_step ? term("steps", view.biz_step) : term("types", view.event_type);
  return (
    <DetailPage subject={row.subject}>
      <PageHead title={title} subtitle={`${t("types.event")} · ${term("types", view.event_type)}`} />
      <Actions detail={detail} />
      <DetailTop>
        {view.declares_error && <Banner tone="late" title={t("epcis.error")} id="event-error" />}
        <EventFacts view={view} names={names} />
      </DetailTop>
      <Section title={t("epcis.goods")}>
        {view.extensions.includes("urn:sealroad:excerptOf") && <Hint>{t("epcis.excerpt")}</Hint>}
        <EventGoods goods={view.goods} names={names} />
      </Section>
      <IdentifierList title={t("epcis.documents")} vocabulary="documents-of" items={view.documents} names={names} />
      <IdentifierList title={t("epcis.from")} vocabulary="parties" items={view.sources} names={names} />
      <IdentifierList title={t("epcis.to")} vocabulary="parties" items={view.destinations} names={names} />
      {view.extensions && (
        <Section title={t("epcis.also")}>
          <pre className="sr-raw">{prettyJson(view.extensions)}</pre>
        </Section>
      )}
      <Section title={t("records.timeline")}>
        <Hint>{t("epcis.why")}</Hint>
        {source && (
          <Hint title={`${t("epcis.file-hash")}: ${source.hash}`} data-testid="event-source">
            {t("epcis.source", { name: source.name, time: f.stamp(source.when) })}
          </Hint>
        )}
        <Timeline entries={timeline} names={names} />
        <RawEvent event={view.event} />
      </Section>
    </DetailPage>
  );
}
