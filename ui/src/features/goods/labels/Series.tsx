// Lists the series of a lot, each with its labels and its correction.

import { useState } from "react";
import { useCall } from "../../../api/hooks";
import { PlainList, SecondaryButton, Section, Soft } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { LabelsDialog } from "./Dialog";

export function SeriesSection({ subject, owner }: { subject: string; owner: string }) {
  const { t, f } = useLocale();
  const { locked, party } = useSession();
  const [printing, setPrinting] = useState<string | null>(null);
  const page = useCall({ call: "serials", subject }, { enabled: subject.startsWith("lot:") }).data;
  if (!page?.series.length) return null;
  const canSign = !locked && party === owner;
  return (
    <Section title={t("fields.series")} id="series">
      <PlainList>
        {page.series.map((line) => (
          <li key={line.record} className="sr-series">
            <span>
              {line.last ? `${line.first} – ${line.last}` : t("serials.list")}{" "}
              <Soft>· {t("serials.total", { total: f.number(line.count) })}</Soft>
            </span>
            {canSign && (
              <SecondaryButton onClick={() => setPrinting(line.record)} data-testid="series-labels">
                {t("labels.title")}
              </SecondaryButton>
            )}
            {canSign && line.can_withdraw && line.record && <CorrectButton record={line.record} />}
          </li>
        ))}
      </PlainList>
      {printing && <LabelsDialog subject={subject} series={printing} onClose={() => setPrinting(null)} />}
    </Section>
  );
}
