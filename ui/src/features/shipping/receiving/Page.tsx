// Scan mode: looks up each scanned label, and shows the latest scan, the ten before it and a count.

import { useEffect, useRef, useState } from "react";
import type { Row, SearchResults, SightingAct } from "../../../api/generated";
import { call } from "../../../api/host";
import { Link, Soft } from "../../../components/Blocks";
import { playScanSound } from "../../../components/scanSound";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { ScannedContents } from "../../goods/events/Epcis";
import { LabelDetails, labelKey } from "../../goods/sightings/LabelAnswer";
import { ScanWarnings } from "../../goods/sightings/ScanWarnings";
import { countUrl } from "./Receipts";
import { OUTCOME_ICONS, ScanCounter, ScanField, type ScanOutcome, ScanPanel } from "./ScanField";
import { isRecorded, type SightingChoice, SightingOptions, useSightingChoice } from "./SightingOptions";

interface Scan {
  text: string;
  outcome: ScanOutcome;
  row: Row | null;
  answer: SearchResults;
  /** What was recorded of it, or why that failed. */
  recorded?: SightingAct;
  error?: unknown;
}

/** Looks a code up, and records the sighting of a label. The answer then includes any alarm that it has raised. */
async function lookUp(text: string, choice: SightingChoice): Promise<Pick<Scan, "answer" | "recorded" | "error">> {
  const search = () => call({ call: "search", text, limit: 2 });
  const answer = await search();
  if (!isRecorded(answer.label, choice)) return { answer };
  try {
    await call({ call: "sighting-record", code: text, act: choice.act, country: choice.country });
    return { answer: await search(), recorded: choice.act };
  } catch (error) {
    return { answer, error };
  }
}

async function resolveScan(text: string, previous: Scan[], choice: SightingChoice): Promise<Scan> {
  const found = await lookUp(text, choice);
  const { answer } = found;
  const only = answer.read_as === "words" && answer.rows.length === 1;
  const row = answer.rows.find((r) => r.subject === answer.exact) ?? (answer.exact || only ? answer.rows[0] : null);
  const state = answer.label?.state ?? (answer.recalls?.length ? "recalled" : "genuine");
  if (!row || state === "unknown") return { ...found, text, outcome: "unknown", row: null };
  const isRepeated = previous.some((s) => s.text === text && s.outcome !== "unknown");
  return { ...found, text, row, outcome: state !== "genuine" ? state : isRepeated ? "double" : "ok" };
}

const NO_ANSWER: SearchResults = { rows: [], read_as: "words", exact: null };

function titleKey({ outcome, answer }: Scan): string {
  if (answer === NO_ANSWER) return "scan.failed";
  return answer.label && outcome !== "double" ? labelKey(answer.label) : `scan.${outcome}`;
}

const isFinal = (scan: Scan | undefined) => scan?.recorded === "sale" || scan?.recorded === "destruction";

function LatestScan({ scan }: { scan: Scan }) {
  const { t, f } = useLocale();
  const { outcome, row, text, answer } = scan;
  const serial = row?.type === "lot" && answer.label?.serial;
  return (
    <ScanPanel outcome={outcome} title={t(titleKey(scan))}>
      <p>{row ? joinParts(`${f.local(row.name)} ${row.number}`, serial) : (answer.label?.serial ?? text)}</p>
      <div className="sr-scan-more">
        {answer.label && <LabelDetails label={answer.label} />}
        {scan.recorded && answer.label?.is_own === false && <Soft>{t("sightings.reported")}</Soft>}
      </div>
      <div className="sr-line">
        {row && <Link href={subjectUrl(row.subject)}>{t("common.open")}</Link>}
        {row?.type === "shipment" && <Link href={countUrl(row.subject)}>{t("receiving.start")}</Link>}
      </div>
    </ScanPanel>
  );
}

/** The ten scans before the latest. */
function ScanHistory({ scans }: { scans: Scan[] }) {
  const { t, f } = useLocale();
  return (
    <ol className="sr-plain">
      {scans.slice(1, 11).map((scan, n) => {
        const OutcomeIcon = OUTCOME_ICONS[scan.outcome];
        return (
          <li key={scans.length - n} className="sr-line">
            <OutcomeIcon size={16} aria-hidden="true" className={`sr-mark-${scan.outcome}`} />
            <span>{joinParts(f.local(scan.row?.name), scan.answer.label?.serial) || scan.text}</span>
            <Soft>{t(titleKey(scan))}</Soft>
          </li>
        );
      })}
    </ol>
  );
}

export function ScanPage({ sounds, initialCode }: { initialCode: string | null; sounds: boolean }) {
  const { t } = useLocale();
  const field = useRef<HTMLInputElement>(null);
  const [scans, setScans] = useState<Scan[]>([]);
  const [choice, setChoice] = useSightingChoice();
  const choose = (next: SightingChoice) => {
    setChoice(next);
    field.current?.focus();
  };
  const counted = new Set(scans.filter((s) => s.outcome !== "unknown").map((s) => s.text));
  const handleScan = async (code: string) => {
    // Otherwise the answer to the label before would seem to be for this one.
    const failed = (error: unknown): Scan => ({ text: code, outcome: "unknown", row: null, answer: NO_ANSWER, error });
    const scan = await resolveScan(code, scans, choice).catch(failed);
    if (sounds) playScanSound(scan.outcome === "ok" || scan.outcome === "double" ? scan.outcome : "unknown");
    setScans((previous) => [scan, ...previous]);
  };
  const started = useRef(false);
  useEffect(() => {
    if (started.current || !initialCode) return;
    started.current = true;
    handleScan(initialCode);
  });
  return (
    <div className="sr-page sr-page-narrow sr-scan">
      <h1>{t("scan.title")}</h1>
      <ScanField field={field} onScan={handleScan} />
      <SightingOptions choice={choice} onChange={choose} />
      <ErrorBanner error={scans[0]?.error} />
      <ScanWarnings found={scans[0]?.answer} hasAnswer />
      {scans[0] ? <LatestScan scan={scans[0]} /> : <p className="sr-soft sr-scan-hint">{t("scan.hint")}</p>}
      {scans.length > 0 && (
        <ScanCounter undo={isFinal(scans[0]) ? null : () => setScans(scans.slice(1))}>
          {t("scan.so-far", { count: counted.size })}
        </ScanCounter>
      )}
      <ScannedContents row={scans[0]?.row} />
      <ScanHistory scans={scans} />
    </div>
  );
}
