// Buttons that open the form of a record kind, labelled with its action.

import { Button, type ButtonProps, Menu } from "@mantine/core";
import { IconChevronDown } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import { SecondaryButton } from "../components/Blocks";
import { openForm } from "./form/open";
import { useRoute } from "./route";
import { WhenUnlocked } from "./Unlock";

export function OpenFormButton({ kind, ...rest }: ButtonProps & { kind: string }) {
  const { t } = useTranslation();
  return (
    <Button onClick={() => openForm(kind)} {...rest}>
      {t(`actions.${kind}`)}
    </Button>
  );
}

/** The main action of a list page, unless a row is open beside the list with its own. */
export function CreateButton(props: { kind: string }) {
  const variant = useRoute().query.has("open") ? "default" : "filled";
  return <OpenFormButton size="sm" variant={variant} data-testid="new" {...props} />;
}

/** The action of an empty list. The head of the page has it as the main button. */
export const CreateFirstButton = (props: { kind: string }) => (
  <WhenUnlocked>
    <OpenFormButton variant="default" {...props} />
  </WhenUnlocked>
);

/** The further actions of a list page. */
export function CreateMenu(props: { kinds: string[] }) {
  const { t } = useTranslation();
  return (
    <Menu position="bottom-end" shadow="md">
      <Menu.Target>
        <SecondaryButton size="sm" rightSection={<IconChevronDown size={14} />} data-testid="new-more">
          {t("common.more")}
        </SecondaryButton>
      </Menu.Target>
      <Menu.Dropdown>
        {props.kinds.map((kind) => (
          <Menu.Item key={kind} onClick={() => openForm(kind)} data-testid={`new-${kind}`}>
            {t(`actions.${kind}`)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
}
