// Says that a balance lacks rejected invoices or payments, and leads to them.

import { Link, Warning } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";

export function RejectedNotice({ count }: { count?: number }) {
  const { t, f } = useLocale();
  if (!count) return null;
  return (
    <Warning role="status">
      {t("billing.rejected", { number: f.number(count) })}{" "}
      <Link href={routeUrl(["network", "rejected"])}>{t("billing.rejected-open")}</Link>
    </Warning>
  );
}
