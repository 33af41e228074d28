// Asks after a restore which document numbers were last sent out.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../api/errors";
import type { LastNumbers } from "../api/generated";
import { useCall, useRefreshingMutation } from "../api/hooks";
import { Banner, ButtonRow, Hint, Paragraph, SecondaryButton, SubmitForm } from "../components/Blocks";
import { ErrorBanner } from "../shared/errors/CallStatus";
import { useLocale } from "../shared/format/format";
import { Dialog } from "../shared/inputs/controls";
import { useSession } from "../shared/session/session";

function LastNumbersForm({ question }: { question: LastNumbers }) {
  const { t, f } = useLocale();
  const [typed, setTyped] = useState<Record<string, string>>({});
  const confirm = useRefreshingMutation<"last-numbers-confirm">();
  const { error } = confirm;
  const numbers = question.series.map(({ series }) => ({ series, number: (typed[series] ?? "").normalize("NFKC") }));
  return (
    <SubmitForm onSubmit={() => confirm.mutate({ call: "last-numbers-confirm", numbers })} className="sr-stack">
      <Paragraph>{t("last-numbers.how", { since: f.time(question.since) })}</Paragraph>
      {question.series.map(({ series, last, next }) => (
        <TextInput
          key={series}
          label={t(`number-series.kinds.${series}`)}
          description={last ? t("last-numbers.last", { number: last }) : t("last-numbers.none", { number: next })}
          value={typed[series] ?? ""}
          error={error?.field === series && errorMessage(t, error)}
          onChange={(event) => setTyped({ ...typed, [series]: event.currentTarget.value })}
          data-testid={`last-number-${series}`}
        />
      ))}
      <Hint>{t("last-numbers.labels")}</Hint>
      <ErrorBanner error={!error?.field && error} />
      <ButtonRow>
        <Button type="submit" loading={confirm.isPending} data-testid="last-numbers-confirm">
          {t("last-numbers.confirm")}
        </Button>
      </ButtonRow>
    </SubmitForm>
  );
}

export function LastNumbersBanner() {
  const { t, f } = useLocale();
  const { restored_from: since, locked, halted, key_standing: standing } = useSession();
  const [opened, setOpened] = useState(false);
  const question = useCall({ call: "last-numbers" }, { enabled: opened && since !== undefined, fresh: true });
  // The other steps of a restore come first.
  if (!since || locked || halted || standing === "waiting") return null;
  return (
    <Banner tone="late" title={t("last-numbers.title")} id="last-numbers">
      <Paragraph>{t("last-numbers.why", { since: f.time(since) })}</Paragraph>
      <SecondaryButton size="xs" onClick={() => setOpened(true)} data-testid="last-numbers-open">
        {t("last-numbers.open")}
      </SecondaryButton>
      <Dialog opened={opened} onClose={() => setOpened(false)} title={t("last-numbers.title")} size="lg">
        {question.data ? <LastNumbersForm question={question.data} /> : <ErrorBanner error={question.error} />}
      </Dialog>
    </Banner>
  );
}
