// Shows a certificate or inspection as it was signed: its standard, goods, signer and period.

import {
  type Icon,
  IconAlertTriangle,
  IconCircleDashed,
  IconCircleX,
  IconClock,
  IconQuestionMark,
  IconRosetteDiscountCheck,
} from "@tabler/icons-react";
import type { ReactNode } from "react";
import type { Badge, BadgeStatus, Issuer } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Link, Paragraph, PlainList, Subline } from "../../../components/Blocks";
import { Chip, type Tone } from "../../../components/Chip";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, shortId, useLocale } from "../../../shared/format/format";
import { recordUrl, subjectUrl } from "../../../shared/navigation/route";
import "./badges.css";

const TRUSTED_STYLE: [Tone, Icon] = ["confirmed", IconRosetteDiscountCheck];
const UNTRUSTED_STYLES: Record<BadgeStatus, [Tone, Icon]> = {
  valid: ["unverified", IconCircleDashed],
  passed: ["unverified", IconCircleDashed],
  conditional: ["late", IconAlertTriangle],
  failed: ["refused", IconCircleX],
  superseded: ["draft", IconClock],
  early: ["late", IconClock],
  expired: ["late", IconClock],
  revoked: ["refused", IconCircleX],
  unknown: ["unverified", IconQuestionMark],
};

export const useBadges = (subject: string) => useCall({ call: "badges", subject });

function useBadgeText() {
  const { t, f } = useLocale();
  return {
    title: (badge: Badge) => badge.standard ?? t("badges.inspection"),
    goods(badge: Badge) {
      const goods = badge.goods.map(({ subject, number, name }) =>
        t(`badges.goods.${subject.split(":")[0]}`, { number, name: f.local(name) }).trim(),
      );
      return t("badges.for", { goods: f.list(goods) });
    },
    period({ status, inspected, valid_from, valid_until }: Badge) {
      return joinParts(
        inspected && t("badges.inspected", { day: f.date(inspected) }),
        status === "early" && t("badges.from", { day: f.date(valid_from) }),
        valid_until && status !== "revoked" && t("badges.until", { day: f.date(valid_until) }),
      );
    },
  };
}

function statusKey({ trusted, status, issuer }: Badge): string {
  if (trusted) return `badges.trusted.${status}`;
  // A sound badge is untrusted only where a claim cites it for other goods or another topic.
  const isSound = issuer.standing === "vouched" && (status === "valid" || status === "passed");
  return isSound ? "badges.not-for-claim" : `badges.status.${status}`;
}

function Signer({ issuer }: { issuer: Issuer }) {
  const { t, f } = useLocale();
  if (!issuer.party) return <Subline>{t("badges.undisclosed")}</Subline>;
  const roles = f.list(issuer.roles.map((role) => t(`values.roles.${role}`)));
  const operators = f.list(issuer.vouched_by.map((name) => f.local(name)));
  return (
    <>
      <Subline>
        {t("badges.signed-by")}{" "}
        <Link href={subjectUrl(`party:${issuer.party}:self`)}>{f.local(issuer.name) || shortId(issuer.party)}</Link>
        {roles && ` · ${t("badges.roles", { roles })}`}
      </Subline>
      <Subline data-testid={`issuer-${issuer.standing}`}>
        {t(`badges.standing.${issuer.standing}`, { operators })}
      </Subline>
    </>
  );
}

/** One item of a list. `children` are further lines or buttons. */
export function BadgeLine({ badge, id, children }: { badge: Badge; id?: string; children?: ReactNode }) {
  const { t } = useLocale();
  const text = useBadgeText();
  const [tone, icon] = badge.trusted ? TRUSTED_STYLE : UNTRUSTED_STYLES[badge.status];
  const title = joinParts(text.title(badge), badge.number);
  const address = badge.certificate ? subjectUrl(badge.certificate) : badge.record && recordUrl(badge.record);
  const isOther = badge.attributed_to && !Object.values(badge.issuer.name).includes(badge.attributed_to);
  return (
    <li className="sr-certificate" data-testid={id ?? "badge"}>
      <div className="sr-line">
        <strong>{address ? <Link href={address}>{title}</Link> : title}</strong>
        <Chip tone={tone} icon={icon} id={badge.trusted ? "badge-trusted" : `badge-${badge.status}`}>
          {t(statusKey(badge))}
        </Chip>
      </div>
      <Subline>{joinParts(text.goods(badge), text.period(badge))}</Subline>
      <Signer issuer={badge.issuer} />
      {isOther && <Subline>{t(`badges.attributed.${badge.kind}`, { name: badge.attributed_to })}</Subline>}
      {badge.note && <Paragraph>{badge.note}</Paragraph>}
      {children}
    </li>
  );
}

export function BadgeList({ badges }: { badges: Badge[] }) {
  if (!badges.length) return null;
  return (
    <PlainList>
      {badges.map((badge, n) => (
        <BadgeLine key={n} badge={badge} />
      ))}
    </PlainList>
  );
}

/** All badges of a product, lot or item, or that of a certificate. */
export function Badges({ subject }: { subject: string }) {
  const { data, error } = useBadges(subject);
  return error ? <ErrorBanner error={error} /> : <BadgeList badges={data?.badges ?? []} />;
}

/** For a table's cell: the first trusted standard of a listing, and how many more it has. */
export function TrustedStandards({ listing }: { listing: string }) {
  const { t, f } = useLocale();
  const text = useBadgeText();
  const { data, error } = useBadges(listing);
  const badges = data?.badges ?? [];
  const [first] = badges;
  if (error) return t("badges.status.unknown");
  if (!first) return null;
  const [tone, icon] = TRUSTED_STYLE;
  const describe = (one: Badge) =>
    joinParts(text.title(one), text.goods(one), f.local(one.issuer.name), text.period(one));
  const product = listing.replace(/^listing:/, "product:");
  const isForSomeLots = first.goods.every(({ subject }) => subject !== product);
  return (
    <span className="sr-cell-chips">
      <Chip tone={tone} icon={icon} title={badges.map(describe).join("\n")} id="badge-trusted">
        {isForSomeLots ? f.pair(t("badges.some-lots"), text.title(first)) : text.title(first)}
      </Chip>
      {badges.length > 1 && <span className="sr-soft">+{badges.length - 1}</span>}
    </span>
  );
}
