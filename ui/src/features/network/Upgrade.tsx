// Announces a newer rule set, shows the validators' approvals so far and lets the operator approve it.

import { Button } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useTranslation } from "react-i18next";
import type { NetworkPage } from "../../api/generated";
import { useCallMutation } from "../../api/hooks";
import { Banner, Paragraph } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/CallStatus";

export function RulesUpgradeBanner(props: { page: NetworkPage }) {
  const { t } = useTranslation();
  const client = useQueryClient();
  const approve = useCallMutation<"approve-rules">(() => client.invalidateQueries());
  const { rules, quorum, height } = props.page;
  if (height === 0 || rules.current >= rules.newest) return null;
  const sets = { current: rules.current, newest: rules.newest };
  return (
    <Banner tone="signed" title={t("network.upgrade-title", sets)} id="upgrade">
      <Paragraph>{t("network.upgrade-why", sets)}</Paragraph>
      {rules.approving_weight !== null && (
        <Paragraph>
          {rules.approved && `${t("network.upgrade-approved")} `}
          {t("network.upgrade-progress", { weight: rules.approving_weight, needed: quorum.needed })}
        </Paragraph>
      )}
      {rules.can_approve && (
        <Button
          size="xs"
          variant="default"
          loading={approve.isPending}
          onClick={() => approve.mutate({ call: "approve-rules" })}
          data-testid="approve-rules"
        >
          {t("network.upgrade-approve", sets)}
        </Button>
      )}
      <ErrorBanner error={approve.error} />
    </Banner>
  );
}
