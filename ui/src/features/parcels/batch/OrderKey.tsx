// Whether a WooCommerce shop finds the orders of a confirmation by number or by ID.

import { Button, NativeSelect } from "@mantine/core";
import type { ShopKeyQuestion, ShopOrderKey } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, ButtonRow, Paragraph } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { WhenUnlocked } from "../../../shared/session/Unlock";

const KEYS: ShopOrderKey[] = ["number", "id"];

export function OrderKeyQuestion({ shop, number, id, onDone }: ShopKeyQuestion & { onDone(): void }) {
  const { t } = useLocale();
  const save = useRefreshingMutation<"shop-save">(onDone);
  return (
    <Banner tone="late" title={t("parcel-batch.key-question", { shop: shop.name, number, id })}>
      <Paragraph>{t("parcel-batch.key-why")}</Paragraph>
      <ButtonRow>
        <WhenUnlocked>
          {KEYS.map((key) => (
            <Button
              key={key}
              variant={key === "number" ? "filled" : "default"}
              disabled={save.isPending}
              onClick={() => save.mutate({ call: "shop-save", shop: { ...shop, confirm_by: key } })}
            >
              {t(`parcel-batch.keys.${key}`)}
            </Button>
          ))}
        </WhenUnlocked>
      </ButtonRow>
      <ErrorBanner error={save.error} />
    </Banner>
  );
}

/** Changes the answer. */
export function OrderKeySetting(props: { shop: string }) {
  const { t } = useLocale();
  const shop = useCall({ call: "shops" }).data?.find(({ partner }) => partner === props.shop)?.shop;
  const save = useRefreshingMutation<"shop-save">();
  if (!shop?.confirm_by) return null;
  const choose = (key: string) =>
    save.mutate({ call: "shop-save", shop: { ...shop, confirm_by: key as ShopOrderKey } });
  return (
    <WhenUnlocked>
      <NativeSelect
        label={t("parcel-batch.confirm")}
        description={t("parcel-batch.key-why")}
        data={KEYS.map((value) => ({ value, label: t(`parcel-batch.keys.${value}`) }))}
        value={shop.confirm_by}
        onChange={(event) => choose(event.currentTarget.value)}
      />
      <ErrorBanner error={save.error} />
    </WhenUnlocked>
  );
}
