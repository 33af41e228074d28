// The last step of setting up a company: the recovery kit, and a second place for backups.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { useCall } from "../../../../api/hooks";
import { FormFoot, Lead, PageFrame, PageHead } from "../../../../components/Blocks";
import { DailyBackupSection, hasSecondPlace } from "../../../../shared/backup/DailyBackup";
import { QueryStatus } from "../../../../shared/errors/CallStatus";
import { routeUrl, useRoute } from "../../../../shared/navigation/route";
import { RecoveryKit } from "./RecoveryKit";

export function SafeguardsPage() {
  const { t } = useTranslation();
  const keys = useCall({ call: "keys" });
  const backup = useCall({ call: "daily-backup" }).data;
  const { query } = useRoute();
  const nextPages: Record<string, string> = {
    invite: routeUrl(["network"], { invite: "1" }),
    connect: routeUrl(["parties", "connect"], { held: query.get("held") }),
  };
  if (!keys.data) return <QueryStatus query={keys} />;
  const isDone = keys.data.kit !== null && backup !== undefined && hasSecondPlace(backup);
  return (
    <PageFrame layout="narrow">
      <PageHead title={t("safeguards.title")} />
      <Lead>{t("safeguards.lead")}</Lead>
      <RecoveryKit page={keys.data} canManage isFirst />
      <DailyBackupSection />
      <FormFoot>
        <Button
          component="a"
          href={nextPages[query.get("next") ?? ""] ?? routeUrl([])}
          variant={isDone ? "filled" : "default"}
          data-testid="safeguards-leave"
        >
          {t(isDone ? "safeguards.done" : "safeguards.later")}
        </Button>
      </FormFoot>
    </PageFrame>
  );
}
