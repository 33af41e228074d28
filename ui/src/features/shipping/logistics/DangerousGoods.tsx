// Shows the dangerous goods that are stated of a shipment.

import { Banner } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

export function DangerousGoodsBanner({ entries }: { entries: string | undefined }) {
  const { t } = useLocale();
  if (!entries) return null;
  return (
    <Banner tone="late" id="dangerous-goods" title={`${t("fields.dangerous_goods")}: ${entries}`}>
      {t("shipments.no-declaration")}
    </Banner>
  );
}
