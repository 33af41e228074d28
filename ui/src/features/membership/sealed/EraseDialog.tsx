// Shows what erasing a person destroys and who holds copies, and erases once the user confirms.

import { Button, Checkbox, Stack } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import type { ContactPerson, ErasurePreview, Mention } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { FormFoot, Hint, Paragraph, PlainList, QuietButton, Warning } from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { displayNumber, joinParts, useLocale } from "../../../shared/format/format";
import { isToken } from "../../../shared/format/sealed";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { navigate } from "../../../shared/navigation/route";

interface Person {
  subject: string;
  /** The name of a contact person; without it the partner itself is erased. */
  contact?: string;
  /** Which of several contact persons of that name. */
  person?: ContactPerson;
}

/** A sealed text is listed for each subject that has it, and is destroyed in all of them or in none. */
const choiceOf = ({ field }: Mention) => (isToken(field.name) ? field.name : field.record + field.name);

function MentionChoice(props: { mention: Mention; checked: boolean; onChange(checked: boolean): void }) {
  const { t, f } = useLocale();
  const { row, text, retained, readers } = props.mention;
  const about = row && `${t(`types.${row.type}`, row.type)} ${displayNumber(row) || f.local(row.name)}`;
  return (
    <Checkbox
      label={joinParts(about, text)}
      description={joinParts(retained && t("erasure.mention-retained"), f.list(readers.map((name) => f.local(name))))}
      checked={props.checked}
      onChange={(event) => props.onChange(event.currentTarget.checked)}
    />
  );
}

function Confirmation({ preview, person, onClose }: { preview: ErasurePreview; person: Person; onClose(): void }) {
  const { t, f } = useLocale();
  const client = useQueryClient();
  const [chosen, setChosen] = useState<Record<string, boolean>>({});
  const isChosen = (mention: Mention) => chosen[choiceOf(mention)] ?? !mention.retained;
  const erase = useCallMutation<"erase">(() => {
    navigate(["parties", "erasures"]);
    // Cached pages hold the person too.
    client.resetQueries({ predicate: (query) => query.queryKey[0] !== "session" });
  });
  const mentions = preview.mentions.filter(isChosen).map((mention) => mention.field);
  const holders = f.list(preview.holders.map((name) => f.local(name)));
  return (
    <Stack gap={10} data-testid="erase-preview">
      <Paragraph>{t("erasure.destroyed", { versions: f.number(preview.versions) })}</Paragraph>
      <PlainList>
        {preview.values.map((value) => (
          <li key={value}>
            <strong>{value}</strong>
          </li>
        ))}
      </PlainList>
      {preview.mentions.length > 0 && <Paragraph>{t("erasure.mentions")}</Paragraph>}
      {preview.mentions.map((mention) => (
        <MentionChoice
          key={mention.field.record + mention.field.name}
          mention={mention}
          checked={isChosen(mention)}
          onChange={(checked) => setChosen({ ...chosen, [choiceOf(mention)]: checked })}
        />
      ))}
      {preview.local_entries > 0 && (
        <Paragraph>{t("erasure.local", { entries: f.number(preview.local_entries) })}</Paragraph>
      )}
      <Paragraph>{holders ? t("erasure.holders", { names: holders }) : t("erasure.no-holders")}</Paragraph>
      {Object.entries(preview.unfinished).map(([kind, numbers = []]) => (
        <Warning key={kind}>{t(`erasure.unfinished.${kind}`, { numbers: f.list(numbers) })}</Warning>
      ))}
      {preview.in_clear && <Warning>{t("erasure.in-clear")}</Warning>}
      {preview.set_aside.length > 0 && (
        <Warning>{t("erasure.set-aside", { folders: f.list(preview.set_aside) })}</Warning>
      )}
      {preview.backups > 0 && <Warning>{t("erasure.backups", { backups: f.number(preview.backups) })}</Warning>}
      <Hint>{t("erasure.colleagues")}</Hint>
      <Hint>{t("erasure.unknowable")}</Hint>
      <ErrorBanner error={erase.error} />
      <FormFoot>
        <Button
          color="red"
          loading={erase.isPending}
          onClick={() => erase.mutate({ call: "erase", ...person, mentions })}
          data-testid="erase"
        >
          {t("erasure.confirm", { name: f.local(preview.name) })}
        </Button>
        <QuietButton onClick={onClose}>{t("forms.leave")}</QuietButton>
      </FormFoot>
    </Stack>
  );
}

export function EraseDialog({ subject, contact, person, onClose }: Person & { onClose(): void }) {
  const { t } = useLocale();
  // Not a query: a cached preview would be out of date, and a refetch would reorder what the user is choosing from.
  const { mutate, data, error, isPending } = useCallMutation<"erase-preview">();
  useEffect(() => mutate({ call: "erase-preview", subject, contact, person }), [mutate, subject, contact, person]);
  return (
    <Dialog opened size="lg" title={t("erasure.dialog")} onClose={onClose}>
      {isPending && <LoadingSkeleton />}
      <ErrorBanner error={error} />
      {data && <Confirmation preview={data} person={{ subject, contact, person }} onClose={onClose} />}
      <HelpTopic page="reference/company" />
    </Dialog>
  );
}
