// What has happened to issued documents: what differs, and their revisions.

import { Menu } from "@mantine/core";
import type { ReactNode } from "react";
import type { IssuedPaper } from "../../../api/generated";
import { Banner, SecondaryButton } from "../../../components/Blocks";
import { ExplainedWarning } from "../../../shared/files/PaperWarnings";
import { useLocale } from "../../../shared/format/format";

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
        <ExplainedWarning key={`${paper.paper} ${paper.number}`} warning={warning} open={at === 0}>
          <SecondaryButton
            size="compact-xs"
            onClick={() => onPrint(paper, "next")}
            data-testid={`revise-${paper.paper}`}
          >
            {t("papers.issue-revision", { number: paper.next })}
          </SecondaryButton>
        </ExplainedWarning>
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
