// Lists a seller's claims about a listing, each with its current status and the evidence for or against it.

import {
  type Icon,
  IconAlertTriangle,
  IconCircleDashed,
  IconCircleX,
  IconClock,
  IconRosetteDiscountCheck,
} from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { Claim, ClaimStatus, ClaimView } from "../../../api/generated";
import { PlainList, Section, Soft } from "../../../components/Blocks";
import { Chip, type Tone } from "../../../components/Chip";
import { useLocale } from "../../../shared/format";
import { SubjectLink, SubjectLinks, type SubjectNames } from "../../../shared/RecordBody";

const CLAIM_STYLES: Record<ClaimStatus, [Tone, Icon]> = {
  backed: ["confirmed", IconRosetteDiscountCheck],
  "own-word": ["unverified", IconCircleDashed],
  unbacked: ["unverified", IconCircleDashed],
  "not-covered": ["late", IconAlertTriangle],
  early: ["late", IconClock],
  expired: ["late", IconClock],
  revoked: ["refused", IconCircleX],
  contradicted: ["refused", IconAlertTriangle],
};

function ClaimEvidence({ claim, view, names }: { claim: Claim; view: ClaimView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const parts: Array<[string, ReactNode]> = [
    ["market.claim-by", view.by.length > 0 && <SubjectLinks ids={view.by} names={names} />],
    ["market.claim-against", view.against.length > 0 && <SubjectLinks ids={view.against} names={names} />],
    ["market.claim-evidence", claim.evidence && <SubjectLink id={claim.evidence} names={names} />],
    // A revoked certificate's expiry date no longer applies.
    [
      "market.claim-until",
      view.until && view.standing !== "revoked" && <time dateTime={view.until}>{f.date(view.until)}</time>,
    ],
    [
      "market.claim-lots",
      view.lots.length > 0 && claim.evidence !== view.lots[0] && <SubjectLinks ids={view.lots} names={names} />,
    ],
  ];
  const shown = parts.filter(([, value]) => value);
  if (!shown.length) return null;
  return (
    <div className="sr-soft sr-assessment-note">
      {shown.map(([key, value]) => (
        <span key={key}>
          {t(key)} {value}
        </span>
      ))}
    </div>
  );
}

export function ClaimList({
  claims,
  assessments,
  names,
}: {
  claims: Claim[];
  assessments: ClaimView[];
  names: SubjectNames;
}) {
  const { t, f } = useLocale();
  if (!claims.length) return null;
  return (
    <Section title={t("fields.claims")} id="claims">
      <PlainList>
        {claims.map((claim, n) => {
          const view = assessments[n];
          if (!view) return null;
          const [tone, icon] = CLAIM_STYLES[view.standing];
          return (
            <li key={n} className="sr-assessment" data-testid={`claim-${view.standing}`}>
              <Chip tone={tone} icon={icon}>
                {t(`market.claim.${view.standing}`)}
              </Chip>
              <div>
                <Soft>{t(`values.about.${claim.about}`) + t("market.colon")}</Soft>{" "}
                <strong>{f.local(claim.text)}</strong>
                <ClaimEvidence claim={claim} view={view} names={names} />
              </div>
            </li>
          );
        })}
      </PlainList>
    </Section>
  );
}
