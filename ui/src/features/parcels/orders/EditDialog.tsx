// Corrects the address and the lines of a consumer's order.

import { Button, Group, SimpleGrid, Stack, Textarea, TextInput } from "@mantine/core";
import { useState } from "react";
import type { Consumer, ParcelLineEdit, ParcelSheet } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Hint, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { countryChoices } from "../../../shared/form/countries";
import { SubjectField } from "../../../shared/form/pickers";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { revealUnpicked, SearchSelect } from "../../../shared/inputs/SearchSelect";
import { ChangedMeanwhile, Conflicts } from "./Conflicts";

const FIELDS = ["name", "company", "street", "postcode", "town", "region", "email", "phone"] as const;

function AddressFields({ person, set }: { person: Consumer; set(change: Partial<Consumer>): void }) {
  const { t } = useLocale();
  return FIELDS.map((name) => {
    const common = { label: t(`parcels.field.${name}`), autoComplete: "off", "data-testid": `field-${name}` };
    return name === "street" ? (
      <Textarea
        key={name}
        {...common}
        rows={2}
        value={person.street.join("\n")}
        onChange={(event) => set({ street: event.currentTarget.value.split("\n") })}
      />
    ) : (
      <TextInput
        key={name}
        {...common}
        maxLength={200}
        value={person[name]}
        onChange={(event) => set({ [name]: event.currentTarget.value })}
      />
    );
  });
}

function LineFields({
  sheet,
  edits,
  set,
}: {
  sheet: ParcelSheet;
  edits: ParcelLineEdit[];
  set(edits: ParcelLineEdit[]): void;
}) {
  const { t } = useLocale();
  const stored = sheet.order.sale.lines.map((line, at) => ({ ...line, line: at + 1 }));
  const added = edits.filter(({ line }) => line < 0).map((edit) => ({ ...edit, sku: "", title: "" }));
  return [...stored, ...added].map(({ line, product, quantity, sku, title }, at) => {
    const edit = edits.find((edit) => edit.line === line) ?? { line, product, quantity };
    const change = (part: Partial<ParcelLineEdit>) =>
      set([...edits.filter((other) => other !== edit), { ...edit, ...part }].sort((a, b) => b.line - a.line));
    return (
      <Group key={edit.line} grow align="end">
        <SubjectField
          label={joinParts(at + 1, sku, title)}
          path={`lines.${at}.product`}
          required={false}
          error={undefined}
          from={["products"]}
          known={sheet.products}
          placeholder={t("parcels.order.not-shipped")}
          value={edit.product}
          set={(next) => change({ product: (next as string | undefined) ?? null })}
        />
        <TextInput
          label={t("fields.quantity")}
          type="number"
          required
          min={0}
          max={1_000_000}
          defaultValue={quantity}
          onChange={(event) => change({ quantity: Number(event.currentTarget.value) })}
          data-testid={`field-lines.${at}.quantity`}
        />
      </Group>
    );
  });
}

/** It holds only what was typed, so a colleague's change of another field shows up and is kept. */
export function EditDialog({ sheet, onClose }: { sheet: ParcelSheet; onClose(): void }) {
  const { t, f } = useLocale();
  const { order, version } = sheet;
  const [typed, setTyped] = useState<Partial<Consumer>>({});
  const [country, setCountry] = useState<string>();
  // New lines count from -1 downwards until they are saved, since a colleague may add one too.
  const [edits, setEdits] = useState<ParcelLineEdit[]>([]);
  const lines = edits.map((edit) => (edit.line < 0 ? { ...edit, line: order.sale.lines.length - edit.line } : edit));
  const addLine = () =>
    setEdits([...edits, { line: Math.min(0, ...edits.map(({ line }) => line)) - 1, product: null, quantity: 1 }]);
  const consumer = order.consumer ? { ...order.consumer, ...typed } : undefined;
  const save = useRefreshingMutation<"parcel-edit">();
  const submit = () =>
    revealUnpicked() ||
    save.mutate(
      { call: "parcel-edit", order: order.order, changes: { version, consumer, country, lines } },
      { onSuccess: onClose },
    );
  return (
    <Dialog
      opened
      onClose={onClose}
      closeOnClickOutside={false}
      size="lg"
      title={joinParts(t("parcels.order.edit"), order.sale.number)}
    >
      <SubmitForm onSubmit={submit}>
        <Stack gap="xs">
          <SimpleGrid cols={2} verticalSpacing="xs">
            {consumer && <AddressFields person={consumer} set={(change) => setTyped({ ...typed, ...change })} />}
            <SearchSelect
              label={t("parcels.field.country")}
              data={countryChoices(f)}
              disabled={order.shipment !== null}
              value={country ?? order.sale.country}
              onChange={(next) => setCountry(next ?? undefined)}
            />
          </SimpleGrid>
          {!order.shipment && <LineFields sheet={sheet} edits={edits} set={setEdits} />}
          {!order.shipment && (
            <QuietButton mr="auto" onClick={addLine} data-testid="parcel-add-line">
              {t("parcels.order.add-line")}
            </QuietButton>
          )}
          <Hint>{t(order.shipment ? "parcels.order.edit-shipped" : "parcels.order.edit-amounts")}</Hint>
          <Conflicts order={order} />
          <ChangedMeanwhile order={order} />
          <ErrorBanner error={save.error} />
          <Button type="submit" ml="auto" loading={save.isPending} data-testid="parcel-save">
            {t("parcels.order.save")}
          </Button>
        </Stack>
      </SubmitForm>
    </Dialog>
  );
}
