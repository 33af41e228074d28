// The result of verifying a file or a code. The core gives the verdict; the passport shows what the evidence says.

import { useQueries } from "@tanstack/react-query";
import { useMemo } from "react";
import type { LabelAnswer, PlaceMatch, RecallView, Verdict } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { poll } from "../../../api/host";
import { Link } from "../../../components/Blocks";
import { fromBase64 } from "../../../components/FileDrop";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { findTradePlace } from "../../../shared/format/places";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { Timeline } from "../../../shared/subject/Timeline";
import { utf8 } from "../../../verify/bytes";
import { readEvidence } from "../../../verify/evidence-parser";
import { resultOf, withoutEvidence } from "../../../verify/page/result-view";
import { toJson } from "../../../verify/page/values";
import { dataOfFile, type Names } from "../../../verify/passport/data";
import { paragraph } from "../../../verify/passport/parts";
import { PassportPanel, usePassportTranslator } from "./PassportPanel";

/** Only goods, their events and their shipments can be recalled. */
const RECALLABLE_SUBJECT = /^(product|lot|item|event|shipment):/;
/** The places of a file that are looked up for its map. */
const MAX_PLACES = 50;

/** A file can be verified from the first screen, before there is a ledger. */
export const useHasLedger = () => useSession().stage !== "first-run";

const asNotices = (recalls: readonly Partial<RecallView>[]) => recalls.map((one) => toJson({ ...one, kind: "recall" }));

/** Parses base64 that the core has found sound: evidence, or a passport that holds it. Null if it cannot be read here. */
function readContent(content: string) {
  try {
    const bytes = fromBase64(content);
    const data = dataOfFile(new TextDecoder().decode(bytes));
    const evidence = data ? utf8(data.evidence ?? "") : bytes;
    const places = new TextDecoder().decode(evidence).matchAll(/"locode\\?":\\?"([A-Z0-9]{5})/g);
    const locodes = [...new Set([...places].map(([, locode = ""]) => locode))].slice(0, MAX_PLACES);
    return {
      evidence: readEvidence(evidence),
      size: evidence.length,
      data: { picture: data?.picture, notices: data?.notices, unit_sheets: data?.unit_sheets },
      locodes,
    };
  } catch {
    return null;
  }
}

const firstPlaces = (replies: { data?: PlaceMatch[] }[]) => replies.flatMap(({ data }) => data?.[0]?.place ?? []);

/** The core's names and coordinates of the places in a file. */
function usePlaceNames(read: ReturnType<typeof readContent>): Names {
  const locodes = useHasLedger() ? (read?.locodes ?? []) : [];
  const requests = locodes.map((text) => ({ call: "places", text, limit: 1 }) as const);
  const found = useQueries({
    queries: requests.map((request) => ({ queryKey: [request.call, request], queryFn: () => poll(request) })),
    combine: firstPlaces,
  });
  return useMemo(() => {
    const places = found.map(({ locode, name, point }) => [
      locode,
      { name: findTradePlace(locode)?.name ?? { en: name }, point },
    ]);
    return { places: Object.fromEntries(places) };
  }, [found]);
}

/** Whether our own ledger or a supplier's notice has a recall that the file lacks, as it is older. */
function useIsRecalledSince({ about, recalls, recalled_since }: Verdict): boolean {
  const isClean = about !== null && RECALLABLE_SUBJECT.test(about) && recalls.length === 0;
  const hasLedger = useHasLedger();
  const ours = useSubject(isClean && hasLedger ? about : null).data;
  return isClean && (recalled_since === true || ours?.row.recalled === true);
}

/** The texts that only the core can supply, as one string so that they compare by value. */
function useCoreTexts({ label, named, page, unsigned_url }: Verdict): string {
  const { t, f } = useLocale();
  const alarms = label?.state === "unknown" ? [] : (label?.alarms ?? []).map((alarm) => t(`sightings.alarm.${alarm}`));
  const notes = label?.sold ? [t("sightings.sold-on", { day: f.day(label.sold) })] : [];
  if (page === "other-program") notes.push(t("check.page.other-program"));
  if (unsigned_url) notes.push(t("check.page.unsigned-url", { url: unsigned_url }));
  return JSON.stringify({
    alarms,
    notes,
    refusedRecord: named && t("check.named", { what: t(`kinds.${named[0]}`, named[0]), time: f.stamp(named[1]) }),
  });
}

interface ResultProps {
  verdict: Verdict;
  name: string;
  /** The evidence or passport, in base64. */
  content?: string;
  source: "file" | "pdf" | "code";
}

/** Nothing of an edited passport is shown but the recalls in its evidence. */
function EditedPassport({ verdict, name }: ResultProps) {
  const { t } = useLocale();
  const i18n = usePassportTranslator();
  const title = t("check.page.edited-title");
  const advice = t("check.page.edited");
  const passport = useMemo(() => {
    const recalls = asNotices(verdict.recalled_since ? [{}] : verdict.recalls);
    const head = { look: "altered", title, body: [paragraph(advice, "why")] } as const;
    return { ...withoutEvidence(i18n, { recalls, isRecalledSince: false }), head };
  }, [i18n, verdict, title, advice]);
  return <PassportPanel passport={passport} name={name} verdict={verdict.report.verdict} />;
}

export function VerificationResult(props: ResultProps) {
  return props.verdict.page === "edited" ? <EditedPassport {...props} /> : <CheckedEvidence {...props} />;
}

function CheckedEvidence({ verdict, name, content, source }: ResultProps) {
  const { t } = useLocale();
  const i18n = usePassportTranslator();
  const hasLedger = useHasLedger();
  const { report, about, label, timeline } = verdict;
  // Only a file that has passed every check has a subject.
  const read = useMemo(() => (about !== null && content ? readContent(content) : null), [about, content]);
  const names = usePlaceNames(read);
  const isRecalledSince = useIsRecalledSince(verdict);
  const texts = useCoreTexts(verdict);
  const passport = useMemo(() => {
    const { refusedRecord, ...context } = JSON.parse(texts);
    const isLive = source === "code";
    const isReadable = read !== null && verdict.attested?.readable !== false;
    // A file's own recalls are read from it, with the goods that they name.
    const recalls = asNotices(isRecalledSince ? [{}] : isLive || !isReadable ? verdict.recalls : []);
    const evidence = isReadable ? read.evidence : null;
    const file = { name, size: read?.size ?? 0, report, evidence, refusal: null, refusedRecord };
    const ledger = { label, recalls, isRecalledSince };
    return resultOf(i18n, file, {
      ...context,
      isLive,
      data: read?.data,
      names,
      ledger,
      pdf: source === "pdf" ? "found" : null,
    });
  }, [i18n, verdict, report, label, name, source, read, names, isRecalledSince, texts]);
  return (
    <>
      <PassportPanel passport={passport} name={name} verdict={report.verdict} />
      {hasLedger && about && (
        <p>
          <Link href={subjectUrl(about)}>{t("check.open")}</Link>
        </p>
      )}
      {timeline.length > 0 && (
        // Of anything but goods, the records are all that there is to read.
        <details open={!RECALLABLE_SUBJECT.test(about ?? "")} data-testid="verify-records">
          <summary>{t("records.timeline")}</summary>
          <Timeline entries={timeline} names={{}} />
        </details>
      )}
    </>
  );
}

/** The core has checked the evidence of a code without handing it over, so the same is exported to be shown. */
export function CodeResult({ verdict, code }: { verdict: Verdict; code: string }) {
  const { party } = useSession();
  const audience = verdict.attested && party ? party : undefined;
  const exported = useCall(
    { call: "export", subject: verdict.about, record: null, as: "evidence", for: audience },
    { enabled: verdict.about !== null, fresh: true },
  );
  if (verdict.about !== null && !exported.isFetchedAfterMount) return <LoadingSkeleton lines={4} />;
  const content = exported.error ? undefined : exported.data?.content;
  return (
    <>
      <ErrorBanner error={exported.error} />
      <VerificationResult verdict={verdict} name={code} content={content} source="code" />
    </>
  );
}

/** A label that names no recorded goods. Its lot or product may still be recalled. */
export function UnknownLabel({ label, recalls, code }: { label: LabelAnswer; recalls?: RecallView[]; code: string }) {
  const i18n = usePassportTranslator();
  const passport = useMemo(
    () => withoutEvidence(i18n, { label, recalls: asNotices(recalls ?? []), isRecalledSince: false }),
    [i18n, label, recalls],
  );
  return <PassportPanel passport={passport} name={code} />;
}
