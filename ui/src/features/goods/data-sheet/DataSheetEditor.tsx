// Edits the values of a data sheet. Only what was typed is sent, so a colleague's other changes stay.

import { Button, NativeSelect, Textarea, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { DataSheet, DataSheetLine } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { OwnRows, TemplateChoice } from "./Rows";

interface ValueProps {
  line: DataSheetLine;
  typed: string | undefined;
  error: string | false;
  set(value: string): void;
}

function ValueField({ line, typed, error, set }: ValueProps) {
  const { t, f } = useLocale();
  const { attribute, inherited } = line;
  const withUnit = ({ label, unit }: typeof attribute) => (unit ? `${f.local(label)} (${unit})` : f.local(label));
  const columns = attribute.columns?.map((column) =>
    column.choices ? column.choices.map((choice) => f.local(choice.label)).join("/") : withUnit(column),
  );
  const field = {
    label: withUnit(attribute),
    description: joinParts(
      !attribute.is_public && t("data-sheet.restricted"),
      columns && t("data-sheet.columns", { names: columns.join("; ") }),
    ),
    withAsterisk: line.is_missing,
    inputWrapperOrder: ["label", "input", "description", "error"] as Array<"label" | "input" | "description" | "error">,
    value: typed ?? line.value ?? "",
    error,
    onChange: (event: { currentTarget: { value: string } }) => set(event.currentTarget.value),
    "data-testid": `data-sheet-${attribute.key}`,
  };
  if (attribute.choices) {
    const choices = attribute.choices.map((choice) => f.local(choice.label));
    return (
      <NativeSelect {...field} data={[{ value: "", label: inherited ? `(${inherited})` : "" }, ...choices, "-"]} />
    );
  }
  const placeholder = inherited ?? { url: "https://", day: t("data-sheet.day-format") }[attribute.type as string];
  if (columns) return <Textarea {...field} className="sr-data-sheet-wide" rows={3} placeholder={placeholder} />;
  return <TextInput {...field} placeholder={placeholder} />;
}

interface EditorProps {
  subject: string;
  serial: string | null;
  sheet: DataSheet;
  close(): void;
}

export function DataSheetEditor({ subject, serial, sheet, close }: EditorProps) {
  const { t, f } = useLocale();
  const [typed, setTyped] = useState<Record<string, string>>({});
  const save = useRefreshingMutation<"data-sheet-save">();
  const { error } = save;
  const keys = sheet.sections.flatMap((section) => section.lines.map((line) => line.attribute.key));
  // A row may have been removed since its value was typed.
  const values = Object.fromEntries(Object.entries(typed).filter(([key]) => keys.includes(key)));
  const submit = () =>
    save.mutate(
      { call: "data-sheet-save", subject, serial, change: { values }, language: f.language },
      { onSuccess: close },
    );
  const isProduct = subject === sheet.product;
  return (
    <div className="sr-stack">
      {isProduct && <TemplateChoice product={subject} sheet={sheet} />}
      <SubmitForm onSubmit={submit} className="sr-stack">
        <Hint>{t(isProduct ? "data-sheet.edit-why" : "data-sheet.edit-why-lot")}</Hint>
        {sheet.sections.map(({ title, lines }, position) => (
          <details key={title?.en ?? ""} open={position === 0 || title === null || undefined}>
            <summary>
              {joinParts(
                title ? f.local(title) : t("data-sheet.own-rows"),
                lines.some((line) => line.is_missing) &&
                  t("data-sheet.missing-short", { count: lines.filter((line) => line.is_missing).length }),
              )}
            </summary>
            <div className="sr-data-sheet-fields">
              {lines.map((line) => (
                <ValueField
                  key={line.attribute.key}
                  line={line}
                  typed={typed[line.attribute.key]}
                  error={error?.field === line.attribute.key && errorMessage(t, error)}
                  set={(value) => setTyped((now) => ({ ...now, [line.attribute.key]: value }))}
                />
              ))}
            </div>
          </details>
        ))}
        <ErrorBanner error={error} />
        <ButtonRow>
          <Button type="submit" loading={save.isPending} data-testid="data-sheet-save">
            {t("forms.save")}
          </Button>
          <QuietButton onClick={close}>{t("common.close")}</QuietButton>
        </ButtonRow>
      </SubmitForm>
      {isProduct && <OwnRows product={subject} sheet={sheet} />}
    </div>
  );
}
