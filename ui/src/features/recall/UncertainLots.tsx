// Asks whether a recall is to include the lots that may hold its goods.

import { Stack } from "@mantine/core";
import type { ImpactGap, RecallHoldings } from "../../api/generated";
import { useRefreshingMutation } from "../../api/hooks";
import { ButtonRow, Hint, Link, SecondaryButton, Warning } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/errors/CallStatus";
import { useLocale } from "../../shared/format/format";
import { subjectUrl } from "../../shared/navigation/route";
import { WhenUnlocked } from "../../shared/session/Unlock";
import { ReleaseButton } from "./ReleaseButton";

export type IncludeLots = (lots: string[]) => void;

const isSameLot = ({ code }: ImpactGap) => code === "possibly-same-lot" || code === "not-marked";
const isMakingUnknown = ({ code }: ImpactGap) => code === "making-unknown";

export const isUncertainLot = (gap: ImpactGap) => isSameLot(gap) || isMakingUnknown(gap);

/** More lot numbers are folded. */
const MAX_UNFOLDED = 20;

export interface UncertainLotsProps {
  holdings: RecallHoldings;
  /** The id of the recall or notice, if it takes answers. */
  recall?: string;
  onInclude?: IncludeLots;
}

export function UncertainLots(props: UncertainLotsProps) {
  return (
    <>
      <SameLots {...props} />
      <UnknownMaking {...props} />
    </>
  );
}

/** One question for all, since a firm's whole opening stock may be among them. */
function UnknownMaking({ holdings, onInclude }: UncertainLotsProps) {
  const { t } = useLocale();
  const lots = holdings.gaps.filter(isMakingUnknown);
  const [first] = lots;
  if (!first) return null;
  return (
    <Stack gap="xs" mb="md" data-testid="recall-making-unknown">
      <Warning>{t("recall.making-unknown", { count: lots.length })}</Warning>
      <details open={lots.length <= MAX_UNFOLDED}>
        <summary>{t("recall.making-unknown-lots")}</summary>
        {lots.map((gap) => gap.number).join(", ")}
      </details>
      {onInclude && (
        <ButtonRow>
          <SecondaryButton onClick={() => onInclude(lots.map((gap) => gap.subject))}>
            {lots.length > 1 ? t("recall.include-all") : t("recall.include", { number: first.number })}
          </SecondaryButton>
        </ButtonRow>
      )}
    </Stack>
  );
}

function SameLots({ holdings: { gaps, excluded = [] }, recall, onInclude }: UncertainLotsProps) {
  const { t } = useLocale();
  const { mutate, error, isPending } = useRefreshingMutation<"recall-exclude">();
  const lots = gaps.filter(isSameLot);
  if (lots.length === 0 && excluded.length === 0) return null;
  const suspected = lots.filter(({ code }) => code === "possibly-same-lot").map((gap) => gap.subject);
  const excludeButton = (subjects: string[], label: string) =>
    recall && (
      <WhenUnlocked>
        <ReleaseButton
          id="recall-exclude"
          label={label}
          question={t("recall.exclude-question")}
          loading={isPending}
          onRelease={() => mutate({ call: "recall-exclude", id: recall, lots: subjects, excluded: true })}
        />
      </WhenUnlocked>
    );
  return (
    <Stack gap="sm" mb="md">
      <ErrorBanner error={error} />
      {lots.map(({ code, subject, number }) => (
        <div key={subject} data-testid="recall-uncertain">
          <Warning>
            {t(`impact.gap.${code}`, { number })} <Link href={subjectUrl(subject)}>{t("recall.open-lot")}</Link>
          </Warning>
          {onInclude && (
            <ButtonRow>
              <SecondaryButton onClick={() => onInclude([subject])} data-testid="recall-include">
                {t("recall.include", { number })}
              </SecondaryButton>
              {code === "possibly-same-lot" && excludeButton([subject], t("recall.exclude"))}
            </ButtonRow>
          )}
        </div>
      ))}
      {onInclude && lots.length > 1 && (
        <ButtonRow>
          <SecondaryButton onClick={() => onInclude(lots.map((gap) => gap.subject))}>
            {t("recall.include-all")}
          </SecondaryButton>
          {suspected.length > 1 && excludeButton(suspected, t("recall.exclude-all"))}
        </ButtonRow>
      )}
      {excluded.map(({ subject, number }) => (
        <div key={subject}>
          <Hint>
            {t("recall.excluded", { number })} <Link href={subjectUrl(subject)}>{t("recall.open-lot")}</Link>
          </Hint>
          {recall && (
            <WhenUnlocked>
              <SecondaryButton
                onClick={() => mutate({ call: "recall-exclude", id: recall, lots: [subject], excluded: false })}
              >
                {t("recall.notice-block")}
              </SecondaryButton>
            </WhenUnlocked>
          )}
        </div>
      ))}
    </Stack>
  );
}
