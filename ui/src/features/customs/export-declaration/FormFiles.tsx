// The buttons that save an export declaration as a PDF and as a sheet for the broker.

import { IconDownload } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import type { DeclarationInput } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";

/** `subject` is a filing, or a shipment with the `input` so far. */
export function FormFiles({
  subject,
  isMain,
  input,
}: {
  subject: string;
  isMain?: boolean;
  input?: () => DeclarationInput;
}) {
  const { t } = useTranslation();
  const file = useCallMutation<"declaration-file">(({ name, content }) => saveFile(name, content));
  return (
    <>
      {(["pdf", "xlsx"] as const).map((format) => (
        <Action
          place="files"
          key={format}
          isMain={isMain && format === "xlsx"}
          leftSection={<IconDownload size={14} />}
          loading={file.isPending && file.variables?.format === format}
          onClick={() => file.mutate({ call: "declaration-file", subject, input: input?.() ?? null, format })}
          data-testid={`declaration-${format}`}
        >
          {t(`declaration.files.${format}`)}
        </Action>
      ))}
      <ErrorBanner error={file.error} />
    </>
  );
}
