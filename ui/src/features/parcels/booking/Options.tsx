// A booking template's settings beside its columns: service codes, rows and the form of a CSV file.

import { Checkbox, Group, NativeSelect, TextInput } from "@mantine/core";
import type { BookingService, BookingTemplate } from "../../../api/generated";
import { Hint } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

const ENCODINGS = ["UTF-8", "windows-1252", "GBK"];

interface Props {
  template: BookingTemplate;
  set(change: Partial<BookingTemplate>): void;
}

/** An empty row is always at the end, and a row goes once it is emptied. */
function Services({ template, set }: Props) {
  const { t } = useLocale();
  const rows = [...template.services, { method: "", code: "" }];
  const change = (at: number, member: keyof BookingService, text: string) => {
    const changed = rows.map((row, other) => (other === at ? { ...row, [member]: text } : row));
    set({ services: changed.filter(({ method, code }) => method || code) });
  };
  return (
    <>
      {rows.map((row, at) => (
        <Group key={at} grow>
          {(["method", "code"] as const).map((member) => (
            <TextInput
              key={member}
              size="xs"
              label={t(`booking.service.${member}`)}
              required={at < template.services.length}
              maxLength={200}
              value={row[member]}
              onChange={(event) => change(at, member, event.currentTarget.value)}
            />
          ))}
        </Group>
      ))}
      <Hint>{t("booking.service.why")}</Hint>
    </>
  );
}

export function Options({ template, set }: Props) {
  const { t } = useLocale();
  const { format } = template;
  return (
    <>
      {template.columns.some(({ field }) => field === "service") && <Services template={template} set={set} />}
      <Checkbox
        label={t("booking.item-rows")}
        checked={template.has_item_rows}
        onChange={() => set({ has_item_rows: !template.has_item_rows })}
      />
      {format.kind === "csv" && (
        <>
          <Checkbox
            label={t("booking.decimal-comma")}
            checked={format.has_decimal_comma}
            onChange={() => set({ format: { ...format, has_decimal_comma: !format.has_decimal_comma } })}
          />
          <NativeSelect
            w={200}
            label={t("booking.encoding")}
            data={[...new Set([...ENCODINGS, format.encoding])]}
            value={format.encoding}
            onChange={(event) => set({ format: { ...format, encoding: event.currentTarget.value } })}
          />
        </>
      )}
    </>
  );
}
