// Warns that a firm may be one of our partners already.

import { useDebouncedValue } from "@mantine/hooks";
import type { Profile, Row } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Banner, Link, SecondaryButton, Soft } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";

interface SimilarPartnersProps {
  /** A stored profile, or as much of one as is typed. */
  profile: unknown;
  /** Its own subject. */
  except?: string;
  action?: { label: string; run(row: Row): void };
}

export function SimilarPartners({ profile, except, action }: SimilarPartnersProps) {
  const { t, f } = useLocale();
  const [settled] = useDebouncedValue(profile as Partial<Profile> | undefined, 250);
  const { en, zh, de } = settled?.name ?? {};
  const identifiers = (settled?.identifiers ?? []).map(({ value }) => value).filter(Boolean);
  const enabled = Boolean(en || zh || de) || identifiers.length > 0;
  const { data } = useCall(
    { call: "similar-partners", name: { en, zh, de }, identifiers, except },
    { enabled, keepPrevious: enabled },
  );
  if (!data?.length) return null;
  return (
    <Banner tone="late" title={t("parties.similar.title")} id="similar-partners">
      {data.map(({ row, same_identifier }) => (
        <div key={row.subject} className="sr-line">
          <Link href={subjectUrl(row.subject)}>{f.local(row.name)}</Link>
          <Soft>
            {joinParts(
              !row.generated_number && row.number,
              row.country,
              t(same_identifier ? "parties.similar.identifier" : "parties.similar.name"),
            )}
          </Soft>
          {action && (
            <SecondaryButton size="compact-xs" onClick={() => action.run(row)}>
              {action.label}
            </SecondaryButton>
          )}
        </div>
      ))}
    </Banner>
  );
}
