// Says how much of a product's stock has left with its lot unknown.

import { useCall } from "../../../api/hooks";
import { Link, Warning } from "../../../components/Blocks";
import { QueryError } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";

export function UnknownLots({ product, day }: { product: string; day?: string }) {
  const { t, f } = useLocale();
  const asked = useCall({ call: "unknown-lots-total", product, day });
  if (!asked.data?.value) return <QueryError query={asked} />;
  return (
    <Warning>
      {t("unknown-lots.in-stock", { quantity: f.quantity(asked.data) })}{" "}
      <Link href={routeUrl(["parcels", "lots"], { product })}>{t("unknown-lots.open")}</Link>
    </Warning>
  );
}
