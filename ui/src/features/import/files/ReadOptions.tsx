// Controls for how an import file is read (sheet, encoding, header row), and notes on guessed or skipped content.

import { Checkbox, NativeSelect, TextInput } from "@mantine/core";
import type { ReactNode } from "react";
import { useTranslation } from "react-i18next";
import type { ImportOptions, ImportReport } from "../../../api/generated";
import { Banner, ButtonRow } from "../../../components/Blocks";
import type { ImportState } from "../../../shared/files/importStore";

/** Encodings by their Encoding Standard name, with the i18n key of their description. */
const ENCODINGS: Record<string, string> = {
  "UTF-8": "unicode",
  "UTF-16LE": "unicode",
  GBK: "simplified",
  Big5: "traditional",
  "windows-1252": "western",
  "windows-1250": "central",
  "windows-1251": "cyrillic",
  "windows-1254": "turkish",
  "windows-1257": "baltic",
};

export function ReadOptions({
  state,
  busy,
  onChange,
  children,
}: {
  state: ImportState;
  busy: boolean;
  onChange(choices: ImportOptions): void;
  children: ReactNode;
}) {
  const { t } = useTranslation();
  const { choices, sheets, preview, failed } = state;
  const undecided = failed?.code === "import.encoding" || failed?.code === "import.encoding-unsure";
  const encoding = preview?.encoding ?? choices.encoding ?? (undecided ? "" : undefined);
  const row = preview?.header_row ?? choices.header_row;
  return (
    <ButtonRow data-testid="import-choices">
      {children}
      {sheets.length > 1 && (
        <NativeSelect
          label={t("import.sheet")}
          mb={16}
          disabled={busy}
          value={choices.sheet ?? preview?.sheet}
          data={sheets.map(({ name, hidden }) => ({
            value: name,
            label: hidden ? t("import.sheet-hidden", { name }) : name,
          }))}
          onChange={(event) => onChange({ sheet: event.currentTarget.value })}
        />
      )}
      {encoding !== undefined && (
        <NativeSelect
          label={t("import.encoding")}
          mb={16}
          disabled={busy}
          value={encoding}
          data={[...new Set([...Object.keys(ENCODINGS), encoding])].map((name) => ({
            value: name,
            label: name in ENCODINGS ? `${t(`import.encodings.${ENCODINGS[name]}`)} (${name})` : name,
            disabled: name === "",
          }))}
          onChange={(event) => onChange({ ...choices, encoding: event.currentTarget.value })}
        />
      )}
      {row !== undefined && (
        <TextInput
          key={`${preview?.import}:${row}`}
          label={t("import.header-row")}
          w={120}
          inputMode="numeric"
          maxLength={7}
          mb={16}
          disabled={busy}
          defaultValue={row}
          onKeyDown={(event) => event.key === "Enter" && event.currentTarget.blur()}
          onBlur={(event) => {
            const chosen = Number(event.currentTarget.value.replace(/\D/g, "")) || undefined;
            if (chosen !== row) onChange({ ...choices, sheet: preview?.sheet ?? choices.sheet, header_row: chosen });
          }}
        />
      )}
    </ButtonRow>
  );
}

/** Notes whose content is shown elsewhere on the page. */
const NOTES_SHOWN_ELSEWHERE = [
  "answers-unused",
  "columns-unread",
  "rows-amended",
  "rows-edited",
  "rows-unchanged",
  "shop.summary",
  "shop.assumed",
].map((name) => `import.${name}`);

export function ImportNotes(props: { report: ImportReport; onHiddenRows(read: boolean): void }) {
  const { t } = useTranslation();
  const notes = (props.report.notes ?? []).filter((note) => !NOTES_SHOWN_ELSEWHERE.includes(note.code));
  if (!notes.length) return null;
  return (
    <Banner tone="late" title={t("import.notes")} id="import-notes">
      {notes.map((note) =>
        note.code.startsWith("import.hidden-rows") ? (
          <Checkbox
            key="hidden"
            my={4}
            label={t("import.hidden-rows", { rows: note.value })}
            checked={note.code === "import.hidden-rows-read"}
            onChange={(event) => props.onHiddenRows(event.currentTarget.checked)}
          />
        ) : (
          <div key={note.reason}>{note.reason}</div>
        ),
      )}
    </Banner>
  );
}
