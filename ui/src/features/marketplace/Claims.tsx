// What a seller claims of its goods, each claim with what it is worth now and on whose word that rests.

import {
  type Icon,
  IconAlertTriangle,
  IconCircleDashed,
  IconCircleX,
  IconClock,
  IconRosetteDiscountCheck,
} from "@tabler/icons-react";
import type { ReactNode } from "react";
import { useTranslation } from "react-i18next";
import type { Claim, ClaimStanding, ClaimView } from "../../api/generated";
import { Section } from "../../components/Blocks";
import { Chip, type Tone } from "../../components/Chip";
import { useFormats } from "../../shared/format";
import { type Names, SubjectLink, SubjectLinks } from "../../shared/Said";

const LOOKS: Record<ClaimStanding, [Tone, Icon]> = {
  backed: ["confirmed", IconRosetteDiscountCheck],
  "own-word": ["unverified", IconCircleDashed],
  unbacked: ["unverified", IconCircleDashed],
  "not-covered": ["late", IconAlertTriangle],
  early: ["late", IconClock],
  expired: ["late", IconClock],
  revoked: ["refused", IconCircleX],
  contradicted: ["refused", IconAlertTriangle],
};

function Under(props: { claim: Claim; view: ClaimView; names: Names }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { claim, view, names } = props;
  const parts: Array<[string, ReactNode]> = [
    ["market.claim-by", view.by.length > 0 && <SubjectLinks ids={view.by} names={names} />],
    ["market.claim-against", view.against.length > 0 && <SubjectLinks ids={view.against} names={names} />],
    ["market.claim-evidence", claim.evidence && <SubjectLink id={claim.evidence} names={names} />],
    // What was revoked holds no longer, whatever it said itself.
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
    <div className="sr-soft sr-borne-under">
      {shown.map(([key, value]) => (
        <span key={key}>
          {t(key)} {value}
        </span>
      ))}
    </div>
  );
}

export function Claims(props: { of: Claim[]; worth: ClaimView[]; names: Names }) {
  const { t } = useTranslation();
  const f = useFormats();
  if (!props.of.length) return null;
  return (
    <Section title={t("fields.claims")} id="claims">
      <ul className="sr-plain">
        {props.of.map((claim, n) => {
          const view = props.worth[n];
          if (!view) return null;
          const [tone, icon] = LOOKS[view.standing];
          return (
            <li key={n} className="sr-borne" data-testid={`claim-${view.standing}`}>
              <Chip tone={tone} icon={icon}>
                {t(`market.claim.${view.standing}`)}
              </Chip>
              <div>
                <span className="sr-soft">{t(`values.about.${claim.about}`) + t("market.colon")}</span>{" "}
                <strong>{f.local(claim.text)}</strong>
                <Under claim={claim} view={view} names={props.names} />
              </div>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
