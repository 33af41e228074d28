// Changes one field of the selected products or partners, with a preview of who changes.

import { Button, TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import type { Role, RowChange, RowEdits, UserError } from "../../api/generated";
import { call } from "../../api/host";
import { ButtonRow, Hint, PlainList, QuietButton, Soft } from "../../components/Blocks";
import { Select } from "../../components/Select";
import { ErrorBanner } from "../errors/CallStatus";
import { countryChoices } from "../form/countries";
import { displayNumber, joinParts, useLocale } from "../format/format";
import { Dialog } from "../inputs/controls";
import { SearchSelect } from "../inputs/SearchSelect";
import { WhenUnlocked } from "../session/Unlock";
import { useSigning } from "../signing/signing";
import type { Selected } from "./selection";

const TABLES = {
  products: { kind: "supply-chain.product-amended", fields: ["hs", "origin", "archive", "restore"] },
  parties: { kind: "parties.partner-amended", fields: ["country", "role", "archive", "restore"] },
} as const;
type EditableTable = keyof typeof TABLES;
type Field = (typeof TABLES)[EditableTable]["fields"][number];

const ROLES: Role[] = [
  "buyer",
  "manufacturer",
  "exporter",
  "forwarder",
  "carrier",
  "warehouse",
  "inspector",
  "lender",
  "borrower",
];
const HS_DIGITS = 6;

/** The change, once its value is complete. */
function changeOf(field: Field, value: string): RowChange | null {
  if (field === "archive" || field === "restore") return { archived: field === "archive" };
  if (field === "hs") return value.replace(/[ .]/g, "").length >= HS_DIGITS ? { hs: value } : null;
  if (!value) return null;
  if (field === "role") return { role: value as Role };
  return field === "origin" ? { origin: value } : { country: value };
}

function ValueInput({ field, value, set }: { field: Field; value: string; set(value: string): void }) {
  const { t, f } = useLocale();
  const shared = { label: t("lists.edit.value"), "data-testid": "edit-value" };
  if (field === "archive" || field === "restore") return null;
  if (field === "hs") return <TextInput {...shared} value={value} onChange={(e) => set(e.currentTarget.value)} />;
  const roles = ROLES.map((role) => ({ value: role, label: t(`values.roles.${role}`) }));
  const data = field === "role" ? roles : countryChoices(f);
  return <SearchSelect {...shared} data={data} value={value || null} onChange={(one) => set(one ?? "")} />;
}

function Preview({ edits }: { edits: RowEdits }) {
  const { t, f } = useLocale();
  return (
    <div data-testid="edit-preview">
      <PlainList className="sr-plain sr-row-edits" tabIndex={0}>
        {edits.changed.map(({ row, before }) => (
          <li key={row.subject}>
            {joinParts(displayNumber(row), f.local(row.name))}{" "}
            {before && <Soft>{t("lists.edit.before", { value: before })}</Soft>}
          </li>
        ))}
      </PlainList>
      {edits.unchanged > 0 && <Hint>{t("lists.edit.unchanged", { count: edits.unchanged })}</Hint>}
      {edits.passed_over > 0 && <Hint>{t("lists.edit.passed-over", { count: edits.passed_over })}</Hint>}
    </div>
  );
}

function EditForm({ table, subjects, clear, close }: Selected & { table: EditableTable; close(): void }) {
  const { t } = useLocale();
  const signing = useSigning();
  const { kind, fields } = TABLES[table];
  const [input, setInput] = useState<{ field: Field; value: string }>({ field: fields[0], value: "" });
  const [settled] = useDebouncedValue(input, 200);
  const change = changeOf(settled.field, settled.value);
  const preview = useQuery<RowEdits | null, UserError>({
    queryKey: ["edit-rows", subjects, change],
    queryFn: () => change && call({ call: "edit-rows", subjects, change }),
    // A review is signed only once, so it is never reused.
    gcTime: 0,
  });
  const edits = settled === input ? preview.data : null;
  const count = edits?.changed.length ?? 0;
  const sign = useMutation({
    mutationFn: (review: string) => signing.sign({ review, draft: null, kind, count }),
    onSuccess: clear,
    onError: () => preview.refetch(),
  });
  return (
    <div className="sr-stack">
      <Select
        label={t("lists.edit.field")}
        data={fields.map((field) => ({ value: field, label: t(`lists.edit.fields.${field}`) }))}
        value={input.field}
        allowDeselect={false}
        onChange={(field) => setInput({ field: field as Field, value: "" })}
        data-testid="edit-field"
      />
      <ValueInput key={input.field} {...input} set={(value) => setInput({ ...input, value })} />
      {edits && <Preview edits={edits} />}
      <ErrorBanner error={sign.error ?? preview.error} />
      <ButtonRow>
        <Button
          disabled={!edits?.review}
          loading={sign.isPending}
          onClick={() => edits?.review && sign.mutate(edits.review)}
          data-testid="edit-confirm"
        >
          {t("lists.edit.confirm", { count })}
        </Button>
        <QuietButton onClick={close}>{t("lists.edit.cancel")}</QuietButton>
      </ButtonRow>
    </div>
  );
}

/** The button in the selection bar of a table whose rows can be amended; nothing for other tables. */
export function EditRowsButton({ table, ...selected }: Selected & { table: string }) {
  const { t } = useLocale();
  const [opened, setOpened] = useState(false);
  if (table !== "products" && table !== "parties") return null;
  const close = () => setOpened(false);
  return (
    <WhenUnlocked>
      <Button size="xs" onClick={() => setOpened(true)} data-testid="edit-rows">
        {t("lists.edit.button")}
      </Button>
      <Dialog opened={opened} onClose={close} title={t("lists.edit.title", { count: selected.subjects.length })}>
        <EditForm table={table} {...selected} close={close} />
      </Dialog>
    </WhenUnlocked>
  );
}
