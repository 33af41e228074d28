// What the page of a void and the form of a replacement have in common.

import { TextInput } from "@mantine/core";
import type { CorrectionOptions, UserError } from "../../api/generated";
import { ErrorBanner } from "../errors/CallStatus";
import { displayNumber, joinParts, useLocale } from "../format/format";
import { kindName } from "../records/payload";
import { entryDay } from "../records/RecordBody";
import { AskConsent } from "./AskConsent";

export function useCorrectionTitle({ entry, about }: CorrectionOptions): string {
  const { t, f } = useLocale();
  const isFirm = about.type === "party" || about.type === "partner";
  const subject = isFirm ? f.local(about.name) : displayNumber(about);
  return t("correct.title", {
    what: joinParts(kindName(t, entry.payload, entry.private), subject, entryDay(entry, f)),
  });
}

export function ReasonField(props: { reason: string; onChange(reason: string): void }) {
  const { t } = useLocale();
  return (
    <TextInput
      label={t("correct.reason")}
      value={props.reason}
      maxLength={1000}
      onChange={(event) => props.onChange(event.currentTarget.value)}
      data-testid="correct-reason"
    />
  );
}

export function Obstacle({ problem, record, reason }: { problem: UserError | null; record: string; reason: string }) {
  if (problem?.code === "shared.void-consent" && !problem.values.restated)
    return <AskConsent record={record} reason={reason || undefined} />;
  return <ErrorBanner error={problem} />;
}
