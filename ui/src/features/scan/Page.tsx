// Scan mode: looks up each scanned label, and shows the latest scan, the ten before it and a count.

import { useEffect, useRef, useState } from "react";
import type { Row, SearchResults } from "../../api/generated";
import { call } from "../../api/host";
import { Link, Soft } from "../../components/Blocks";
import { ScannedContents } from "../../shared/Epcis";
import { useLocale } from "../../shared/format";
import { countUrl } from "../../shared/Receipts";
import { subjectUrl } from "../../shared/route";
import { ScanWarnings } from "../../shared/ScanWarnings";
import { OUTCOME_ICONS, ScanCounter, ScanField, type ScanOutcome, ScanPanel } from "./ScanField";
import { playScanSound } from "./sound";

interface Scan {
  text: string;
  outcome: ScanOutcome;
  row: Row | null;
  answer: SearchResults;
}

async function resolveScan(text: string, previous: Scan[]): Promise<Scan> {
  const answer = await call({ call: "search", text, limit: 2 });
  const only = answer.read_as === "words" && answer.rows.length === 1;
  const row = answer.rows.find((r) => r.subject === answer.exact) ?? (answer.exact || only ? answer.rows[0] : null);
  if (!row) return { text, outcome: "unknown", row: null, answer };
  const isRepeated = previous.some((s) => s.text === text && s.outcome !== "unknown");
  return { text, outcome: answer.recalls?.length ? "recalled" : isRepeated ? "double" : "ok", row, answer };
}

function LatestScan({ scan: { outcome, row, text } }: { scan: Scan }) {
  const { t, f } = useLocale();
  return (
    <ScanPanel outcome={outcome} title={t(`scan.${outcome}`)}>
      <p>{row ? `${f.local(row.name)} ${row.number}` : text}</p>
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
            <span>{scan.row ? f.local(scan.row.name) || scan.text : scan.text}</span>
            <Soft>{t(`scan.${scan.outcome}`)}</Soft>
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
  const counted = new Set(scans.filter((s) => s.outcome === "ok" || s.outcome === "recalled").map((s) => s.text));
  const handleScan = async (code: string) => {
    const scan = await resolveScan(code, scans);
    if (sounds) playScanSound(scan.outcome === "recalled" ? "unknown" : scan.outcome);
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
      <ScanWarnings found={scans[0]?.answer} />
      {scans[0] ? <LatestScan scan={scans[0]} /> : <p className="sr-soft sr-scan-hint">{t("scan.hint")}</p>}
      {scans.length > 0 && (
        <ScanCounter undo={() => setScans(scans.slice(1))}>{t("scan.so-far", { count: counted.size })}</ScanCounter>
      )}
      <ScannedContents row={scans[0]?.row} />
      <ScanHistory scans={scans} />
    </div>
  );
}
