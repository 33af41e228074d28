// Saves the sheet that books a selection with the carrier, in the template that was used last.

import { Button, Group, NativeSelect } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { useRef, useState } from "react";
import type { BookingTemplate } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { ButtonRow, Hint, Paragraph, SecondaryButton, SubmitForm, Warning } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { saveFiles } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Problems } from "../batch/Problems";
import { filledGaps, GapInputs, type Typed } from "../papers/Gaps";
import { TemplateEditor } from "./TemplateEditor";

function SaveSheet({ orders, template }: { orders: string[]; template: string | undefined }) {
  const { t } = useLocale();
  const [typed, setTyped] = useState<Typed>({});
  const [isWithheld, setWithheld] = useState(false);
  const acceptsGaps = useRef(false);
  const saveEntries = useCallMutation<"parcels-customs-save">();
  const book = useCallMutation<"parcels-booking">(({ file, gaps }) => {
    const asks = gaps.length > 0 && !acceptsGaps.current;
    acceptsGaps.current ||= asks;
    setWithheld(asks);
    if (file && !asks) saveFiles([file]);
  });
  const made = book.data;
  const gaps = made?.gaps ?? [];
  const write = (chosen: { orders: string[]; force?: boolean }) => {
    const entries = filledGaps(gaps, typed);
    const onSuccess = () => book.mutate({ call: "parcels-booking", template, ...chosen });
    if (entries.length === 0) onSuccess();
    else saveEntries.mutate({ call: "parcels-customs-save", entries }, { onSuccess });
  };
  return (
    <SubmitForm onSubmit={() => write((isWithheld && book.variables) || { orders })} className="sr-stack">
      {gaps.length > 0 && <Warning>{t("booking.gaps")}</Warning>}
      <GapInputs gaps={gaps} typed={typed} setTyped={setTyped} />
      <ButtonRow>
        <Button type="submit" loading={book.isPending || saveEntries.isPending} data-testid="booking-save">
          {t("booking.save")}
        </Button>
      </ButtonRow>
      <ErrorBanner error={book.error ?? saveEntries.error} />
      {made && !isWithheld && (
        <>
          <Paragraph role="status">{t("booking.written", { number: made.parcels })}</Paragraph>
          {made.parcels > 0 && <Hint>{t("booking.numbers-next")}</Hint>}
          <Problems problems={made.warnings} title="parcel-batch.to-check" />
          <Problems problems={made.problems} />
          {made.forceable.length > 0 && (
            <ButtonRow>
              <SecondaryButton onClick={() => write({ orders: made.forceable, force: true })}>
                {t("booking.force", { number: made.forceable.length })}
              </SecondaryButton>
            </ButtonRow>
          )}
        </>
      )}
    </SubmitForm>
  );
}

export function Booking({ orders }: { orders: string[] }) {
  const { t } = useLocale();
  const query = useCall({ call: "booking-templates" });
  const [name, setName] = useLocalStorage<string | null>({ key: "sealroad-booking-template", defaultValue: null });
  const [editing, setEditing] = useState<{ saved?: BookingTemplate } | null>(null);
  const templates = query.data;
  if (!templates) return <QueryStatus query={query} />;
  const names = templates.map((template) => template.name);
  const chosen = name === "" ? undefined : (templates.find((template) => template.name === name) ?? templates[0]);
  if (editing) {
    const close = (savedName?: string) => {
      if (savedName) setName(savedName);
      setEditing(null);
    };
    return <TemplateEditor saved={editing.saved} names={names} order={orders[0] ?? ""} onClose={close} />;
  }
  return (
    <div className="sr-stack">
      <Group align="end" gap="xs">
        <NativeSelect
          label={t("booking.template")}
          data={[{ value: "", label: t("booking.standard") }, ...names]}
          value={chosen?.name ?? ""}
          onChange={(event) => setName(event.currentTarget.value)}
        />
        {chosen && (
          <SecondaryButton size="sm" onClick={() => setEditing({ saved: chosen })}>
            {t("booking.edit")}
          </SecondaryButton>
        )}
        <SecondaryButton size="sm" onClick={() => setEditing({})} data-testid="booking-add">
          {t("booking.add")}
        </SecondaryButton>
      </Group>
      <SaveSheet key={chosen?.name} orders={orders} template={chosen?.name} />
    </div>
  );
}
