// Announces a newer rule set, shows the validators' approvals so far and lets the operator approve it.

import { useTranslation } from "react-i18next";
import type { NetworkPage } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Banner, Paragraph, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";

const SCORING_RULE_SET = 5;

export function RulesUpgradeBanner(props: { page: NetworkPage }) {
  const { t } = useTranslation();
  const approve = useRefreshingMutation<"approve-rules">();
  const { rules, quorum, height } = props.page;
  if (height === 0 || rules.current >= rules.newest) return null;
  const sets = { current: rules.current, newest: rules.newest };
  return (
    <Banner tone="signed" title={t("network.upgrade-title", sets)} id="upgrade">
      <Paragraph>{t("network.upgrade-why", sets)}</Paragraph>
      {rules.current < SCORING_RULE_SET && <Paragraph>{t("network.upgrade-scoring")}</Paragraph>}
      {rules.approving_weight !== null && (
        <Paragraph>
          {rules.approved && `${t("network.upgrade-approved")} `}
          {t("network.upgrade-progress", { weight: rules.approving_weight, needed: quorum.needed })}
        </Paragraph>
      )}
      {rules.can_approve && (
        <SecondaryButton
          size="xs"
          loading={approve.isPending}
          onClick={() => approve.mutate({ call: "approve-rules" })}
          data-testid="approve-rules"
        >
          {t("network.upgrade-approve", sets)}
        </SecondaryButton>
      )}
      <ErrorBanner error={approve.error} />
    </Banner>
  );
}
