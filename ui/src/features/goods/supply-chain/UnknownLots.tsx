// Says how much of the lots' stock has left with its lot unknown.

import type { Quantity } from "../../../api/generated";
import { Link, Warning } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";

export const unknownLotsUrl = (product: string) => routeUrl(["parcels", "lots"], { product });

export function UnknownLots({ product, gone }: { product: string; gone: Quantity }) {
  const { t, f } = useLocale();
  return (
    <Warning>
      {t("unknown-lots.in-stock", { quantity: f.quantity(gone) })}{" "}
      <Link href={unknownLotsUrl(product)}>{t("unknown-lots.open")}</Link>
    </Warning>
  );
}
