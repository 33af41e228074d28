// Lists the documents attached to records, with their readers, transfer status and a button to save a copy.

import { Button, Progress, TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { IconDownload, IconFile, IconFileTypePdf, IconPhoto } from "@tabler/icons-react";
import { useState } from "react";
import { errorMessage } from "../../api/errors";
import type { DocumentLine, ReviewDocument, UserError } from "../../api/generated";
import { useCallMutation } from "../../api/hooks";
import { ButtonRow, Hint, Link, Paragraph, SecondaryButton, Soft, SubmitForm, Warning } from "../../components/Blocks";
import { useLocale } from "../format/format";
import { recordUrl } from "../navigation/route";

/** The icon for a media type. */
export function FileTypeIcon({ type }: { type: string }) {
  const TypeIcon = type === "application/pdf" ? IconFileTypePdf : type.startsWith("image/") ? IconPhoto : IconFile;
  return <TypeIcon size={18} stroke={1.5} aria-hidden="true" />;
}

/** Joins company names as a list in the user's language. */
function useJoinNames() {
  const { f } = useLocale();
  return (names: DocumentLine["readers"]) =>
    new Intl.ListFormat(f.language, { type: "conjunction" }).format(names.map((name) => f.local(name)).filter(Boolean));
}

/** Translates why a transfer failed or was rejected, whether the peer or our own check reported it. */
function useTransferErrorText() {
  const { t } = useLocale();
  return (error: UserError) => {
    const keys = [`errors.${error.code}`, `refusals.${error.code}`, "errors.other"];
    return t(keys, { ...error.values, code: error.code });
  };
}

/** The delivery status of a document we sent. */
function DeliveryProgress({ doc }: { doc: DocumentLine }) {
  const { t } = useLocale();
  const joinNames = useJoinNames();
  const errorText = useTransferErrorText();
  return (
    <>
      {doc.fetched_by.length > 0 && (
        <Paragraph>{t("documents.fetched", { names: joinNames(doc.fetched_by) })}</Paragraph>
      )}
      {doc.shown_to.length > 0 && (
        <p className="sr-tight sr-soft">{t("documents.shown", { names: joinNames(doc.shown_to) })}</p>
      )}
      {doc.fetched_by.length + doc.shown_to.length === 0 && !doc.refused && (
        <p className="sr-tight sr-soft">{t(doc.stored ? "documents.stored" : "documents.unsent")}</p>
      )}
      {doc.refused && <Warning>{t("documents.refused", { why: errorText(doc.refused) })}</Warning>}
    </>
  );
}

/** The download progress of a peer's document. */
function DownloadProgress({ doc }: { doc: DocumentLine }) {
  const { t, f } = useLocale();
  const errorText = useTransferErrorText();
  const statusText =
    doc.standing === "coming"
      ? t("documents.coming", { have: f.bytes(doc.have), of: f.bytes(doc.of) })
      : t("documents.awaited");
  return (
    <>
      <div className="sr-doc-progress">
        <Progress.Root>
          <Progress.Section
            value={doc.of ? (doc.have / doc.of) * 100 : 0}
            aria-label={t("documents.progress", { name: doc.name })}
          />
        </Progress.Root>
        <Soft>{statusText}</Soft>
      </div>
      {doc.failed && <p className="sr-warn sr-tight">{t("documents.failed", { why: errorText(doc.failed) })}</p>}
    </>
  );
}

/** Decrypts the document and saves it to a path the user chooses. */
function SaveDocumentButton({ doc }: { doc: DocumentLine }) {
  const { t } = useLocale();
  const [open, setOpen] = useState(false);
  const [to, setTo] = useInputState("");
  const mutation = useCallMutation<"document-save">(() => setOpen(false));
  const save = () => {
    mutation.mutate({ call: "document-save", record: doc.record, place: doc.place, to: to.trim() || null });
  };
  if (!open) {
    return (
      <ButtonRow>
        <SecondaryButton
          leftSection={<IconDownload size={14} />}
          aria-label={t("documents.save-name", { name: doc.name })}
          onClick={() => {
            mutation.reset();
            setOpen(true);
          }}
          data-testid={`document-save-${doc.place}`}
        >
          {t("documents.save")}
        </SecondaryButton>
        {mutation.isSuccess && (
          <span className="sr-doc-saved" role="status" data-testid="document-saved">
            {t("documents.saved", { path: mutation.data.path ?? mutation.data.name })}
          </span>
        )}
      </ButtonRow>
    );
  }
  return (
    <SubmitForm className="sr-doc-save" onSubmit={save} noValidate>
      <TextInput
        label={t("documents.save-to")}
        value={to}
        onChange={setTo}
        error={mutation.isError ? errorMessage(t, mutation.error) : undefined}
        autoComplete="off"
        spellCheck={false}
        autoFocus
        onKeyDown={(event) => {
          if (event.key !== "Escape") return;
          event.stopPropagation();
          setOpen(false);
        }}
        data-testid="document-to"
      />
      <ButtonRow>
        <Button type="submit" size="compact-sm" loading={mutation.isPending} data-testid="document-save-do">
          {t("documents.save-do")}
        </Button>
        <SecondaryButton onClick={() => setOpen(false)}>{t("documents.save-not")}</SecondaryButton>
      </ButtonRow>
    </SubmitForm>
  );
}

/** A document's icon, name and size. */
function DocumentName({ doc }: { doc: Pick<ReviewDocument, "name" | "media_type" | "size"> }) {
  const { f } = useLocale();
  return (
    <span className="sr-doc-name">
      <FileTypeIcon type={doc.media_type} />
      <strong>{doc.name}</strong>
      <small className="sr-soft" title={doc.media_type}>
        {f.bytes(doc.size)}
      </small>
    </span>
  );
}

/** The files of a note, whose heading already says who wrote and who reads it. */
export function NoteFiles({ documents }: { documents: DocumentLine[] }) {
  return documents.map((doc) => (
    <div key={`${doc.record} ${doc.place}`} className="sr-doc-row sr-doc" data-testid="note-file">
      <DocumentName doc={doc} />
      {doc.standing === "here" ? <SaveDocumentButton doc={doc} /> : <DownloadProgress doc={doc} />}
    </div>
  ));
}

function DocumentItem({ doc, linked }: { doc: DocumentLine; linked?: boolean }) {
  const { t, f } = useLocale();
  const joinNames = useJoinNames();
  return (
    <li className="sr-doc" data-testid={`document-${doc.place}`}>
      <DocumentName doc={doc} />
      <Hint>
        {doc.mine ? t("documents.ours") : t("documents.from", { name: f.local(doc.author) })}
        {" · "}
        {t("documents.readers", { names: joinNames(doc.readers) })}
        {linked && (
          <>
            {" · "}
            <Link href={recordUrl(doc.record)}>{t("documents.record")}</Link>
          </>
        )}
      </Hint>
      {doc.mine ? <DeliveryProgress doc={doc} /> : doc.standing !== "here" && <DownloadProgress doc={doc} />}
      {doc.standing === "here" && <SaveDocumentButton doc={doc} />}
    </li>
  );
}

/** A list of documents. With `linked`, each links to the record that references it. */
export function DocumentList(props: { documents: DocumentLine[]; linked?: boolean }) {
  return (
    <ul className="sr-plain sr-docs">
      {props.documents.map((line) => (
        <DocumentItem key={`${line.record} ${line.place}`} doc={line} linked={props.linked} />
      ))}
    </ul>
  );
}

/** The documents attached to a record that is not signed yet. */
export function AttachmentPreview(props: { documents: ReviewDocument[] }) {
  const { t } = useLocale();
  const joinNames = useJoinNames();
  return (
    <ul className="sr-plain sr-docs" data-testid="review-documents">
      {props.documents.map((document, n) => (
        <li key={n} className="sr-doc">
          <DocumentName doc={document} />
          <Hint>
            {document.readers.length
              ? t("documents.readers", { names: joinNames(document.readers) })
              : t("notes.internal-why")}
          </Hint>
        </li>
      ))}
    </ul>
  );
}
