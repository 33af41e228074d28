// The data sheet on the page of a product, lot or item: its values, what is missing, and the ways to fill it.

import { FileButton, Menu, TextInput } from "@mantine/core";
import { useState } from "react";
import { asUserError } from "../../../api/errors";
import type { BatteryPassExport, DataSheet, DataSheetLine } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { SectionMenu } from "../../../components/ActionBar";
import { ButtonRow, Facts, Hint, SecondaryButton, Section, Warning } from "../../../components/Blocks";
import { base64Of } from "../../../components/FileDrop";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFiles } from "../../../shared/files/saving";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { useMayChange } from "../conformity/Certificates";
import { DataSheetEditor } from "./DataSheetEditor";
import "./data-sheet.css";

/** A longer sheet is folded. */
const MAX_OPEN_ROWS = 8;
const NOT_APPLICABLE = "-";

function Values({ lines }: { lines: DataSheetLine[] }) {
  const { t, f } = useLocale();
  const items = lines.map(({ attribute, value, inherited }): [string, string] => {
    const text = value ?? inherited ?? "";
    const shown = text === NOT_APPLICABLE ? t("data-sheet.not-applicable") : `${text} ${attribute.unit ?? ""}`.trim();
    return [f.local(attribute.label), joinParts(shown, !attribute.is_public && t("data-sheet.restricted"))];
  });
  if (lines.length <= MAX_OPEN_ROWS) return <Facts items={items} />;
  return (
    <details>
      <summary>{t("data-sheet.values", { count: lines.length })}</summary>
      <Facts items={items} />
    </details>
  );
}

function IncompleteAspects({ incomplete, file }: BatteryPassExport) {
  const { t, f } = useLocale();
  return (
    <>
      {file && <Hint role="status">{t("data-sheet.exported")}</Hint>}
      {incomplete.map(({ aspect, missing }) => (
        <Warning key={aspect}>
          {t("data-sheet.aspect-left-out", { aspect, names: missing.map(f.local).join(" · ") })}
        </Warning>
      ))}
    </>
  );
}

/** What to do about values that a supplier has sent. */
function Supplied({ subject, sheet }: { subject: string; sheet: DataSheet }) {
  const { t, f } = useLocale();
  const { mutate, error, isPending } = useRefreshingMutation<"data-sheet-save" | "data-sheet-list-units">();
  const adopt = () => mutate({ call: "data-sheet-save", subject, serial: null, change: {}, language: f.language });
  const listUnits = () => mutate({ call: "data-sheet-list-units", subject });
  const steps = [
    { name: "adopt", isDue: sheet.awaits_adoption, run: adopt },
    { name: "list-units", isDue: sheet.has_unlisted_units, run: listUnits },
  ];
  return (
    <>
      {steps.map(
        ({ name, isDue, run }) =>
          isDue && (
            <ButtonRow key={name}>
              <Hint>{t(`data-sheet.${name}-why`)}</Hint>
              <SecondaryButton loading={isPending} onClick={run} data-testid={`data-sheet-${name}`}>
                {t(`data-sheet.${name}`)}
              </SecondaryButton>
            </ButtonRow>
          ),
      )}
      {sheet.omitted_units > 0 && <Warning>{t("data-sheet.omitted-units", { count: sheet.omitted_units })}</Warning>}
      <ErrorBanner error={error} />
    </>
  );
}

/** The buttons that read and write a sheet's files, and what they have to report. */
function useSheetFiles(subject: string, serial: string | null, hasTemplate: boolean) {
  const { t, f } = useLocale();
  const { language } = f;
  const imported = useRefreshingMutation<"data-sheet-import">();
  const file = useCallMutation<"data-sheet-file">((made) => saveFiles([made]));
  const exported = useCallMutation<"battery-pass">((made) => made.file && saveFiles([made.file]));
  const importFile = async (chosen: File | null) =>
    chosen && imported.mutate({ call: "data-sheet-import", subject, file: await base64Of(chosen), language });
  const asked = imported.error && asUserError(imported.error);
  const answer = (choice: string) => {
    const request = imported.variables;
    if (request && asked?.field)
      imported.mutate({ ...request, choices: { ...request.choices, [asked.field]: choice } });
  };
  const buttons = (
    <>
      <FileButton
        onChange={importFile}
        key={imported.submittedAt}
        inputProps={{ "aria-label": t("data-sheet.import") }}
      >
        {(button) => (
          <SecondaryButton {...button} loading={imported.isPending} data-testid="data-sheet-import">
            {t("data-sheet.import")}
          </SecondaryButton>
        )}
      </FileButton>
      <SectionMenu id="data-sheet" loading={file.isPending || exported.isPending}>
        <Menu.Item onClick={() => file.mutate({ call: "data-sheet-file", subject, language })}>
          {t("data-sheet.save-file")}
        </Menu.Item>
        {hasTemplate && !subject.startsWith("product:") && (
          <Menu.Item onClick={() => exported.mutate({ call: "battery-pass", subject, serial })}>
            {t("data-sheet.battery-pass")}
          </Menu.Item>
        )}
      </SectionMenu>
    </>
  );
  const outcome = (
    <>
      {imported.data && <Hint role="status">{t("data-sheet.imported", { count: imported.data.values })}</Hint>}
      {imported.data?.notes.map((note) => (
        <Warning key={note}>{note}</Warning>
      ))}
      {exported.data && <IncompleteAspects {...exported.data} />}
      <ErrorBanner error={imported.error ?? file.error ?? exported.error} />
      {asked?.values.choices && (
        <ButtonRow data-testid="data-sheet-choices">
          {asked.values.choices.split("\n").map((choice) => (
            <SecondaryButton key={choice} onClick={() => answer(choice)}>
              {choice}
            </SecondaryButton>
          ))}
        </ButtonRow>
      )}
    </>
  );
  return { buttons, outcome };
}

export function DataSheetSection({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const { language } = f;
  const mayChange = useMayChange(subject);
  const [typedSerial, setSerial] = useState("");
  const [isEditing, setEditing] = useState(false);
  const serial = typedSerial.trim() || null;
  const ofGoods = useCall({ call: "data-sheet", subject, serial: null, language }).data;
  const ofUnit = useCall({ call: "data-sheet", subject, serial, language }, { enabled: serial !== null }).data;
  const sheet = serial === null ? ofGoods : (ofUnit ?? ofGoods);
  const files = useSheetFiles(subject, serial, Boolean(sheet?.template));
  if (!sheet || (sheet.sections.length === 0 && !(subject.startsWith("product:") && mayChange))) return null;
  const lines = sheet.sections.flatMap((section) => section.lines);
  const filled = lines.filter((line) => (line.value ?? line.inherited) !== null);
  const missing = lines.filter((line) => line.is_missing).length;
  const actions = mayChange && (
    <ButtonRow>
      <SecondaryButton onClick={() => setEditing(true)} data-testid="data-sheet-edit">
        {t("data-sheet.edit")}
      </SecondaryButton>
      {lines.length > 0 && files.buttons}
    </ButtonRow>
  );
  return (
    <Section title={t("data-sheet.title")} id="data-sheet" actions={actions}>
      <div className="sr-stack sr-data-sheet">
        {lines.length === 0 && <Hint>{t("data-sheet.why")}</Hint>}
        {mayChange && <Supplied subject={subject} sheet={sheet} />}
        {mayChange && subject.startsWith("lot:") && (
          <TextInput
            size="xs"
            label={t("data-sheet.one-unit")}
            description={sheet.units > 0 && t("data-sheet.units", { count: sheet.units })}
            value={typedSerial}
            onChange={(event) => setSerial(event.currentTarget.value)}
            data-testid="data-sheet-serial"
          />
        )}
        {filled.length > 0 && <Values lines={filled} />}
        {missing > 0 && <Warning>{t("data-sheet.missing", { count: missing })}</Warning>}
        {sheet.template && <Hint>{t("data-sheet.no-compliance")}</Hint>}
        {files.outcome}
      </div>
      <Dialog
        opened={isEditing}
        onClose={() => setEditing(false)}
        title={joinParts(t("data-sheet.title"), serial)}
        size="xl"
        closeOnClickOutside={false}
      >
        <DataSheetEditor {...{ subject, serial, sheet }} close={() => setEditing(false)} />
        <HelpTopic page="reference/passports" />
      </Dialog>
    </Section>
  );
}
