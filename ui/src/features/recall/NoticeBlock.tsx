// Says that a supplier's notice blocks its goods, and lets someone release them.

import type { RecallPage } from "../../api/generated";
import { useCallMutation } from "../../api/hooks";
import { ButtonRow, Hint, SecondaryButton } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/CallStatus";
import { useLocale } from "../../shared/format";
import { WhenUnlocked } from "../../shared/Unlock";

export function NoticeBlock({ page: { summary, holdings } }: { page: RecallPage }) {
  const { t } = useLocale();
  const { mutate, error, isPending } = useCallMutation<"recall-release">();
  const isReleased = summary.supplier?.released === true;
  const toggle = () => mutate({ call: "recall-release", notice: summary.id, released: !isReleased });
  return (
    <>
      <Hint>{t(isReleased ? "recall.notice-released" : "recall.notice-blocks")}</Hint>
      <ErrorBanner error={error} />
      {holdings.lots.every((lot) => lot.own) && (
        <WhenUnlocked>
          <ButtonRow>
            <SecondaryButton onClick={toggle} loading={isPending} data-testid="recall-release">
              {t(isReleased ? "recall.notice-block" : "recall.notice-release")}
            </SecondaryButton>
          </ButtonRow>
        </WhenUnlocked>
      )}
    </>
  );
}
