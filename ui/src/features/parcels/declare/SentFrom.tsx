// Corrects the country that parcels are sent from, which decides what declarations they need.

import { Group, NativeSelect } from "@mantine/core";
import { useState } from "react";
import { useRefreshingMutation } from "../../../api/hooks";
import { SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { EU_COUNTRIES } from "../../customs/cases/names";

export function SentFrom({ orders }: { orders: string[] }) {
  const { t, f } = useLocale();
  const [country, setCountry] = useState("");
  const { mutate, isPending, error } = useRefreshingMutation<"parcels-sent-from">();
  const option = (value: string) => ({ value, label: f.country(value) });
  const members = EU_COUNTRIES.map(option).sort((a, b) => a.label.localeCompare(b.label, f.language));
  return (
    <Group align="end" gap="xs" w="100%">
      <NativeSelect
        label={t("parcel-customs.sent-from")}
        data={[{ value: "", label: t("parcel-customs.sent-from-shipping") }, option("CN"), ...members]}
        value={country}
        onChange={(event) => setCountry(event.currentTarget.value)}
      />
      <SecondaryButton
        loading={isPending}
        onClick={() => mutate({ call: "parcels-sent-from", orders, country: country || null })}
      >
        {t("parcel-customs.sent-from-save")}
      </SecondaryButton>
      <ErrorBanner error={error} />
    </Group>
  );
}
