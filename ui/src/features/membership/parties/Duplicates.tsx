// Shows the partners that one of ours is merged with, and those that it may duplicate.

import type { Detail, PartyView, Row } from "../../../api/generated";
import { Link, Note } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { MERGE_KIND } from "./forms";
import { SimilarPartners } from "./SimilarPartners";

export function Duplicates({ detail, view }: { detail: Detail; view: PartyView }) {
  const { t, f } = useLocale();
  const { subject, status } = detail.row;
  if (!subject.startsWith(`partner:${useSession().party}:`)) return null;
  const merge = (into: Row) =>
    openPrefilled(MERGE_KIND, { into: into.subject }, { about: subject, back: subjectUrl(into.subject) });
  return (
    <>
      {detail.timeline.map(({ id, payload, voided_by, status }) => {
        if (payload.kind !== "parties.partner-merged.1" || voided_by || status === "refused") return null;
        const { partner, into } = payload.body;
        const [label, other] = partner === subject ? ["parties.merged-into", into] : ["parties.merged-from", partner];
        return (
          <Note key={id}>
            {t(label)}{" "}
            <Link href={subjectUrl(other)}>{f.local(detail.names[other]?.name ?? {}) || t("types.partner")}</Link>{" "}
            <CorrectButton record={id} label={t("parties.separate")} />
          </Note>
        );
      })}
      {status !== "archived" && (
        <SimilarPartners
          key={subject}
          profile={view.profile}
          except={subject}
          action={{ label: t("parties.similar.merge"), run: merge }}
        />
      )}
    </>
  );
}
