// Chooses the rows of a product's data sheet: a template, and rows of the firm's own. Each choice is signed at once.

import { Checkbox, NativeSelect, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Attribute, AttributeType, DataSheet, DataSheetChange } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, QuietButton, SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";

const OWN_TYPES = ["number", "text", "day", "url"] as const;
const NEW_ROW = { name: "", type: "number" as AttributeType, unit: "", is_public: false };

interface RowsProps {
  product: string;
  sheet: DataSheet;
}

function useRowChange(subject: string) {
  const { language } = useLocale().f;
  const { mutate, error, isPending } = useRefreshingMutation<"data-sheet-save">();
  const sign = (change: DataSheetChange, onSuccess?: () => void) =>
    mutate({ call: "data-sheet-save", subject, serial: null, change, language }, { onSuccess });
  return { sign, error, isPending };
}

export function TemplateChoice({ product, sheet }: RowsProps) {
  const { t, f } = useLocale();
  const { sign, error, isPending } = useRowChange(product);
  const templates = sheet.templates.map(({ id, name }) => ({ value: id, label: f.local(name) }));
  const proposed = sheet.template === null && sheet.templates.find((template) => template.is_proposed);
  return (
    <>
      <NativeSelect
        label={t("data-sheet.template")}
        description={proposed && t("data-sheet.proposed", { name: f.local(proposed.name) })}
        data={[{ value: "", label: t("data-sheet.no-template") }, ...templates]}
        value={sheet.template ?? ""}
        disabled={isPending}
        onChange={(event) => sign({ template: event.currentTarget.value })}
        data-testid="data-sheet-template"
      />
      <ErrorBanner error={error} />
    </>
  );
}

export function OwnRows({ product, sheet }: RowsProps) {
  const { t, f } = useLocale();
  const { sign, error, isPending } = useRowChange(product);
  const [row, setRow] = useState(NEW_ROW);
  const rows = sheet.own_rows;
  const add = () => {
    const { name, ...rest } = row;
    sign({ rows: [...rows, { key: "", label: { [f.language]: name }, ...rest }] }, () => setRow(NEW_ROW));
  };
  const replace = (old: Attribute, ...replacement: Attribute[]) =>
    sign({ rows: rows.flatMap((one) => (one === old ? replacement : one)) });
  return (
    <details open={sheet.sections.length === 0 || undefined} data-testid="data-sheet-rows">
      <summary>{t("data-sheet.change-rows")}</summary>
      <SubmitForm onSubmit={add} className="sr-stack">
        {rows.map((one) => (
          <ButtonRow key={one.key}>
            <Checkbox
              label={joinParts(f.local(one.label), t("data-sheet.public"))}
              checked={one.is_public === true}
              disabled={isPending}
              onChange={() => replace(one, { ...one, is_public: !one.is_public })}
            />
            <QuietButton size="compact-xs" disabled={isPending} onClick={() => replace(one)}>
              {t("data-sheet.remove-row")}
            </QuietButton>
          </ButtonRow>
        ))}
        <div className="sr-data-sheet-fields">
          <TextInput
            label={t("data-sheet.attribute")}
            value={row.name}
            onChange={(event) => setRow({ ...row, name: event.currentTarget.value })}
            data-testid="data-sheet-row-name"
          />
          <NativeSelect
            label={t("data-sheet.type")}
            data={OWN_TYPES.map((value) => ({ value, label: t(`data-sheet.types.${value}`) }))}
            value={row.type}
            onChange={(event) => setRow({ ...row, type: event.currentTarget.value as AttributeType })}
          />
          {row.type === "number" && (
            <TextInput
              label={t("data-sheet.unit")}
              value={row.unit}
              onChange={(event) => setRow({ ...row, unit: event.currentTarget.value })}
            />
          )}
        </div>
        <Checkbox
          label={t("data-sheet.public")}
          checked={row.is_public}
          onChange={() => setRow({ ...row, is_public: !row.is_public })}
        />
        <ErrorBanner error={error} />
        <ButtonRow>
          <SecondaryButton type="submit" loading={isPending} data-testid="data-sheet-row-add">
            {t("data-sheet.add-row")}
          </SecondaryButton>
        </ButtonRow>
      </SubmitForm>
    </details>
  );
}
