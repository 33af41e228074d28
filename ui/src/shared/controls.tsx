// Controls with translated labels that several pages use.

import {
  ActionIcon,
  Button,
  type ButtonProps,
  CopyButton,
  PasswordInput,
  type PasswordInputProps,
} from "@mantine/core";
import { IconCheck, IconCopy, IconTrash } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";

export const MIN_PASSPHRASE_LENGTH = 8;

export function NewPassphraseInput(props: PasswordInputProps) {
  const { t } = useTranslation();
  return (
    <PasswordInput
      visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
      description={t("first.passphrase-why", { least: MIN_PASSPHRASE_LENGTH })}
      withAsterisk
      data-testid="field-passphrase"
      autoComplete="new-password"
      {...props}
    />
  );
}

/** Removes the entry at `index` of a list in a form. */
export function RemoveButton(props: { index: number; onClick(): void }) {
  const { t } = useTranslation();
  const label = t("forms.remove");
  return (
    <ActionIcon
      variant="subtle"
      color="gray"
      aria-label={`${label} ${props.index + 1}`}
      title={label}
      onClick={props.onClick}
    >
      <IconTrash size={16} />
    </ActionIcon>
  );
}

/** Copies `text` to the clipboard and confirms it. */
export function CopyTextButton({ text, label, ...rest }: ButtonProps & { text: string; label: string }) {
  const { t } = useTranslation();
  return (
    <CopyButton value={text}>
      {({ copied, copy }) => (
        <Button onClick={copy} leftSection={copied ? <IconCheck size={14} /> : <IconCopy size={14} />} {...rest}>
          {copied ? t("admission.copied") : label}
        </Button>
      )}
    </CopyButton>
  );
}
