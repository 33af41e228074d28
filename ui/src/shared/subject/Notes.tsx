// The notes and files on a subject, each internal or shared, and the form that adds one.

import { Button, Checkbox, Textarea } from "@mantine/core";
import { useState } from "react";
import type { AttachedFile, NoteLine, NotesPage } from "../../api/generated";
import { useCall, useRefreshingMutation } from "../../api/hooks";
import { ButtonRow, Hint, PlainList, QuietButton, Soft, SubmitForm } from "../../components/Blocks";
import { OptionalSection } from "../../components/OptionalSection";
import { ErrorBanner } from "../errors/CallStatus";
import { NoteFiles } from "../files/Documents";
import { FilePicker } from "../form/Attachments";
import { joinParts, useLocale } from "../format/format";
import { useSession } from "../session/session";
import "./conversation.css";

interface NoteInput {
  text: string;
  files: AttachedFile[];
  shared: boolean;
}
const BLANK: NoteInput = { text: "", files: [], shared: false };
/** Input that was not saved, by subject, so that it survives navigation. */
const unsaved = new Map<string, NoteInput>();
/** Another firm's note arrives without a change to the subject. */
const POLL_MS = 5_000;

function NoteActions({ subject, note }: { subject: string; note: NoteLine }) {
  const { t } = useLocale();
  const mutation = useRefreshingMutation<"note-share" | "note-remove">();
  const [confirming, setConfirming] = useState(false);
  const run = (call: "note-share" | "note-remove") =>
    !mutation.isPending && mutation.mutate({ call, subject, note: note.id });
  return (
    <>
      <ButtonRow>
        {(!note.shared || note.unreached) && (
          <QuietButton size="compact-xs" onClick={() => run("note-share")} data-testid="note-share">
            {t("notes.share")}
          </QuietButton>
        )}
        <QuietButton
          size="compact-xs"
          onClick={() => (confirming ? run("note-remove") : setConfirming(true))}
          data-testid="note-remove"
        >
          {t(confirming ? "notes.remove-sure" : "notes.remove")}
        </QuietButton>
      </ButtonRow>
      <ErrorBanner error={mutation.error} />
    </>
  );
}

function NoteItem({ subject, note }: { subject: string; note: NoteLine }) {
  const { t, f } = useLocale();
  const { locked, party } = useSession();
  const isFromIssuer = !note.mine && subject.startsWith("certificate:") && !subject.includes(party ?? "");
  const audience = t(note.shared ? "notes.shared" : "notes.internal");
  return (
    <li className="sr-message" data-testid="note">
      <Soft>{joinParts(note.mine ? audience : f.local(note.author), note.clerk, f.stamp(note.at))}</Soft>
      {note.text !== "" && <p>{note.text ?? t("notes.not-here")}</p>}
      <NoteFiles documents={note.documents} />
      {note.unreached && (
        <Hint>{t("notes.unreached", { names: f.list(note.unreached.map((name) => f.local(name))) })}</Hint>
      )}
      {isFromIssuer && note.documents.length > 0 && <Hint>{t("notes.pass-on")}</Hint>}
      {note.mine && !locked && <NoteActions subject={subject} note={note} />}
    </li>
  );
}

function NoteForm({ subject, page }: { subject: string; page: NotesPage }) {
  const { t, f } = useLocale();
  const { sample } = useSession();
  const [input, setInput] = useState(unsaved.get(subject) ?? BLANK);
  const mutation = useRefreshingMutation<"note-add">();
  const change = (changed: Partial<NoteInput>) => {
    const next = { ...(unsaved.get(subject) ?? BLANK), ...changed };
    unsaved.set(subject, next);
    setInput(next);
  };
  const { text, files, shared } = input;
  const save = () => {
    const attached = files.map((file) => file.id);
    mutation.mutate({ call: "note-add", subject, text, attached, shared }, { onSuccess: () => change(BLANK) });
  };
  const names = f.list(page.readers.map((name) => f.local(name)));
  return (
    <SubmitForm className="sr-message-form" onSubmit={save}>
      <Textarea
        aria-label={t("notes.text")}
        placeholder={t("notes.text")}
        rows={2}
        value={text}
        onChange={(event) => change({ text: event.currentTarget.value })}
        data-testid="note-text"
      />
      {!sample && <FilePicker attachments={files} set={(next) => change({ files: next })} />}
      {(text.trim() !== "" || files.length > 0) && (
        <>
          <Checkbox
            label={names ? t("notes.share-with", { names }) : t("notes.share-with-partner")}
            checked={shared}
            onChange={(event) => change({ shared: event.currentTarget.checked })}
            data-testid="note-shared"
          />
          <Hint>{t(shared ? "notes.shared-why" : "notes.internal-why")}</Hint>
          <ButtonRow>
            <Button type="submit" size="sm" loading={mutation.isPending} data-testid="note-save">
              {t("notes.save")}
            </Button>
          </ButtonRow>
        </>
      )}
      <ErrorBanner error={mutation.error} />
    </SubmitForm>
  );
}

export function NotesSection({ subject }: { subject: string }) {
  const { t } = useLocale();
  const { locked, shared } = useSession();
  const { data } = useCall({ call: "notes", subject }, shared ? { pollMs: POLL_MS } : {});
  if (!data || (locked && data.notes.length === 0)) return null;
  const { text, files } = unsaved.get(subject) ?? BLANK;
  const isEmpty = data.notes.length === 0 && text === "" && files.length === 0;
  return (
    <OptionalSection key={subject} isEmpty={isEmpty} title={t("notes.title")} id="notes">
      <PlainList>
        {data.notes.map((note) => (
          <NoteItem key={note.id} subject={subject} note={note} />
        ))}
      </PlainList>
      {!locked && <NoteForm subject={subject} page={data} />}
    </OptionalSection>
  );
}
