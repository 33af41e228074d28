// Takes the concerns about a filing's goods off Home once somebody has dealt with them.

import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, Paragraph, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";

export function SettleConcerns({ filing, hasReleased }: { filing: string; hasReleased: boolean }) {
  const { t, f } = useLocale();
  const { data, error } = useCall({ call: "filing-concerns", filing });
  const mutation = useRefreshingMutation<"filing-concerns-settle">();
  if (!data?.filings) return <ErrorBanner error={error} />;
  const settle = (alike: boolean) => mutation.mutate({ call: "filing-concerns-settle", filing, alike });
  return (
    <div>
      {hasReleased && <Paragraph>{t("customs.after-release")}</Paragraph>}
      <ButtonRow>
        <SecondaryButton loading={mutation.isPending} onClick={() => settle(false)} data-testid="concerns-settle">
          {t("customs.concerns-settle")}
        </SecondaryButton>
        {data.filings > 1 && (
          <SecondaryButton disabled={mutation.isPending} onClick={() => settle(true)} data-testid="concerns-settle-all">
            {t("customs.concerns-settle-all", { number: f.number(data.filings) })}
          </SecondaryButton>
        )}
      </ButtonRow>
      <Hint>{t("customs.concerns-settle-why")}</Hint>
      <ErrorBanner error={mutation.error} />
    </div>
  );
}
