// What has happened to issued documents: the warnings before one is saved, what differs, and their revisions.

import { Menu } from "@mantine/core";
import type { ReactNode } from "react";
import type { IssuedPaper, PaperWarning } from "../../api/generated";
import { Banner, SecondaryButton } from "../../components/Blocks";
import { useLocale } from "../format/format";
import "./papers.css";

const REVISABLE: PaperWarning["code"][] = ["outdated", "issued-twice", "not-here"];
const SERIOUS: PaperWarning["code"][] = ["disagree", "bank-withdrawn"];

/** Whether a new revision would answer one of these warnings. */
export const canRevise = (warnings: PaperWarning[] = []) => warnings.some(({ code }) => REVISABLE.includes(code));

function Explained({ warning, open, children }: { warning: PaperWarning; open: boolean; children?: ReactNode }) {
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
        <Explained key={at} warning={warning} open={at === 0} />
      ))}
    </>
  );
}

interface IssuedProps {
  issued: IssuedPaper[];
  onPrint(paper: IssuedPaper, revision: string): void;
}

/** `children` revises all of them. */
export function OutdatedPapers({ issued, onPrint, children }: IssuedProps & { children?: ReactNode }) {
  const { t } = useLocale();
  const outdated = issued.flatMap((paper) => (paper.outdated ? [{ paper, warning: paper.outdated }] : []));
  if (!outdated.length) return null;
  return (
    <Banner tone="late" title={t("papers.outdated")} id="papers-outdated">
      {outdated.map(({ paper, warning }, at) => (
        <Explained key={`${paper.paper} ${paper.number}`} warning={warning} open={at === 0}>
          <SecondaryButton
            size="compact-xs"
            onClick={() => onPrint(paper, "next")}
            data-testid={`revise-${paper.paper}`}
          >
            {t("papers.issue-revision", { number: paper.next })}
          </SecondaryButton>
        </Explained>
      ))}
      {children}
    </Banner>
  );
}

/** The revisions of the documents that have several or are cancelled, as items of a menu. */
export function RevisionItems({ issued, onPrint }: IssuedProps) {
  const { t, f } = useLocale();
  const listed = issued.filter(({ revisions, cancelled }) => cancelled || revisions.length > 1);
  if (!listed.length) return null;
  return (
    <>
      <Menu.Label>{t("papers.issued")}</Menu.Label>
      {listed.flatMap((paper) =>
        paper.revisions.map(({ revision, at }) => (
          <Menu.Item
            key={`${paper.paper} ${paper.number} ${revision}`}
            onClick={() => onPrint(paper, revision)}
            data-testid={`paper-${paper.paper}-${revision}`}
          >
            {t(`papers.${paper.paper}`)} {paper.number} · {t("issued.label-revision", { number: revision })}
            {at && ` · ${f.time(at)}`}
          </Menu.Item>
        )),
      )}
    </>
  );
}
