// Lists a seller's claims about a listing. Its wording stands apart from what others have signed, and is never green.

import { type Icon, IconAlertTriangle, IconCircleDashed, IconCircleX, IconClock } from "@tabler/icons-react";
import type { Badge, Claim, ClaimStatus, ClaimView, ListingView } from "../../../api/generated";
import { Hint, PlainList, Section, Soft, Subline } from "../../../components/Blocks";
import { Chip, type Tone } from "../../../components/Chip";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { SubjectLink, SubjectLinks, type SubjectNames } from "../../../shared/records/RecordBody";
import { BadgeList, useBadges } from "../../goods/conformity/Badges";

const CLAIM_STYLES: Record<Exclude<ClaimStatus, "backed">, [Tone, Icon]> = {
  "own-word": ["unverified", IconCircleDashed],
  unbacked: ["unverified", IconCircleDashed],
  "not-covered": ["late", IconAlertTriangle],
  early: ["late", IconClock],
  expired: ["late", IconClock],
  revoked: ["refused", IconCircleX],
  contradicted: ["refused", IconAlertTriangle],
};

/** What is wrong with a claim's evidence. Nothing confirms its wording. */
function Shortcoming({ status }: { status: ClaimStatus }) {
  const { t } = useLocale();
  if (status === "backed") return null;
  const [tone, icon] = CLAIM_STYLES[status];
  return (
    <Chip tone={tone} icon={icon}>
      {t(`market.claim.${status}`)}
    </Chip>
  );
}

interface EvidenceProps {
  claim: Claim;
  view: ClaimView;
  badges: Badge[];
  /** The listing's country of origin. */
  origin: string;
  names: SubjectNames;
}

function ClaimEvidence({ claim, view, badges, origin, names }: EvidenceProps) {
  const { t, f } = useLocale();
  if (!claim.evidence) return null;
  if (badges.length > 0) return <BadgeList badges={badges} />;
  const statesOrigin = claim.about === "origin" && !view.standard && view.by.length > 0;
  return (
    <div>
      <Subline>
        {t("market.claim-evidence")} <SubjectLink id={claim.evidence} names={names} />
      </Subline>
      {statesOrigin && (
        <Subline>
          {t("market.claim-origin", { country: f.country(origin) })} <SubjectLinks ids={view.by} names={names} />
        </Subline>
      )}
      {view.against.length > 0 && (
        <Subline>
          {t("market.claim-against")} <SubjectLinks ids={view.against} names={names} />
        </Subline>
      )}
    </div>
  );
}

export function ClaimList({ listing, names }: { listing: ListingView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const { data, error } = useBadges(listing.subject);
  const { claims, origin } = listing.page;
  if (!claims.length) return null;
  return (
    <Section title={t("fields.claims")} id="claims">
      <ErrorBanner error={error} />
      <PlainList>
        {claims.map((claim, n) => {
          const view = listing.claims[n];
          if (!view) return null;
          return (
            <li key={n} className="sr-assessment" data-testid={`claim-${view.standing}`}>
              <div className="sr-line">
                <Soft>{t("market.claim-wording", { topic: t(`values.about.${claim.about}`) })}</Soft>
                <q>{f.local(claim.text)}</q>
                <Shortcoming status={view.standing} />
              </div>
              <ClaimEvidence {...{ claim, view, origin, names }} badges={data?.claims[n] ?? []} />
            </li>
          );
        })}
      </PlainList>
      {data?.claims.some((cited) => cited.length > 0) && <Hint>{t("market.claims-how")}</Hint>}
    </Section>
  );
}
