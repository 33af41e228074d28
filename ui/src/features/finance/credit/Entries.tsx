// Lists the entries that count against our firm, each with the way to contest it.

import { useEffect } from "react";
import type { ContestableEntry } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { ButtonRow, Link, PlainList, SecondaryButton, Section, Soft } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import type { Body } from "../../../shared/records/payload";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";

function ContestButtons({ line }: { line: ContestableEntry }) {
  const { t } = useLocale();
  const { about, against, fault, records } = line.entry;
  const contest = (more: Body) =>
    openPrefilled("contracts.contested", { about, against, fault, records, ...more }, { about });
  const { contract, arbitrator } = line;
  return (
    <WhenUnlocked>
      <ButtonRow>
        {!line.entry.stage && (
          <SecondaryButton onClick={() => contest({})} data-testid="contest">
            {t("disputes.contest")}
          </SecondaryButton>
        )}
        {arbitrator && line.entry.stage !== "dismissed" && (
          <SecondaryButton onClick={() => contest({ contract, third_party: arbitrator })} data-testid="contest-refer">
            {t("disputes.contest-arbitrator")}
          </SecondaryButton>
        )}
      </ButtonRow>
    </WhenUnlocked>
  );
}

export function AdverseEntries() {
  const { t, f } = useLocale();
  const lines = useCall({ call: "credit-entries" }).data;
  const hasLines = Boolean(lines?.length);
  useEffect(() => {
    if (!hasLines || !window.location.hash.endsWith("show=entries")) return;
    // A task on Home leads here. Deferred until the layout has scrolled the new page to the top.
    const timer = setTimeout(() => document.getElementById("entries")?.scrollIntoView?.({ block: "center" }));
    return () => clearTimeout(timer);
  }, [hasLines]);
  if (!lines?.length) return null;
  return (
    <Section title={t("disputes.entries")} id="entries">
      <div id="entries" />
      <PlainList>
        {lines.map((line) => {
          const { about, fault, time, records, dispute, stage } = line.entry;
          return (
            <li key={`${about} ${fault} ${records[0]}`} className="sr-line sr-entry-line" data-testid="credit-entry">
              <strong>{t(`values.fault.${fault}`)}</strong>
              <Link href={subjectUrl(about)}>{`${t("types.order")} ${line.number}`}</Link>
              <Soft>{joinParts(f.local(line.other), f.day(time))}</Soft>
              {dispute && stage && (
                <Link href={subjectUrl(dispute)}>
                  <StateChip state={stage} subjectType="dispute" />
                </Link>
              )}
              <ContestButtons line={line} />
            </li>
          );
        })}
      </PlainList>
    </Section>
  );
}
