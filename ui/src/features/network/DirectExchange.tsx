// The direct exchange page: conflicts, offers to answer, pending and rejected records, and contacts.

import { useEffect, useRef } from "react";
import { useTranslation } from "react-i18next";
import type { DirectExchangeOverview } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Hint, PageFrame, PageHead, Section, SoftParagraph } from "../../components/Blocks";
import { QueryStatus } from "../../shared/CallStatus";
import { DocumentList } from "../../shared/Documents";
import { routeUrl } from "../../shared/route";
import { ContactsSection } from "./Contacts";
import { PendingRecords } from "./PendingRecords";
import { RecordConflicts } from "./RecordConflicts";
import { RejectedRecords } from "./RejectedRecords";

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

function ExchangeSections({ page }: { page: DirectExchangeOverview }) {
  const { t } = useTranslation();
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
          <PendingRecords lines={others} />
        </Section>
      </div>
      {page.documents.length > 0 && (
        <div data-part="documents" tabIndex={-1}>
          <Section title={t("documents.title")} id="desk-documents">
            <Hint>{t("documents.lead")}</Hint>
            <DocumentList documents={page.documents} linked />
          </Section>
        </div>
      )}
      <div data-part="aside" tabIndex={-1}>
        <RejectedRecords lines={page.aside} />
      </div>
      {page.card === null ? <p className="sr-soft sr-above">{t("desks.alone")}</p> : <ContactsSection page={page} />}
    </>
  );
}

export function DirectExchangeScreen(props: { section: string | null }) {
  const { t } = useTranslation();
  const page = useCall({ call: "desks" }, { pollMs: POLL_INTERVAL_MS });
  const containerRef = useScrollToSection(props.section, page.data !== undefined);
  return (
    <PageFrame layout="wide" data-testid="desks-page">
      <a className="sr-link sr-exchange-up" href={routeUrl(["network"])} data-testid="desks-up">
        {t("network.title")}
      </a>
      <PageHead title={t("desks.title")} subtitle={t("desks.lead")} />
      <QueryStatus query={page} />
      <div ref={containerRef}>{page.data && <ExchangeSections page={page.data} />}</div>
    </PageFrame>
  );
}
