// Lets a firm with web shops start a recall by choosing its risk.

import { Menu } from "@mantine/core";
import type { Detail } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

const KIND = "supply-chain.recalled";

export function ConsumerRecall({ detail }: { detail: Detail }) {
  const { t } = useLocale();
  const isAllowed = !useSession().locked && detail.actions.some((one) => one.kind === KIND && one.refused === null);
  const enabled = Boolean(useCall({ call: "shops" }, { enabled: isAllowed }).data?.length) && isAllowed;
  const templates = useCall({ call: "recall-templates" }, { enabled }).data;
  if (!enabled || !templates) return null;
  return (
    <Action
      place="more"
      data-testid="recall-for"
      items={templates.map(({ risk }) => (
        <Menu.Item key={risk} onClick={() => openPrefilled(KIND, { risk }, { about: detail.row.subject })}>
          {t(`recall.risk.${risk}`)}
        </Menu.Item>
      ))}
    >
      {t(`actions.${KIND}`)}
    </Action>
  );
}
