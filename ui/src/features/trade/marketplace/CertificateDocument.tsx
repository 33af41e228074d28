// Attaches a document to a certificate with its hash, and checks whether a given file matches that hash.

import { Button, FileButton, Input } from "@mantine/core";
import { IconFileText } from "@tabler/icons-react";
import { useContext, useState } from "react";
import { useTranslation } from "react-i18next";
import { Hint, Warning } from "../../../components/Blocks";
import { useAttachmentUpload } from "../../../shared/form/Attachments";
import { FormAttachments } from "../../../shared/form/FormFiles";
import type { CustomField, CustomFieldProps } from "../../../shared/form/spec";
import { useSession } from "../../../shared/session/session";

/** The file's SHA-256 in hex. The library is loaded lazily; the browser's own digest exists only in secure contexts. */
async function hashFile(file: File): Promise<string> {
  const { sha256 } = await import("@noble/hashes/sha2.js");
  const bytes = sha256(new Uint8Array(await file.arrayBuffer()));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

function HashFileButton({ onHash, label, id }: { label: string; id: string; onHash(hash: string, file: File): void }) {
  const hashChosenFile = async (file: File | null) => file && onHash(await hashFile(file), file);
  return (
    <FileButton onChange={hashChosenFile} inputProps={{ "aria-label": label, "data-testid": `${id}-file` } as object}>
      {(button) => (
        <Button {...button} size="xs" variant="default" leftSection={<IconFileText size={14} />}>
          {label}
        </Button>
      )}
    </FileButton>
  );
}

function DocumentInput(props: CustomFieldProps) {
  const { t } = useTranslation();
  const [name, setName] = useState<string | null>(null);
  const hash = props.value as string | undefined;
  const { shared, sample } = useSession();
  const { attachments, set } = useContext(FormAttachments);
  const replace = (files: typeof attachments) =>
    set(files.filter((file) => file.name !== name || file === files.at(-1)));
  const { upload, uploadState } = useAttachmentUpload(attachments, replace);
  const isSent = shared && !sample;
  const choose = async (next: string, file: File) => {
    props.set(next);
    if (isSent) await upload([file]);
    setName(file.name);
  };
  return (
    <Input.Wrapper label={props.label} labelElement="div" data-testid={`field-${props.path}`}>
      <div className="sr-line">
        <HashFileButton id="document" label={t("market.document-choose")} onHash={choose} />
        {hash && <span title={hash}>{name ?? t("market.document-kept")}</span>}
      </div>
      <Hint>{t(isSent ? "market.document-sent" : "market.document-why")}</Hint>
      {uploadState.problem && <Warning role="alert">{uploadState.problem}</Warning>}
    </Input.Wrapper>
  );
}

export const documentField: CustomField = {
  Input: DocumentInput,
  parse: (value) => (value ? { value: String(value) } : {}),
  fill: (value) => value,
};

/** Lets the user check whether a file is the certificate's document. */
export function CompareDocument(props: { hash: string }) {
  const { t } = useTranslation();
  const [result, setResult] = useState<{ same: boolean; name: string } | null>(null);
  return (
    <div>
      <HashFileButton
        id="compare"
        label={t("market.document-compare")}
        onHash={(hash, { name }) => setResult({ same: hash === props.hash, name })}
      />
      <p role="status" className="sr-tight" data-testid="compared">
        {result && t(result.same ? "market.document-same" : "market.document-other", { name: result.name })}
      </p>
    </div>
  );
}
