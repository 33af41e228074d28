// The buttons and the menu that open a bulk action for the selected shipments or for a train.

import { Menu } from "@mantine/core";
import { IconChevronDown } from "@tabler/icons-react";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { SecondaryButton } from "../../../components/Blocks";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { ACTION_NAMES, type ActionName } from "./actions";
import { BulkDialog } from "./BulkDialog";

interface ButtonsProps {
  /** The actions that have a button; the others are in the menu. */
  first: readonly ActionName[];
  /** Actions that cannot apply. */
  without?: readonly ActionName[];
  /** The prefix of the test ids. */
  id: string;
  size?: string;
  open(name: ActionName): void;
}

export function ActionButtons({ first, without = [], id, size = "compact-sm", open }: ButtonsProps) {
  const { t } = useTranslation();
  return (
    <WhenUnlocked>
      {first.map((name) => (
        <SecondaryButton key={name} size={size} onClick={() => open(name)} data-testid={`${id}-${name}`}>
          {t([`bulk.short.${name}`, `bulk.action.${name}`])}
        </SecondaryButton>
      ))}
      <Menu position="bottom-start" shadow="md">
        <Menu.Target>
          <SecondaryButton size={size} rightSection={<IconChevronDown size={14} />} data-testid={`${id}-more`}>
            {t("common.more")}
          </SecondaryButton>
        </Menu.Target>
        <Menu.Dropdown>
          {ACTION_NAMES.filter((name) => !first.includes(name) && !without.includes(name)).map((name) => (
            <Menu.Item key={name} onClick={() => open(name)} data-testid={`${id}-${name}`}>
              {t(`bulk.action.${name}`)}
            </Menu.Item>
          ))}
        </Menu.Dropdown>
      </Menu>
    </WhenUnlocked>
  );
}

/** For the selection bar of the board. */
export function BulkActions({ shipments, onSigned }: { shipments: string[]; onSigned?(): void }) {
  const [name, setName] = useState<ActionName | null>(null);
  return (
    <>
      <ActionButtons first={["depart", "arrive", "eta", "reroute"]} id="bulk" open={setName} />
      {name && <BulkDialog name={name} target={{ shipments }} onClose={() => setName(null)} onSigned={onSigned} />}
    </>
  );
}
