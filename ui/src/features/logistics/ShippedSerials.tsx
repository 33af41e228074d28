// Shows and enters which serial numbers of our lots went into a shipment.

import { Button, Textarea } from "@mantine/core";
import { useState } from "react";
import { useCall, useRefreshingMutation } from "../../api/hooks";
import { ButtonRow, Facts, QuietButton, SecondaryButton, Section, SubmitForm } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/CallStatus";
import { useLocale } from "../../shared/format";
import { WhenUnlocked } from "../../shared/Unlock";

/** Runs of serial numbers shown for a lot; the editor has all. */
const MAX_SHOWN = 6;

export function ShippedSerials({ shipment }: { shipment: string }) {
  const { t, f } = useLocale();
  const [text, setText] = useState<string | null>(null);
  const save = useRefreshingMutation<"shipment-serials-save">();
  const lines = useCall({ call: "shipment-serials", shipment }).data;
  if (!lines?.length) return null;
  const entered = lines.flatMap(({ number, runs }) =>
    runs.map((run) => `${lines.length > 1 ? `${number}: ` : ""}${run}\n`),
  );
  const edit = (
    <WhenUnlocked>
      <SecondaryButton onClick={() => setText(entered.join(""))} data-testid="shipped-serials-edit">
        {t("serials.enter")}
      </SecondaryButton>
    </WhenUnlocked>
  );
  const facts = lines.map(({ number, count, packed, runs }): [string, string] => {
    const values = { total: f.number(count), packed: f.number(packed ?? 0) };
    const shown = [...runs.slice(0, MAX_SHOWN), ...(runs.length > MAX_SHOWN ? ["…"] : [])].join(", ");
    const summary = `${t(packed === null ? "serials.total" : "serials.of-packed", values)} · ${shown}`;
    return [`${t("types.lot")} ${number}`, count > 0 ? summary : t("serials.none-entered")];
  });
  const submit = () =>
    save.mutate({ call: "shipment-serials-save", shipment, text: text ?? "" }, { onSuccess: () => setText(null) });
  return (
    <Section title={t("fields.series")} id="shipped-serials" actions={text === null && edit}>
      {text === null ? (
        <Facts items={facts} />
      ) : (
        <SubmitForm className="sr-stack" onSubmit={submit}>
          <Textarea
            label={t("serials.enter-how")}
            rows={6}
            autoFocus
            value={text}
            onChange={(event) => setText(event.currentTarget.value)}
            data-testid="shipped-serials-text"
          />
          <ErrorBanner error={save.error} />
          <ButtonRow>
            <Button type="submit" loading={save.isPending} data-testid="shipped-serials-save">
              {t("forms.save")}
            </Button>
            <QuietButton onClick={() => setText(null)}>{t("common.close")}</QuietButton>
          </ButtonRow>
        </SubmitForm>
      )}
    </Section>
  );
}
