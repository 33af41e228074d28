// What the forms of a supplier's invoice and credit note share.

import { Button } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { useTranslation } from "react-i18next";
import { Action } from "../../../components/ActionBar";
import { Warning } from "../../../components/Blocks";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { currentYear } from "../../../shared/time/clock";

export interface EntryEvents {
  onSaved(): void;
  onEdited(): void;
}

interface Props {
  id: string;
  title: string;
  /** The button's text, if it is not the title. */
  label?: string;
  size?: "compact-xs" | "xs" | "sm";
  children(events: EntryEvents): ReactNode;
}

/** Escape closes the dialog only until something is typed. */
export function EntryDialog({ id, title, label = title, size = "xs", children }: Props) {
  const [state, setState] = useState<"closed" | "opened" | "edited">("closed");
  const close = () => setState("closed");
  return (
    <WhenUnlocked>
      <Action size={size} onClick={() => setState("opened")} data-testid={id}>
        {label}
      </Action>
      <Dialog
        opened={state !== "closed"}
        closeOnEscape={state !== "edited"}
        onClose={close}
        title={title}
        closeOnClickOutside={false}
      >
        {children({ onSaved: close, onEdited: () => setState("edited") })}
        <HelpTopic page="buying" />
      </Dialog>
    </WhenUnlocked>
  );
}

/** Warns before an entry is changed if one of these days, `YYYY-MM-DD`, is in an earlier year. */
export function EarlierYearWarning({ days }: { days: string[] }) {
  const { t } = useTranslation();
  const year = Math.min(...days.filter(Boolean).map((day) => Number(day.slice(0, 4))));
  return year < currentYear() && <Warning>{t("payables.earlier-year", { year: String(year) })}</Warning>;
}

/** Asks once more, with `confirmation` as its text. */
export function RemoveButton(props: { confirmation: string; onRemove(): void }) {
  const { t } = useTranslation();
  const [isConfirming, setConfirming] = useState(false);
  return (
    <Button
      color="red"
      variant={isConfirming ? "filled" : "default"}
      onClick={isConfirming ? props.onRemove : () => setConfirming(true)}
    >
      {isConfirming ? props.confirmation : t("forms.remove")}
    </Button>
  );
}
