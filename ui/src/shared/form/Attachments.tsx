// Attaches files to a record in a form. Files are uploaded one at a time and can be removed again.

import { Button, FileButton } from "@mantine/core";
import { IconPaperclip } from "@tabler/icons-react";
import { useRef, useState } from "react";
import { errorMessage } from "../../api/errors";
import type { AttachedFile } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { call } from "../../api/host";
import { Hint, SecondaryButton, Section, Warning } from "../../components/Blocks";
import { base64Of } from "../../components/FileDrop";
import { FileTypeIcon } from "../files/Documents";
import { useLocale } from "../format/format";
import { useSession } from "../session/session";
import { FIRST_PAGES } from "../signing/exchangePages";
import { Foldable } from "./MoreFields";

/** Limits on the bytes per file and the files per record. The core enforces them too. */
const MAX_FILE_BYTES = 47 * 1_048_576;
export const MAX_FILES = 8;

type UploadState = { busy: string | null; problem: string | null; notice: string | null };
const IDLE_UPLOAD: UploadState = { busy: null, problem: null, notice: null };

/** Uploads files in order and stops at the first failure. */
export function useAttachmentUpload(attachments: AttachedFile[], set: (next: AttachedFile[]) => void) {
  const { t } = useLocale();
  const [uploadState, setUploadState] = useState<UploadState>(IDLE_UPLOAD);
  const latest = useRef(attachments);
  latest.current = attachments;
  // The form may change during an upload.
  const latestSet = useRef(set);
  latestSet.current = set;
  const update = (next: AttachedFile[]) => {
    latest.current = next;
    latestSet.current(next);
  };
  const uploadOne = async (file: File): Promise<string | null> => {
    const { name } = file;
    if (file.size > MAX_FILE_BYTES)
      return errorMessage(t, { code: "documents.too-large", values: { value: name, expected: "47 MiB" } });
    if (latest.current.length >= MAX_FILES)
      return errorMessage(t, { code: "documents.too-many", values: { expected: String(MAX_FILES) } });
    let content: string;
    try {
      content = await base64Of(file);
    } catch {
      return t("documents.unreadable", { name });
    }
    try {
      update([...latest.current, await call({ call: "document-attach", name, media_type: file.type, file: content })]);
      return null;
    } catch (problem) {
      return errorMessage(t, problem);
    }
  };
  const upload = async (files: File[]) => {
    for (const file of files) {
      setUploadState({ ...IDLE_UPLOAD, busy: file.name });
      const problem = await uploadOne(file);
      setUploadState({
        ...IDLE_UPLOAD,
        problem,
        notice: problem === null ? t("documents.attached", { name: file.name }) : null,
      });
      if (problem !== null) return;
    }
  };
  const detach = (removed: AttachedFile) => {
    update(latest.current.filter((attachment) => attachment.id !== removed.id));
    setUploadState(IDLE_UPLOAD);
    // If this fails, the file is cleaned up after the next start.
    call({ call: "document-detach", id: removed.id }).catch(() => undefined);
  };
  return { uploadState, upload, detach };
}

export interface AttachmentsProps {
  attachments: AttachedFile[];
  set(next: AttachedFile[]): void;
}

/** The files of a form: for the record's counterparty, or else kept as an internal note. */
export function AttachmentsField({ audience, ...props }: AttachmentsProps & { audience: "counterparty" | "internal" }) {
  const { t } = useLocale();
  const { sample } = useSession();
  const exchange = useCall({ call: "desks", pages: FIRST_PAGES }, { enabled: audience === "counterparty" });
  // A solo ledger has no peer to send a document to.
  if (audience === "counterparty" ? !exchange.data || exchange.data.card === null : sample) return null;
  return (
    <Foldable name={t("documents.attach")} isEmpty={props.attachments.length === 0}>
      <Section title={t("documents.attach")} id="attach">
        <Hint>{t(audience === "counterparty" ? "documents.attach-why" : "notes.attach-why")}</Hint>
        <FilePicker {...props} />
      </Section>
    </Foldable>
  );
}

export function FilePicker({ attachments, set }: AttachmentsProps) {
  const { t, f } = useLocale();
  const { uploadState, upload, detach } = useAttachmentUpload(attachments, set);
  return (
    <div>
      <ul className="sr-plain sr-docs">
        {attachments.map((one) => (
          <li key={one.id} className="sr-doc sr-doc-row" data-testid="attached">
            <span className="sr-doc-name">
              <FileTypeIcon type={one.media_type} />
              <strong>{one.name}</strong>
              <small className="sr-soft">{f.bytes(one.size)}</small>
            </span>
            <SecondaryButton onClick={() => detach(one)} aria-label={t("documents.detach-name", { name: one.name })}>
              {t("documents.detach")}
            </SecondaryButton>
          </li>
        ))}
      </ul>
      <FileButton
        multiple
        onChange={upload}
        inputProps={{ "aria-label": t("documents.attach-do"), "data-testid": "attach-file" } as object}
      >
        {(button) => (
          <Button
            {...button}
            size="sm"
            variant="default"
            loading={uploadState.busy !== null}
            leftSection={<IconPaperclip size={14} />}
            data-testid="attach-do"
          >
            {t("documents.attach-do")}
          </Button>
        )}
      </FileButton>
      <p role="status" className="sr-soft sr-tight">
        {uploadState.busy !== null ? t("documents.attaching", { name: uploadState.busy }) : uploadState.notice}
      </p>
      {uploadState.problem !== null && (
        <Warning role="alert" data-testid="attach-problem">
          {uploadState.problem}
        </Warning>
      )}
    </div>
  );
}
