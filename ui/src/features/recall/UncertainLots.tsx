// Asks whether a recall is to include the lots that may hold its goods.

import { Stack } from "@mantine/core";
import type { ImpactGap } from "../../api/generated";
import { ButtonRow, Link, SecondaryButton, Warning } from "../../components/Blocks";
import { useLocale } from "../../shared/format";
import { subjectUrl } from "../../shared/route";

export type IncludeLots = (lots: string[]) => void;

export const isUncertainLot = ({ code }: ImpactGap) => code === "possibly-same-lot" || code === "not-marked";

export function UncertainLots({ gaps, onInclude }: { gaps: ImpactGap[]; onInclude?: IncludeLots }) {
  const { t } = useLocale();
  const lots = gaps.filter(isUncertainLot);
  if (lots.length === 0) return null;
  return (
    <Stack gap="sm" mb="md">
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
            </ButtonRow>
          )}
        </div>
      ))}
      {onInclude && lots.length > 1 && (
        <ButtonRow>
          <SecondaryButton onClick={() => onInclude(lots.map((gap) => gap.subject))}>
            {t("recall.include-all")}
          </SecondaryButton>
        </ButtonRow>
      )}
    </Stack>
  );
}
