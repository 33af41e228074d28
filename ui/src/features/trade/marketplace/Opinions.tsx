// What verified buyers state about a seller or a listing: the quorum of each stance, the voices and the seller's reply.

import { IconFlag, IconThumbUp } from "@tabler/icons-react";
import type { OpinionStance, OpinionsPage, OpinionTally, VoiceCount } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import {
  ButtonRow,
  Hint,
  Link,
  Paragraph,
  PlainList,
  SecondaryButton,
  Section,
  Soft,
} from "../../../components/Blocks";
import { Chip } from "../../../components/Chip";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import type { Body } from "../../../shared/records/payload";
import { useSession } from "../../../shared/session/session";
import "./listings.css";

export const OPINION_KIND = "marketplace.opinion-stated";

const STANCES = {
  flag: { of: (tally: OpinionTally) => tally.flags, tone: "refused", icon: IconFlag },
  endorse: { of: (tally: OpinionTally) => tally.endorsements, tone: "confirmed", icon: IconThumbUp },
} as const;
type BuyersStance = keyof typeof STANCES;
const BUYERS_STANCES = Object.keys(STANCES) as BuyersStance[];

/** Whether other firms can be on this ledger. */
export function useHasMarket(): boolean {
  const { shared, sample } = useSession();
  return shared || sample;
}

/** The opinions of a subject; none on a firm's own ledger. */
export function useOpinions(about: string): OpinionsPage | undefined {
  return useCall({ call: "opinions", about }, { enabled: useHasMarket() }).data ?? undefined;
}

/** A chip for each stance that has reached its quorum. `ofSeller`: they are shown on one of the seller's listings. */
export function JointOpinions({ about, ofSeller }: { about: string; ofSeller?: boolean }) {
  const { t } = useLocale();
  const tally = useOpinions(about)?.tally;
  return BUYERS_STANCES.map((stance) => {
    const { of, tone, icon } = STANCES[stance];
    if (!tally || of(tally).counted < tally.quorum) return null;
    return (
      <Chip key={stance} tone={tone} icon={icon} id={`joint-${stance}`}>
        {t(`buyers.${stance}.${ofSeller ? "joint-seller" : "joint"}`, { count: of(tally).counted })}
      </Chip>
    );
  });
}

function Voices({ stance, count, quorum }: { stance: BuyersStance; count: VoiceCount; quorum: number }) {
  const { t, f } = useLocale();
  if (!count.total) return null;
  const { tone, icon } = STANCES[stance];
  const unlisted = count.total - count.voices.length;
  return (
    <div className="sr-voices" data-testid={`voices-${stance}`}>
      <Chip tone={count.counted >= quorum ? tone : "draft"} icon={icon}>
        {count.counted >= quorum
          ? t(`buyers.${stance}.joint`, { count: count.counted })
          : t(`buyers.${stance}.count`, { counted: count.counted, quorum })}
      </Chip>
      <PlainList>
        {count.voices.map((voice) => (
          <li key={voice.party} className={voice.status === "counts" ? undefined : "sr-soft"}>
            <div className="sr-line">
              <Link href={subjectUrl(`party:${voice.party}:self`)}>{f.local(voice.name)}</Link>
              <Soft>{f.day(voice.time)}</Soft>
              <Soft>{t(`buyers.status.${voice.status}`)}</Soft>
            </div>
            {voice.text && <Paragraph>{f.local(voice.text)}</Paragraph>}
          </li>
        ))}
      </PlainList>
      {unlisted > 0 && <Hint>{t("buyers.unlisted", { count: unlisted })}</Hint>}
    </div>
  );
}

/** The stances that we can take now. */
function openStances({ tally, own, order }: OpinionsPage, isSeller: boolean): OpinionStance[] {
  const hasVoices = !!tally && tally.flags.total + tally.endorsements.total > 0;
  const offered: OpinionStance[] = isSeller ? (hasVoices ? ["reply"] : []) : order ? BUYERS_STANCES : [];
  return own ? [...offered, "withdraw"] : offered;
}

/** The text that we have already stated with this stance. */
function statedText(tally: OpinionTally, stance: OpinionStance, us: string | null) {
  if (stance === "withdraw") return null;
  if (stance === "reply") return tally.reply?.text;
  return STANCES[stance].of(tally).voices.find((voice) => voice.party === us)?.text;
}

/** Shown once somebody has spoken, or we can. */
export function Opinions({ about }: { about: string }) {
  const { t, f } = useLocale();
  const { party, locked } = useSession();
  const page = useOpinions(about);
  if (!page) return null;
  const { tally, own, order } = page;
  const stances = locked ? [] : openStances(page, about.includes(`:${party}:`));
  if (!stances.length && !tally?.flags.total && !tally?.endorsements.total) return null;
  const label = (stance: OpinionStance) => {
    if (stance === own) return t("buyers.restate");
    const joins = stance in STANCES && tally && STANCES[stance as BuyersStance].of(tally).total > 0;
    return t(joins ? `buyers.${stance}.join` : `actions.${OPINION_KIND}.${stance}`);
  };
  const state = (stance: OpinionStance) => {
    const text = tally && statedText(tally, stance, party);
    const body = { about, stance, ...(stance in STANCES && { order }), ...(text && { text }) };
    openPrefilled(OPINION_KIND, body as Body, { about });
  };
  return (
    <Section title={t("buyers.opinions")} id="opinions">
      <Hint>{tally ? t("buyers.opinions-why", { quorum: tally.quorum }) : t("buyers.not-current")}</Hint>
      {tally && !page.current && <Hint>{t("buyers.not-current")}</Hint>}
      {tally &&
        BUYERS_STANCES.map((stance) => (
          <Voices key={stance} stance={stance} count={STANCES[stance].of(tally)} quorum={tally.quorum} />
        ))}
      {tally?.reply && (
        <blockquote className="sr-reply" data-testid="seller-reply">
          <Soft>{t("market.reply", { day: f.day(tally.reply.time) })}</Soft>
          <Paragraph>{f.local(tally.reply.text)}</Paragraph>
        </blockquote>
      )}
      <ButtonRow className="sr-actions sr-voices">
        {stances.map((stance) => (
          <SecondaryButton key={stance} onClick={() => state(stance)} data-testid={`opinion-${stance}`}>
            {label(stance)}
          </SecondaryButton>
        ))}
      </ButtonRow>
    </Section>
  );
}
