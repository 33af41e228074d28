// Connects the storage in which letters to and from the partners that we invite wait.

import { Button } from "@mantine/core";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { StorageSetting } from "../../../../api/generated";
import { useRefreshingMutation } from "../../../../api/hooks";
import { ButtonRow, Hint, SubmitForm } from "../../../../components/Blocks";
import { Dialog } from "../../../../shared/inputs/controls";
import { HelpTopic } from "../../../../shared/navigation/help";
import { initialValues, StorageFields, storageRequest } from "../../../../shared/storage/StorageFields";

interface StorageDialogProps {
  saved: StorageSetting | null;
  onConnected(): void;
  onClose(): void;
}

export function StorageDialog({ saved, onConnected, onClose }: StorageDialogProps) {
  const { t } = useTranslation();
  const [values, setValues] = useState(initialValues(saved));
  const connect = useRefreshingMutation<"partner-storage">(onConnected);
  const submit = () => connect.mutate({ call: "partner-storage", ...storageRequest(values) });
  return (
    <Dialog opened onClose={onClose} title={t("connections.storage")} size="lg" closeOnClickOutside={false}>
      <HelpTopic page="partners" />
      <SubmitForm className="sr-stack" onSubmit={submit} data-testid="letter-storage">
        <Hint>{t("connections.storage-why")}</Hint>
        <StorageFields isForLetters values={values} saved={saved} error={connect.error} onChange={setValues} />
        <ButtonRow>
          <Button type="submit" loading={connect.isPending} data-testid="letter-storage-connect">
            {t("website.ui.connect")}
          </Button>
        </ButtonRow>
      </SubmitForm>
    </Dialog>
  );
}
