// Trains the risk model, and shows how well the one in use ranked rows that it had not seen.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import type { RiskModelSummary } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Facts,
  Hint,
  SecondaryButton,
  Section,
  SoftParagraph,
  SubmitForm,
  Warning,
} from "../../../components/Blocks";
import { base64Of, FileDrop } from "../../../components/FileDrop";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";

/** Below this, the top tenth of the trial has fewer than twenty rows. */
const FEW_ROWS = 200;

function ModelInUse({ model }: { model: RiskModelSummary }) {
  const { t, f } = useLocale();
  const remove = useRefreshingMutation<"risk-model-remove">();
  const trial = model.held_out;
  const names = [...new Set(model.terms.flatMap((term) => term.split(" & ")))];
  const share = (points: number) => f.share(Math.round(points / 100) * 100);
  const removeButton = (
    <SecondaryButton onClick={() => remove.mutate({ call: "risk-model-remove" })}>
      {t("risk.model.remove")}
    </SecondaryButton>
  );
  return (
    <Section title={t("risk.model.in-use")} id="risk-model" actions={removeButton}>
      <div className="sr-stack">
        <Facts
          items={[
            [
              t("risk.model.trained"),
              t("risk.model.rows", { rows: f.number(model.rows), offences: f.number(model.offences) }),
            ],
            [t("risk.model.terms"), f.list(names.map((name) => t(`risk.columns.${name}`, name)))],
          ]}
        />
        <SoftParagraph>{t("risk.model.trial", { rows: f.number(trial.rows) })}</SoftParagraph>
        <Facts
          items={[
            [t("risk.model.top-5"), share(trial.top_5)],
            [t("risk.model.top-10"), share(trial.top_10)],
            [t("risk.model.base"), share(trial.base)],
          ]}
        />
        {!names.length && <Warning>{t("risk.model.no-pattern")}</Warning>}
        {names.length > 0 && trial.top_10 <= trial.base && <Warning>{t("risk.model.no-better")}</Warning>}
        {trial.rows < FEW_ROWS && <Warning>{t("risk.model.few")}</Warning>}
        <ErrorBanner error={remove.error} />
      </div>
    </Section>
  );
}

function Training() {
  const { t } = useLocale();
  const train = useRefreshingMutation<"risk-train">();
  const [label, setLabel] = useState("");
  const start = (file: string | null, column: string | null) =>
    train.mutate({ call: "risk-train", file, label: column });
  return (
    <Section title={t("risk.model.train")}>
      <div className="sr-stack">
        <ErrorBanner error={train.error} />
        {train.error?.field === "label" && (
          <SubmitForm className="sr-officer-tools" onSubmit={() => start(train.variables?.file ?? null, label)}>
            <TextInput
              aria-label={t("risk.model.label")}
              placeholder={t("risk.model.label")}
              value={label}
              onChange={(event) => setLabel(event.currentTarget.value)}
              data-testid="field-label"
            />
            <Button type="submit">{t("risk.model.train")}</Button>
          </SubmitForm>
        )}
        {train.isPending ? (
          <Hint role="status">{t("risk.model.training")}</Hint>
        ) : (
          <>
            <FileDrop
              id="risk-history"
              title={t("risk.model.drop")}
              button={t("risk.model.choose")}
              onFile={async (file) => start(await base64Of(file), null)}
            />
            <ButtonRow>
              <SecondaryButton size="sm" onClick={() => start(null, null)} data-testid="train-cases">
                {t("risk.model.from-cases")}
              </SecondaryButton>
            </ButtonRow>
          </>
        )}
      </div>
    </Section>
  );
}

export function RiskModel() {
  const { t } = useLocale();
  const model = useCall({ call: "risk-model" });
  return (
    <div className="sr-officer">
      <QueryStatus query={model} lines={2} />
      {model.data === null && <SoftParagraph>{t("risk.model.none")}</SoftParagraph>}
      {model.data && <ModelInUse model={model.data} />}
      <Training />
    </div>
  );
}
