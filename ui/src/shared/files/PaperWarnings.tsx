// The warnings that come with a document before it is saved.

import type { ReactNode } from "react";
import type { PaperWarning } from "../../api/generated";
import { Banner } from "../../components/Blocks";
import { useLocale } from "../format/format";
import "./export.css";

const REVISABLE: PaperWarning["code"][] = ["outdated", "issued-twice", "not-here"];
const SERIOUS: PaperWarning["code"][] = ["disagree", "bank-withdrawn"];

/** Whether a new revision would answer one of these warnings. */
export const canRevise = (warnings: PaperWarning[] = []) => warnings.some(({ code }) => REVISABLE.includes(code));

export function ExplainedWarning({
  warning,
  open,
  children,
}: {
  warning: PaperWarning;
  open: boolean;
  children?: ReactNode;
}) {
  const { f } = useLocale();
  return (
    <div className="sr-paper-change">
      {warning.details ? (
        <details open={open}>
          <summary>{f.local(warning.text)}</summary>
          <p>{f.local(warning.details)}</p>
        </details>
      ) : (
        <span>{f.local(warning.text)}</span>
      )}
      {children}
    </div>
  );
}

export function PaperWarnings({ warnings = [] }: { warnings?: PaperWarning[] }) {
  const { f } = useLocale();
  const outdated = warnings.filter(({ code }) => code === "outdated");
  const others = warnings.filter(({ code }) => code !== "outdated");
  return (
    <>
      {others.map(({ code, text, details }, at) => (
        <Banner key={at} tone={SERIOUS.includes(code) ? "refused" : "late"} title={f.local(text)} id={`paper-${code}`}>
          {details && <p className="sr-paper-lines">{f.local(details)}</p>}
        </Banner>
      ))}
      {outdated.map((warning, at) => (
        <ExplainedWarning key={at} warning={warning} open={at === 0} />
      ))}
    </>
  );
}
