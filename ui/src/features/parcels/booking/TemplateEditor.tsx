// Reads a carrier's upload template, and has the meaning of its columns confirmed.

import { Button, Group, NativeSelect, TextInput } from "@mantine/core";
import { useState } from "react";
import type { BookingTemplate } from "../../../api/generated";
import { useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, QuietButton, SubmitForm } from "../../../components/Blocks";
import { base64Of, FileDrop } from "../../../components/FileDrop";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { HelpTopic } from "../../../shared/navigation/help";
import { Columns } from "./Columns";
import { Options } from "./Options";

const MAX_NAME = 60;
const FIRST_ROWS = Array.from({ length: 20 }, (_, at) => String(at + 2));

interface Props {
  saved: BookingTemplate | undefined;
  /** Of all saved templates. */
  names: string[];
  /** The parcel that serves as an example. */
  order: string;
  onClose(savedName?: string): void;
}

function useDraft(saved: BookingTemplate | undefined) {
  const [draft, setDraft] = useState(saved);
  const read = useCallMutation<"booking-template-read">();
  const readFile = async (file: File) => {
    const name = draft?.name ?? file.name.replace(/\.\w+$/, "").slice(0, MAX_NAME);
    read.mutate(
      { call: "booking-template-read", name, content: await base64Of(file) },
      { onSuccess: (next) => setDraft(next) },
    );
  };
  const headersOf = ({ columns }: BookingTemplate) => columns.map(({ header }) => header).join();
  /** What was chosen stays, unless the headers are now others. */
  const setFirstRow = (first_row: number) => {
    if (!draft || !read.variables) return;
    const onSuccess = (next: BookingTemplate) =>
      setDraft(headersOf(next) === headersOf(draft) ? { ...draft, head: next.head } : next);
    read.mutate({ ...read.variables, name: draft.name, first_row }, { onSuccess });
  };
  const set = (change: Partial<BookingTemplate>) => setDraft(draft && { ...draft, ...change });
  return { draft, set, readFile, setFirstRow, hasFile: !read.isIdle, error: read.error };
}

function Remove({ name, onDone }: { name: string; onDone(): void }) {
  const { t } = useLocale();
  const [isAsked, setAsked] = useState(false);
  const remove = useRefreshingMutation<"booking-template-remove">();
  const submit = () => remove.mutate({ call: "booking-template-remove", name }, { onSuccess: () => onDone() });
  return (
    <>
      <QuietButton onClick={isAsked ? submit : () => setAsked(true)} loading={remove.isPending}>
        {t(isAsked ? "booking.remove-sure" : "booking.remove", { name })}
      </QuietButton>
      <ErrorBanner error={remove.error} />
    </>
  );
}

export function TemplateEditor({ saved, names, order, onClose }: Props) {
  const { t } = useLocale();
  const { draft, set, readFile, setFirstRow, hasFile, error } = useDraft(saved);
  const save = useRefreshingMutation<"booking-template-save">();
  const isTaken = names.some((name) => name !== saved?.name && name.toLowerCase() === draft?.name.trim().toLowerCase());
  const submit = () => {
    if (draft)
      save.mutate({ call: "booking-template-save", template: draft }, { onSuccess: ({ name }) => onClose(name) });
  };
  return (
    <SubmitForm onSubmit={submit} className="sr-stack">
      <HelpTopic page="reference/parcels" />
      {!(draft && hasFile && !error) && (
        <FileDrop id="booking-file" title={t("booking.file-why")} button={t("booking.file")} onFile={readFile} />
      )}
      <ErrorBanner error={error} />
      {draft && (
        <>
          <Group grow align="start">
            <TextInput
              label={t("booking.name")}
              required
              maxLength={MAX_NAME}
              value={draft.name}
              error={isTaken && t("booking.name-taken")}
              onChange={(event) => set({ name: event.currentTarget.value })}
            />
            <NativeSelect
              label={t("booking.first-row")}
              data={FIRST_ROWS}
              disabled={!hasFile}
              value={String(draft.head.length + 1)}
              onChange={(event) => setFirstRow(Number(event.currentTarget.value))}
            />
          </Group>
          <Hint>{t("booking.columns-why")}</Hint>
          <Columns template={draft} order={order} set={(columns) => set({ columns })} />
          <Options template={draft} set={set} />
        </>
      )}
      <ErrorBanner error={save.error} />
      <ButtonRow>
        <Button type="submit" disabled={!draft || isTaken} loading={save.isPending} data-testid="booking-template-save">
          {t("booking.save-template")}
        </Button>
        <QuietButton onClick={() => onClose()}>{t("booking.cancel")}</QuietButton>
        {saved && <Remove name={saved.name} onDone={onClose} />}
      </ButtonRow>
    </SubmitForm>
  );
}
