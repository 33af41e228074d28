// What each column of a carrier's template holds, beside its value for one parcel.

import { Checkbox, Group, NativeSelect, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import type { BookingColumn, BookingField, BookingTemplate } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { TableHead } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";

const GROUPS: Record<"recipient" | "parcel" | "goods", BookingField[]> = {
  recipient: [
    "name",
    "first-name",
    "last-name",
    "company",
    "street",
    "house-number",
    "street-extra",
    "postcode",
    "town",
    "region",
    "country",
    "country-alpha3",
    "country-name",
    "phone",
    "email",
  ],
  parcel: [
    "reference",
    "shop-number",
    "tracking",
    "weight",
    "value",
    "currency",
    "freight",
    "ioss",
    "method",
    "service",
    "note",
  ],
  goods: [
    "description",
    "description-zh",
    "sku",
    "quantity",
    "unit-value",
    "item-value",
    "unit-weight",
    "net-weight",
    "hs-code",
    "origin",
  ],
};

const isOfGoods = (field: BookingField | null) => field !== null && GROUPS.goods.includes(field);

function FieldChoice({ column, set }: { column: BookingColumn; set(change: Partial<BookingColumn>): void }) {
  const { t, f } = useLocale();
  const groups = Object.entries(GROUPS).map(([group, fields]) => ({
    group: t(`booking.groups.${group}`),
    items: fields.map((value) => ({ value, label: t(`booking.fields.${value}`) })),
  }));
  const choose = (value: string) => {
    const field = (value || null) as BookingField | null;
    set({ field, item: isOfGoods(field) ? column.item : null });
  };
  return (
    <Group gap={6} wrap="nowrap">
      <NativeSelect
        size="xs"
        w={180}
        aria-label={f.pair(column.header, t("booking.holds"))}
        data={[{ value: "", label: "–" }, ...groups]}
        value={column.field ?? ""}
        onChange={(event) => choose(event.currentTarget.value)}
      />
      {(isOfGoods(column.field) || column.item !== null) && (
        <TextInput
          size="xs"
          w={64}
          inputMode="numeric"
          maxLength={2}
          aria-label={f.pair(column.header, t("booking.item"))}
          placeholder={t("booking.item")}
          value={column.item ?? ""}
          onChange={(event) => set({ item: Number(event.currentTarget.value.replace(/\D/g, "")) || null })}
        />
      )}
      {column.field?.endsWith("weight") && (
        <Checkbox
          size="xs"
          label={t("booking.grams")}
          checked={column.in_grams}
          onChange={() => set({ in_grams: !column.in_grams })}
        />
      )}
    </Group>
  );
}

export function Columns(props: { template: BookingTemplate; order: string; set(columns: BookingColumn[]): void }) {
  const { t, f } = useLocale();
  const { columns } = props.template;
  const [template] = useDebouncedValue(props.template, 200);
  const sample = useCall({ call: "booking-template-sample", template, order: props.order }, { keepPrevious: true });
  const set = (at: number, change: Partial<BookingColumn>) =>
    props.set(columns.map((column, other) => (other === at ? { ...column, ...change } : column)));
  return (
    <div className="sr-grid-box">
      <ErrorBanner error={sample.error} />
      <table className="sr-grid">
        <TableHead columns={[t("booking.column"), t("booking.holds"), t("booking.text"), t("booking.sample")]} />
        <tbody>
          {columns.map((column, at) => (
            <tr key={at}>
              <td>{column.header}</td>
              <td>
                <FieldChoice column={column} set={(change) => set(at, change)} />
              </td>
              <td>
                <TextInput
                  size="xs"
                  maxLength={200}
                  aria-label={f.pair(column.header, t("booking.text"))}
                  value={column.text}
                  disabled={column.field === "ioss"}
                  onChange={(event) => set(at, { text: event.currentTarget.value })}
                />
              </td>
              <td>{sample.data?.[at]}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
