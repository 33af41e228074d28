// Chooses which of the shipments that we have entered a partner's file is about.

import type { ShipmentMatch } from "../api/generated";
import { Select } from "../components/Select";
import { joinParts, useLocale } from "./format";

const NEW = "new";
const MAX_GOODS = 3;

interface Props {
  match: ShipmentMatch;
  value: string | undefined;
  onChange(shipment: string): void;
}

export function ShipmentMatchSelect({ match, value, onChange }: Props) {
  const { t, f } = useLocale();
  const entered = match.candidates.map(({ shipment, number, orders, delivered, goods }) => ({
    value: shipment,
    label: joinParts(
      number,
      ...orders,
      delivered && f.day(delivered),
      ...goods.slice(0, MAX_GOODS).map(([article, quantity]) => f.pair(article, f.quantity(quantity))),
    ),
  }));
  return (
    <Select
      label={t("partner-file.match")}
      description={t("partner-file.match-why")}
      allowDeselect={false}
      data={[{ value: NEW, label: t("partner-file.match-new") }, ...entered]}
      value={value ?? match.chosen ?? NEW}
      onChange={(shipment) => shipment && onChange(shipment)}
      data-testid="partner-file-shipment"
    />
  );
}
