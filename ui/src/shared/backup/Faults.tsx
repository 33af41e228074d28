// Says what the faults of a storage check mean. Their technical text, which may be SQLite's, is kept for support.

import { useState } from "react";
import type { Fsck } from "../../api/generated";
import { UnfoldButton } from "../../components/Blocks";
import { joinParts, useLocale } from "../format/format";

type StorageFault = Fsck["faults"][number];

function messageKey({ file, height, record }: StorageFault): string {
  if (file === "ledger.db" && height !== null) return record ? "faults.record" : "faults.block";
  if (file === "ledger.db" && record) return "faults.single-record";
  if (file === "desk.db" && record) return "faults.value";
  return `faults.files.${file.split(".")[0]}`;
}

function Lines({ lines, lang }: { lines: string[]; lang?: string }) {
  return (
    <ul lang={lang}>
      {[...new Set(lines)].map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}

export function FaultList({ faults }: { faults: StorageFault[] }) {
  const { t, f } = useLocale();
  const [showsLog, setShowsLog] = useState(false);
  const explain = (fault: StorageFault) => {
    const values = { height: f.number(fault.height ?? 0), id: fault.record?.slice(0, 8) };
    return `${fault.file}: ${t([messageKey(fault), "faults.other"], values)}`;
  };
  return (
    <div>
      <Lines lines={faults.map(explain)} />
      <UnfoldButton aria-expanded={showsLog} onClick={() => setShowsLog(!showsLog)} data-testid="faults-log">
        {t("faults.log")}
      </UnfoldButton>
      {showsLog && (
        <Lines lang="en" lines={faults.map(({ file, height, what }) => joinParts(file, height?.toString(), what))} />
      )}
    </div>
  );
}
