// The form for the GS1 prefix and the numbers from which this computer issues SSCCs.

import { Button, TextInput } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { SsccSettings } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { ResetDamaged } from "../../../shared/backup/ResetDamaged";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import "../../trade/papers/papers.css";

const MAX_DIGITS = { prefix: 20, extension: 1, next: 12 };
const FIELDS = ["prefix", "extension", "next"] as const;

interface SsccFormProps {
  /** Prints the labels that were waiting for the settings. */
  onSaved?(): void;
  children?: ReactNode;
}

function Fields({ stored, onSaved, children }: SsccFormProps & { stored: SsccSettings }) {
  const { t } = useLocale();
  const { locked } = useSession();
  const [edits, setEdits] = useState<Partial<Record<keyof SsccSettings, string>>>({});
  const mutation = useRefreshingMutation<"sscc-save">();
  const text = (name: keyof SsccSettings) => edits[name] ?? String(stored[name]);
  const change = (name: keyof SsccSettings, value: string) =>
    setEdits({ ...edits, [name]: name === "prefix" ? value : value.replace(/\D/g, "") });
  const save = (take_over: boolean) => {
    const settings = { prefix: text("prefix"), extension: Number(text("extension")), next: Number(text("next")) };
    const onSuccess = () => {
      setEdits({});
      onSaved?.();
    };
    mutation.mutate({ call: "sscc-save", settings, take_over }, { onSuccess });
  };
  return (
    <SubmitForm className="sr-stack" onSubmit={() => save(false)}>
      <div className="sr-sscc-fields">
        {FIELDS.map((name) => (
          <TextInput
            key={name}
            label={t(`sscc.${name}`)}
            inputMode="numeric"
            maxLength={MAX_DIGITS[name]}
            value={text(name)}
            disabled={locked}
            error={mutation.error?.field === name}
            onChange={(event) => change(name, event.currentTarget.value)}
            data-autofocus={name === "prefix" || undefined}
            data-testid={`sscc-${name}`}
          />
        ))}
      </div>
      <ErrorBanner error={mutation.error} />
      <ButtonRow>
        {(onSaved || Object.keys(edits).length > 0) && (
          <Button type="submit" size="sm" loading={mutation.isPending} data-testid="sscc-save">
            {t(onSaved ? "sscc.save-print" : "sscc.save")}
          </Button>
        )}
        {mutation.error?.code === "labels.other-computer" && (
          <SecondaryButton size="sm" onClick={() => save(true)} data-testid="sscc-take-over">
            {t("sscc.take-over")}
          </SecondaryButton>
        )}
        {children}
        {mutation.isSuccess && !onSaved && <Hint role="status">{t("sscc.saved")}</Hint>}
      </ButtonRow>
    </SubmitForm>
  );
}

export function SsccForm(props: SsccFormProps) {
  const { t } = useLocale();
  const settings = useCall({ call: "sscc-settings" });
  return (
    <div className="sr-stack">
      <Hint>{t("sscc.why")}</Hint>
      <ErrorBanner error={settings.error} />
      <ResetDamaged error={settings.error} settings="sscc" />
      {settings.data && <Fields stored={settings.data} {...props} />}
    </div>
  );
}
