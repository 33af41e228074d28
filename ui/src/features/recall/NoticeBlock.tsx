// Says that a supplier's notice blocks its goods, and lets someone release them.

import type { RecallPage } from "../../api/generated";
import { useRefreshingMutation } from "../../api/hooks";
import { ButtonRow, Hint, SecondaryButton } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/errors/CallStatus";
import { useLocale } from "../../shared/format/format";
import { WhenUnlocked } from "../../shared/session/Unlock";
import { ReleaseButton } from "./ReleaseButton";

export function NoticeBlock({ page: { summary, holdings } }: { page: RecallPage }) {
  const { t, f } = useLocale();
  const { mutate, error, isPending } = useRefreshingMutation<"recall-release">();
  const isReleased = summary.supplier?.released === true;
  const toggle = () => mutate({ call: "recall-release", notice: summary.id, released: !isReleased });
  return (
    <>
      <Hint>{t(isReleased ? "recall.notice-released" : "recall.notice-blocks")}</Hint>
      <ErrorBanner error={error} />
      {holdings.lots.every((lot) => lot.own) && (
        <WhenUnlocked>
          <ButtonRow>
            {isReleased ? (
              <SecondaryButton onClick={toggle} loading={isPending}>
                {t("recall.notice-block")}
              </SecondaryButton>
            ) : (
              <ReleaseButton
                id="recall-release"
                label={t("recall.notice-release")}
                question={t("recall.notice-release-question", { name: f.local(summary.supplier?.name) })}
                loading={isPending}
                onRelease={toggle}
              />
            )}
          </ButtonRow>
        </WhenUnlocked>
      )}
    </>
  );
}
