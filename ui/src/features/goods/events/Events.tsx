// The EPCIS events of a lot or item, and the page of a container or of goods that only events name.

import { Fragment, useState } from "react";
import type { EpcEvent, EpcPage as EpcReply } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import {
  EmptyState,
  Facts,
  Link,
  PageFrame,
  PageHead,
  Section,
  Soft,
  Subline,
  UnfoldButton,
} from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { subjectUrl } from "../../../shared/navigation/route";
import { EpcContents, EpcisIdentifier, useIdentifierText, useVocabularyTerm } from "./Epcis";

const FIRST_EVENTS = 5;
const PAGE_EVENTS = 200;

function EventLine({ event, page }: { event: EpcEvent; page: EpcReply }) {
  const { t, f } = useLocale();
  const term = useVocabularyTerm();
  const text = useIdentifierText();
  const name = (id: string | null) => id && (f.local(page.names[id]?.name ?? {}) || text(id));
  const title = event.step ? term("steps", event.step) : term("types", event.event_type);
  const route = [name(event.place), event.destination && `→ ${name(event.destination)}`].filter(Boolean).join(" ");
  return (
    <li>
      <span>
        <Link href={subjectUrl(event.subject)}>{event.retracted ? <s>{title}</s> : title}</Link>{" "}
        {event.retracted && <Soft>{t("mapping.retracted-event")} </Soft>}
        {event.container && event.container !== page.id && (
          <>
            · <EpcisIdentifier id={event.container} linked />
          </>
        )}
        <Subline>{[f.when(event.at), route].filter(Boolean).join(" · ")}</Subline>
      </span>
      <span className="sr-num">{event.quantity && f.quantity(event.quantity)}</span>
    </li>
  );
}

function EventList({ newest, first }: { newest: EpcReply; first: number }) {
  const { t } = useLocale();
  const [offset, setOffset] = useState(0);
  const older = useCall({ call: "epc", id: newest.id, offset }, { enabled: offset > 0, keepPrevious: true });
  const page = (offset > 0 && older.data) || newest;
  const [isOpen, setOpen] = useState(false);
  const shown = isOpen ? page.events : page.events.slice(0, first);
  const more = page.events.length - shown.length;
  return (
    <Section title={t("mapping.events")} id="epc-events">
      <ul className="sr-plain sr-epc-lines">
        {shown.map((event) => (
          <EventLine key={event.subject} event={event} page={page} />
        ))}
      </ul>
      {more > 0 && (
        <UnfoldButton onClick={() => setOpen(true)}>{t("mapping.all-events", { count: more })}</UnfoldButton>
      )}
      <ErrorBanner error={older.error} />
      {more === 0 && <Pager offset={offset} size={PAGE_EVENTS} total={page.total} onTurn={setOffset} />}
    </Section>
  );
}

/** Shows nothing for goods that no event names. */
export function GoodsEvents({ subject }: { subject: string }) {
  const { data } = useCall({ call: "epc", id: subject });
  return data?.total ? <EventList key={data.id} newest={data} first={FIRST_EVENTS} /> : null;
}

export function EpcPage({ id }: { id: string }) {
  const { t } = useLocale();
  const text = useIdentifierText();
  const { data, error, isPending } = useCall({ call: "epc", id });
  const isContainer = data && (data.contents.length > 0 || data.events.some((event) => event.container === data.id));
  const around = data?.inside.map((outer, n) => (
    <Fragment key={outer}>
      {n > 0 && " › "}
      <EpcisIdentifier id={outer} linked />
    </Fragment>
  ));
  return (
    <PageFrame layout="narrow">
      <PageHead title={text(data?.id ?? id)} subtitle={t(isContainer ? "types.epc" : "mapping.events")} />
      <ErrorBanner error={error} />
      {isPending && <LoadingSkeleton />}
      {data?.total === 0 && <EmptyState>{t("mapping.unknown")}</EmptyState>}
      {around?.length ? <Facts items={[[t("mapping.inside"), around]]} /> : null}
      {data && isContainer && <EpcContents page={data} />}
      {data?.total ? <EventList key={data.id} newest={data} first={4 * FIRST_EVENTS} /> : null}
    </PageFrame>
  );
}
