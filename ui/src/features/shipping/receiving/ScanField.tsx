// The large input that a scanner types into, and the panel that answers each scan.

import { TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { IconAlertTriangle, IconCircleCheck, IconCircleX } from "@tabler/icons-react";
import type { ReactNode, RefObject } from "react";
import { useTranslation } from "react-i18next";
import { SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { GROUP_SEPARATOR, isSeparator } from "../../../components/scannerInput";

export type ScanOutcome = "ok" | "double" | "unknown" | "recalled" | "copied" | "destroyed";

export const OUTCOME_ICONS = {
  ok: IconCircleCheck,
  double: IconAlertTriangle,
  unknown: IconCircleX,
  recalled: IconAlertTriangle,
  copied: IconAlertTriangle,
  destroyed: IconCircleX,
};
const OUTCOME_TONES: Partial<Record<ScanOutcome, string>> = { ok: "confirmed", double: "late" };

export function ScanField({
  field,
  onScan,
}: {
  field: RefObject<HTMLInputElement | null>;
  onScan(code: string): void;
}) {
  const { t } = useTranslation();
  const [text, setText] = useInputState("");
  const submit = () => {
    setText("");
    if (text.trim()) onScan(text.trim());
  };
  return (
    <SubmitForm onSubmit={submit}>
      <TextInput
        ref={field}
        size="xl"
        autoFocus
        autoComplete="off"
        spellCheck={false}
        value={text}
        placeholder={t("scan.field")}
        aria-label={t("scan.field")}
        onChange={setText}
        onKeyDown={(e) => isSeparator(e) && setText(text + GROUP_SEPARATOR)}
        // A click outside any control focuses the page, so move the focus back to the input.
        onBlur={({ relatedTarget: to }) =>
          (!to || to.id === "page") && requestAnimationFrame(() => field.current?.focus())
        }
        data-scan
        data-testid="scan-field"
      />
    </SubmitForm>
  );
}

export function ScanPanel({ outcome, title, children }: { outcome: ScanOutcome; title: string; children: ReactNode }) {
  const OutcomeIcon = OUTCOME_ICONS[outcome];
  return (
    <div
      className={`sr-scan-last sr-tone-${OUTCOME_TONES[outcome] ?? "refused"}`}
      role="status"
      data-testid={`scan-${outcome}`}
    >
      <OutcomeIcon size={56} stroke={1.6} aria-hidden="true" />
      <div>
        <strong>{title}</strong>
        {children}
      </div>
    </div>
  );
}

/** Shows how much is scanned, and the undo button. */
export function ScanCounter({ children, undo }: { children: ReactNode; undo: (() => void) | null }) {
  const { t } = useTranslation();
  return (
    <div className="sr-line sr-scan-count">
      <strong data-testid="scan-count">{children}</strong>
      <SecondaryButton size="xs" disabled={!undo} onClick={() => undo?.()} data-testid="scan-undo">
        {t("scan.undo")}
      </SecondaryButton>
    </div>
  );
}
