// The direct exchange page: conflicts, offers to answer, pending and rejected records, and contacts.

import { useEffect, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import type { DirectExchangeOverview, ExchangePages } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, PageFrame, PageHead, Section, SoftParagraph } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { DocumentList } from "../../../shared/files/Documents";
import { Pager } from "../../../shared/list/Pager";
import { routeUrl } from "../../../shared/navigation/route";
import { EXCHANGE_PAGE_SIZE, FIRST_PAGES } from "../../../shared/signing/exchangePages";
import { PendingRecords } from "../alliance/PendingRecords";
import { RecordConflicts } from "../alliance/RecordConflicts";
import { RejectedRecords } from "../alliance/RejectedRecords";
import { ContactsSection } from "./Contacts";

/** Polling interval in milliseconds, which keeps each peer's last-contact time current. */
const POLL_INTERVAL_MS = 5_000;

/** Scrolls to the section named in the URL once it has rendered. */
function useScrollToSection(section: string | null, ready: boolean) {
  const containerRef = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!section || !ready) return;
    // Deferred until the layout has scrolled the new page to the top.
    const timer = setTimeout(() => {
      const part = containerRef.current?.querySelector<HTMLElement>(`[data-part="${CSS.escape(section)}"]`);
      part?.scrollIntoView({ block: "start" });
      part?.focus({ preventScroll: true });
    });
    return () => clearTimeout(timer);
  }, [section, ready]);
  return containerRef;
}

function ExchangeSections(props: {
  page: DirectExchangeOverview;
  pages: ExchangePages;
  onTurn(pages: ExchangePages): void;
}) {
  const { page, pages, onTurn } = props;
  const { t } = useTranslation();
  const pager = (list: keyof ExchangePages) => (
    <Pager
      offset={(pages[list] ?? 0) * EXCHANGE_PAGE_SIZE}
      size={EXCHANGE_PAGE_SIZE}
      total={page.totals?.[list] ?? 0}
      onTurn={(offset) => onTurn({ ...pages, [list]: offset / EXCHANGE_PAGE_SIZE })}
    />
  );
  const offers = page.waiting.filter((line) => line.to_answer);
  const others = page.waiting.filter((line) => !line.to_answer);
  return (
    <>
      <div data-part="choices" tabIndex={-1}>
        <RecordConflicts conflicts={page.choices} />
      </div>
      <div data-part="waiting" tabIndex={-1}>
        {offers.length > 0 && (
          <Section title={t("desks.to-answer")} id="desk-offers">
            <PendingRecords lines={offers} />
          </Section>
        )}
        <Section title={t("desks.waiting")} id="desk-waiting">
          {page.waiting.length === 0 && <SoftParagraph>{t("desks.waiting-none")}</SoftParagraph>}
          {page.waiting.length > 0 && others.length === 0 && (
            <SoftParagraph>{t("desks.waiting-no-more")}</SoftParagraph>
          )}
          {pager("waiting")}
          <PendingRecords lines={others} />
        </Section>
      </div>
      {page.documents.length > 0 && (
        <div data-part="documents" tabIndex={-1}>
          <Section title={t("documents.title")} id="desk-documents">
            <Hint>{t("documents.lead")}</Hint>
            {pager("documents")}
            <DocumentList documents={page.documents} linked />
          </Section>
        </div>
      )}
      <div data-part="aside" tabIndex={-1}>
        <RejectedRecords lines={page.aside} total={page.totals?.aside ?? page.aside.length} pager={pager("aside")} />
      </div>
      {page.card === null ? <p className="sr-soft sr-above">{t("desks.alone")}</p> : <ContactsSection page={page} />}
    </>
  );
}

export function DirectExchangeScreen(props: { section: string | null }) {
  const { t } = useTranslation();
  const [pages, setPages] = useState(FIRST_PAGES);
  const page = useCall({ call: "desks", pages }, { keepPrevious: true, pollMs: POLL_INTERVAL_MS });
  const containerRef = useScrollToSection(props.section, page.data !== undefined);
  return (
    <PageFrame layout="wide" data-testid="desks-page">
      <a className="sr-link sr-exchange-up" href={routeUrl(["network", "operators"])} data-testid="desks-up">
        {t("network.operators")}
      </a>
      <PageHead title={t("desks.title")} subtitle={t("desks.lead")} />
      <QueryStatus query={page} />
      <div ref={containerRef}>{page.data && <ExchangeSections page={page.data} pages={pages} onTurn={setPages} />}</div>
    </PageFrame>
  );
}

/** The rejected records alone, for those who never exchange directly. */
export function RejectedScreen() {
  const { t } = useTranslation();
  const [offset, setOffset] = useState(0);
  const pages = offset ? { ...FIRST_PAGES, aside: offset / EXCHANGE_PAGE_SIZE } : FIRST_PAGES;
  const page = useCall({ call: "desks", pages }, { keepPrevious: true, pollMs: POLL_INTERVAL_MS });
  const lines = page.data?.aside ?? [];
  const total = page.data?.totals?.aside ?? lines.length;
  const pager = <Pager offset={offset} size={EXCHANGE_PAGE_SIZE} total={total} onTurn={setOffset} />;
  return (
    <PageFrame layout="wide" data-testid="rejected-page">
      <PageHead title={t("desks.rejected-title")} />
      <QueryStatus query={page} />
      <RejectedRecords {...{ lines, total, pager }} />
      {page.data && total === 0 && <SoftParagraph>{t("desks.rejected-none")}</SoftParagraph>}
    </PageFrame>
  );
}
