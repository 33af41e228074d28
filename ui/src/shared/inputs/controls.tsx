// Controls with translated labels that several pages use.

import {
  Button,
  type ButtonProps,
  CopyButton,
  Modal,
  type ModalProps,
  PasswordInput,
  type PasswordInputProps,
} from "@mantine/core";
import { IconCheck, IconCopy, IconTrash } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../api/errors";
import type { UserError } from "../../api/generated";
import { IconButton, Link } from "../../components/Blocks";
import { useFocusReturnOnUnmount } from "../../components/focus";
import { ErrorBoundary } from "../errors/ErrorBoundary";
import { SaveNotice } from "../files/saving";
import { FoldContext } from "../form/MoreFields";
import { recordUrl } from "../navigation/route";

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
    <IconButton aria-label={`${label} ${props.index + 1}`} title={label} onClick={props.onClick}>
      <IconTrash size={16} />
    </IconButton>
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

/** A modal dialog. Its header has no role, so that it does not become a second page banner landmark. */
export function Dialog({ children, ...props }: ModalProps) {
  const { t } = useTranslation();
  useFocusReturnOnUnmount(props.opened);
  return (
    <Modal closeButtonProps={{ "aria-label": t("common.close") }} attributes={{ header: { role: "none" } }} {...props}>
      <ErrorBoundary>
        <FoldContext value={null}>{children}</FoldContext>
      </ErrorBoundary>
      <SaveNotice />
    </Modal>
  );
}

/** The error of a field that has no input of its own to show it. */
export function FieldError({ error }: { error: UserError | undefined }) {
  const { t } = useTranslation();
  return error && <p className="sr-field-error">{errorMessage(t, error)}</p>;
}

export function ProofLink(props: { record: string }) {
  const { t } = useTranslation();
  return <Link href={recordUrl(props.record)}>{t("records.see-proof")}</Link>;
}
