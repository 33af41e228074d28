// Shows the address that the shop reported after an order was shipped.

import { useCall } from "../../../api/hooks";
import { Warning } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

export const useNewAddress = (order: string) => useCall({ call: "parcel", order }).data?.order.consumer?.new_address;

export function NewAddress({ order }: { order: string }) {
  const { t, f } = useLocale();
  const to = useNewAddress(order);
  if (!to) return null;
  const parts = [
    to.name,
    to.company,
    ...to.street,
    `${to.postcode} ${to.town}`.trim(),
    to.region,
    f.country(to.country),
  ];
  return <Warning>{t("parcels.order.new-address", { address: parts.filter(Boolean).join(", ") })}</Warning>;
}
