// Lets a firm with web shops start a recall by choosing its risk.

import { Menu } from "@mantine/core";
import { IconChevronDown } from "@tabler/icons-react";
import type { Detail } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { SecondaryButton } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format";
import { useSession } from "../../../shared/session";

const KIND = "supply-chain.recalled";

export function ConsumerRecall({ detail }: { detail: Detail }) {
  const { t } = useLocale();
  const isAllowed = !useSession().locked && detail.actions.some((one) => one.kind === KIND && one.refused === null);
  const enabled = Boolean(useCall({ call: "shops" }, { enabled: isAllowed }).data?.length) && isAllowed;
  const templates = useCall({ call: "recall-templates" }, { enabled }).data;
  if (!enabled || !templates) return null;
  return (
    <Menu position="bottom-end" shadow="md">
      <Menu.Target>
        <SecondaryButton size="sm" rightSection={<IconChevronDown size={14} />} data-testid="recall-for">
          {t(`actions.${KIND}`)}
        </SecondaryButton>
      </Menu.Target>
      <Menu.Dropdown>
        {templates.map(({ risk }) => (
          <Menu.Item key={risk} onClick={() => openPrefilled(KIND, { risk }, { about: detail.row.subject })}>
            {t(`recall.risk.${risk}`)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
}
