// The inspections of a product, lot or item, newest first.

import { PlainList, Section } from "../../../components/Blocks";
import { CorrectButton } from "../../../shared/correction/CorrectButton";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { BadgeLine, useBadges } from "./Badges";

export function InspectionsSection({ subject }: { subject: string }) {
  const { t } = useLocale();
  const { party } = useSession();
  const { data, error } = useBadges(subject);
  const inspections = (data?.badges ?? []).filter(({ kind }) => kind === "inspection").reverse();
  inspections.sort((one, other) => (other.inspected ?? "").localeCompare(one.inspected ?? ""));
  if (!inspections.length && !error) return null;
  return (
    <Section title={t("goods.inspections")}>
      <ErrorBanner error={error} />
      <PlainList>
        {inspections.map((badge, n) => (
          <BadgeLine key={badge.record ?? n} badge={badge}>
            {badge.record && badge.issuer.party === party && <CorrectButton record={badge.record} />}
          </BadgeLine>
        ))}
      </PlainList>
    </Section>
  );
}
