// Shows and enters which serial numbers of our lots went into a shipment.

import { Button, Textarea } from "@mantine/core";
import { useState } from "react";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Facts,
  QuietButton,
  SecondaryButton,
  Section,
  SubmitForm,
  Warning,
} from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { ChangedMeanwhile, useConcurrentEdits } from "../../../shared/form/ConcurrentEdits";
import { useLocale } from "../../../shared/format/format";
import { WhenUnlocked } from "../../../shared/session/Unlock";

/** Runs of serial numbers shown for a lot; the editor has all. */
const MAX_SHOWN = 6;

function SerialsForm({ shipment, stored, close }: { shipment: string; stored: string; close(): void }) {
  const { t } = useLocale();
  const save = useRefreshingMutation<"shipment-serials-save">();
  const [values, setValues] = useState({ runs: stored });
  const conflicts = useConcurrentEdits({ runs: stored }, { values, setValues, busy: save.isPending });
  const submit = () =>
    save.mutate({ call: "shipment-serials-save", shipment, text: values.runs }, { onSuccess: close });
  return (
    <SubmitForm className="sr-stack" onSubmit={submit}>
      <Textarea
        label={t("serials.enter-how")}
        rows={6}
        autoFocus
        value={values.runs}
        onChange={(event) => setValues({ runs: event.currentTarget.value })}
        data-testid="shipped-serials-text"
      />
      <ChangedMeanwhile conflicts={conflicts} />
      <ErrorBanner error={save.error} />
      <ButtonRow>
        <Button type="submit" loading={save.isPending} data-testid="shipped-serials-save">
          {t("forms.save")}
        </Button>
        <QuietButton onClick={close}>{t("common.close")}</QuietButton>
      </ButtonRow>
    </SubmitForm>
  );
}

export function ShippedSerials({ shipment }: { shipment: string }) {
  const { t, f } = useLocale();
  const [isEditing, setEditing] = useState(false);
  const lines = useCall({ call: "shipment-serials", shipment }).data;
  if (!lines?.length) return null;
  const entered = lines.flatMap(({ number, runs }) =>
    runs.map((run) => `${lines.length > 1 ? `${number}: ` : ""}${run}\n`),
  );
  const edit = (
    <WhenUnlocked>
      <SecondaryButton onClick={() => setEditing(true)} data-testid="shipped-serials-edit">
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
  return (
    <Section title={t("fields.series")} id="shipped-serials" actions={!isEditing && edit}>
      {lines
        .flatMap((line) => line.also_in ?? [])
        .map(([number, serial], n) => (
          <Warning key={n}>{t("serials.also-in", { number, serial })}</Warning>
        ))}
      {!isEditing ? (
        <Facts items={facts} />
      ) : (
        <SerialsForm shipment={shipment} stored={entered.join("")} close={() => setEditing(false)} />
      )}
    </Section>
  );
}
