// Shows whether goods are conforming: the chips, and the warning before they are shipped.

import { IconAlertTriangle, IconCheck, IconCircleDashed, IconClock, IconQuestionMark } from "@tabler/icons-react";
import type { ConformityQuery, GoodsRequirement, MarketConformity } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Banner, Link, PlainList } from "../../../components/Blocks";
import { Chip } from "../../../components/Chip";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { currentTime } from "../../../shared/time/clock";

const MAX_WARNINGS = 6;

export const needsAttention = ({ state }: GoodsRequirement) => state !== "valid" && state !== "exempt";
export const isExpiring = (market: MarketConformity) =>
  market.requirements.some(({ state }) => state === "expiring" || state === "upcoming");

export function useConformityText() {
  const { t, f } = useLocale();
  const state = ({ state, day }: GoodsRequirement) => {
    // What has expired on arrival may still be valid today.
    const isAhead = state === "expired" && day !== null && new Date(day) > currentTime();
    const key = state === "valid" && day ? "until" : `state.${isAhead ? "expiring" : state}`;
    return t(`conformity.${key}`, { day: f.date(day) });
  };
  return {
    state,
    market: (name: string) => t(`conformity.market.${name}`, { defaultValue: name }),
    /** The requirements that need attention; those in the same state are named together. */
    problems(market: MarketConformity): string {
      const open = market.requirements.filter(needsAttention);
      const names = (text: string) => open.filter((one) => state(one) === text).map((one) => f.local(one.name));
      return [...new Set(open.map(state))].map((text) => f.pair(text, f.list(names(text)))).join(" · ");
    },
  };
}

export function ConformityChip({ market }: { market: MarketConformity }) {
  const { t, f } = useLocale();
  const text = useConformityText();
  const isVouched = market.requirements.every(({ state, vouched }) => vouched || state === "upcoming");
  const status = market.status === "conforming" && !isVouched ? "declared" : market.status;
  const looks = {
    declared: isExpiring(market) ? (["late", IconClock] as const) : (["unverified", IconCircleDashed] as const),
    conforming: isExpiring(market) ? (["late", IconClock] as const) : (["confirmed", IconCheck] as const),
    "not-conforming": ["refused", IconAlertTriangle] as const,
    "not-assessed": ["unverified", IconQuestionMark] as const,
  };
  const [tone, icon] = looks[status];
  return (
    <Chip
      tone={tone}
      icon={icon}
      title={status === "declared" ? t("conformity.declared-why") : undefined}
      id={`conformity-${market.market}`}
    >
      {f.pair(text.market(market.market), t(`conformity.status.${status}`))}
    </Chip>
  );
}

/** Names the goods whose certificates are missing, or end by the day of the query or soon after. */
export function ConformityWarning({ query }: { query: ConformityQuery }) {
  const { t, f } = useLocale();
  const text = useConformityText();
  const { data } = useCall({ call: "conformity", query }, { enabled: query.subjects.length > 0 });
  const all = (data?.goods ?? []).flatMap((goods) =>
    goods.markets.map((market) => ({ goods, market, problems: text.problems(market) })),
  );
  // Lots of one product mostly share their problems.
  const distinct = new Map(all.filter((one) => one.problems).map((one) => [one.goods.product + one.problems, one]));
  const [first] = distinct.values();
  if (!data || !first) return null;
  const shown = [...distinct.values()].slice(0, MAX_WARNINGS);
  const title = t("conformity.warning", { market: text.market(first.market.market), day: f.date(data.day) });
  return (
    <Banner tone="late" title={title} id="conformity-warning">
      <PlainList>
        {[...new Set(shown.map((one) => one.problems))].map((problems) => (
          <li key={problems}>
            {shown
              .filter((one) => one.problems === problems)
              .map(({ goods }, n) => (
                <span key={goods.product}>
                  {n > 0 && " · "}
                  <Link href={subjectUrl(goods.product)}>{f.local(goods.name) || goods.number}</Link>
                </span>
              ))}{" "}
            {problems}
          </li>
        ))}
      </PlainList>
      {distinct.size > MAX_WARNINGS && t("conformity.more", { count: distinct.size - MAX_WARNINGS })}
    </Banner>
  );
}
