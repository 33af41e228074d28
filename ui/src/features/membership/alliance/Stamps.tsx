// Shows the difficulty of an open network's stamps and the operators' votes on it.

import type { StampStatus } from "../../../api/generated";
import { Facts, Hint, PlainList, SecondaryButton, Section } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { shortId, useLocale } from "../../../shared/format/format";

export function StampsSection({ stamps, mayVote }: { stamps: StampStatus; mayVote: boolean }) {
  const { t, f } = useLocale();
  const { difficulty } = stamps.votes.find((vote) => vote.difficulty !== stamps.difficulty) ?? stamps;
  return (
    <Section
      title={t("open.stamps")}
      id="stamps"
      actions={
        mayVote && (
          <SecondaryButton
            onClick={() => openPrefilled("alliance.difficulty-voted", { difficulty })}
            data-testid="difficulty-vote"
          >
            {t("actions.alliance.difficulty-voted")}
          </SecondaryButton>
        )
      }
    >
      <Hint>{t("open.stamps-why")}</Hint>
      <Facts
        items={[
          [t("fields.difficulty"), f.number(stamps.difficulty)],
          [t("open.cost"), t("open.cost-millis", { millis: f.number(stamps.millis) })],
        ]}
      />
      {stamps.votes.length > 0 && (
        <PlainList data-testid="difficulty-votes">
          {stamps.votes.map((vote) => (
            <li key={vote.party}>
              {t("open.vote-of", { name: f.local(vote.name) || shortId(vote.party), difficulty: vote.difficulty })}
            </li>
          ))}
        </PlainList>
      )}
    </Section>
  );
}
