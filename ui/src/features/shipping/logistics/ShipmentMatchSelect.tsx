// Chooses which of the shipments that we have entered a partner's file is about.

import type { ShipmentMatch } from "../../../api/generated";
import { MultiSelect, Select } from "../../../components/Select";
import { joinParts, useLocale } from "../../../shared/format/format";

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
  const isReceived = (id: string) =>
    match.candidates.some(({ shipment, goods }) => shipment === id && goods.length > 0);
  // The core takes several shipments as one text. Only a comma before a subject separates them.
  const [first = NEW, ...parts] = value?.split(/,(?=shipment:)/) ?? [match.chosen ?? NEW, ...(match.parts ?? [])];
  const others = entered.filter((one) => one.value !== first && isReceived(one.value));
  return (
    <>
      <Select
        label={t("partner-file.match")}
        description={t("partner-file.match-why")}
        allowDeselect={false}
        data={[{ value: NEW, label: t("partner-file.match-new") }, ...entered]}
        value={first}
        onChange={(shipment) => shipment && onChange(shipment)}
        data-testid="partner-file-shipment"
      />
      {isReceived(first) && others.length > 0 && (
        <MultiSelect
          label={t("partner-file.match-parts")}
          data={others}
          value={parts}
          onChange={(chosen) => onChange([first, ...chosen].join(","))}
          data-testid="partner-file-parts"
        />
      )}
    </>
  );
}
