// The one action that corrects any record.

import { useTranslation } from "react-i18next";
import type { TimelineEntry } from "../../api/generated";
import { Action } from "../../components/ActionBar";
import { navigate } from "../navigation/route";
import { voidedPayload } from "../records/payload";
import { useSession } from "../session/session";

export function CorrectButton(props: {
  record: string;
  size?: "compact-xs" | "sm";
  label?: string;
  isPinned?: boolean;
}) {
  const { t } = useTranslation();
  if (useSession().locked) return null;
  return (
    <Action
      isPinned={props.isPinned}
      size={props.size ?? "compact-xs"}
      onClick={() => navigate(["correct", props.record], { back: window.location.hash })}
      data-testid={`correct-${props.record}`}
    >
      {props.label ?? t("correct.action")}
    </Action>
  );
}

/** The button in an open entry of a history, if the record is ours and still counts. */
export function CorrectEntry({ entry }: { entry: TimelineEntry }) {
  const isOurs = useSession().party === entry.party;
  const counts = !entry.voided_by && entry.status !== "refused" && !voidedPayload(entry.payload);
  return isOurs && counts ? <CorrectButton record={entry.id} /> : null;
}
