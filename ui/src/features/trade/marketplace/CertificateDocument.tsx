// Attaches a document to a certificate by its hash, and checks whether a given file matches that hash.

import { Button, FileButton, Input } from "@mantine/core";
import { IconFileText } from "@tabler/icons-react";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { Hint } from "../../../components/Blocks";
import type { CustomField, CustomFieldProps } from "../../../shared/form/spec";

/** The file's SHA-256 in hex. The library is loaded lazily; the browser's own digest exists only in secure contexts. */
async function hashFile(file: File): Promise<string> {
  const { sha256 } = await import("@noble/hashes/sha2.js");
  const bytes = sha256(new Uint8Array(await file.arrayBuffer()));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

function HashFileButton({
  onHash,
  label,
  id,
}: {
  label: string;
  id: string;
  onHash(hash: string, name: string): void;
}) {
  const hashChosenFile = async (file: File | null) => file && onHash(await hashFile(file), file.name);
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
  return (
    <Input.Wrapper label={props.label} labelElement="div" data-testid={`field-${props.path}`}>
      <div className="sr-line">
        <HashFileButton
          id="document"
          label={t("market.document-choose")}
          onHash={(next, file) => {
            setName(file);
            props.set(next);
          }}
        />
        {hash && <span title={hash}>{name ?? t("market.document-kept")}</span>}
      </div>
      <Hint>{t("market.document-why")}</Hint>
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
        onHash={(hash, name) => setResult({ same: hash === props.hash, name })}
      />
      <p role="status" className="sr-tight" data-testid="compared">
        {result && t(result.same ? "market.document-same" : "market.document-other", { name: result.name })}
      </p>
    </div>
  );
}
