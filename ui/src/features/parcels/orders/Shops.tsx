// The settings of each web shop.

import { Button, Group, SimpleGrid, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { Shop } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { EmptyState, PageFrame, PageHead, Section, Soft, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { ImportButton } from "../../../shared/files/ImportButton";
import { joinParts, useLocale } from "../../../shared/format/format";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { EXTENSIONS } from "./Actions";

const FIELDS = [
  "name",
  "contact",
  "return_address",
  "withdrawal_days",
  "carrier",
  "dangerous_goods",
  "ioss",
  "currency",
] as const;

function storedValue(name: string, text: string): string | number | null {
  if (!text) return name === "name" ? "" : null;
  if (name === "withdrawal_days") return Number(text);
  return name === "ioss" || name === "currency" ? text.replace(/\s/g, "").toUpperCase() : text;
}

function ShopForm({ shop }: { shop: Shop }) {
  const { t } = useLocale();
  const [typed, setTyped] = useState<Record<string, string>>({});
  const save = useRefreshingMutation<"shop-save">();
  const changes = Object.entries(typed).map(([name, text]) => [name, storedValue(name, text.trim())]);
  const submit = () =>
    save.mutate(
      { call: "shop-save", shop: { ...shop, ...Object.fromEntries(changes) } },
      { onSuccess: () => setTyped({}) },
    );
  const wrong = FIELDS.find((name) => name === save.error?.field);
  return (
    <SubmitForm onSubmit={submit}>
      <SimpleGrid cols={2} verticalSpacing="xs">
        {FIELDS.map((name) => (
          <TextInput
            key={name}
            label={t(`parcels.shops.${name}`)}
            value={typed[name] ?? shop[name] ?? ""}
            onChange={(event) => setTyped({ ...typed, [name]: event.currentTarget.value })}
            error={name === wrong && save.error && errorMessage(t, save.error)}
            data-testid={`shop-${name}`}
            {...(name === "dangerous_goods" && { placeholder: "3480, 3481" })}
            {...(name === "withdrawal_days" && { type: "number", min: 14, max: 100, placeholder: "14" })}
          />
        ))}
      </SimpleGrid>
      <ErrorBanner error={!wrong && save.error} />
      <Group my="sm">
        <WhenUnlocked>
          <Button type="submit" disabled={changes.length === 0} loading={save.isPending} data-testid="shop-save">
            {t("parcels.order.save")}
          </Button>
        </WhenUnlocked>
        {save.isSuccess && changes.length === 0 && <Soft role="status">{t("parcels.shops.saved")}</Soft>}
      </Group>
    </SubmitForm>
  );
}

export function ShopsPage() {
  const { t } = useLocale();
  const shops = useCall({ call: "shops" });
  return (
    <PageFrame layout="narrow">
      <PageHead title={t("parcels.shops.title")} />
      <QueryStatus query={shops} />
      {shops.data?.length === 0 && (
        <EmptyState action={<ImportButton label={t("parcels.list.import")} as="orders" />}>
          {t("parcels.list.empty")}
        </EmptyState>
      )}
      {shops.data?.map(({ partner, shop }) => (
        <Section key={partner} title={joinParts(shop.name, shop.code)}>
          <ShopForm shop={shop} />
          {EXTENSIONS.map(({ rank, ShopSection }) => ShopSection && <ShopSection key={rank} shop={partner} />)}
        </Section>
      ))}
    </PageFrame>
  );
}
