// The fields that give our article number for each product in a partner's file or letter.

import { TextInput } from "@mantine/core";
import type { PartnerFileChoices, PartnerFileReport } from "../../../api/generated";
import { joinParts, useLocale } from "../../../shared/format/format";

type Matches = PartnerFileChoices["products"];

interface Props {
  report: PartnerFileReport;
  value: Matches;
  onChange(products: Matches): void;
}

export function ProductMatches({ report, value: chosen, onChange }: Props) {
  const { t, f } = useLocale();
  const { products, warnings } = report;
  if (products.length === 0) return null;
  const hasDoubt = products.some((one) => !one.known_as) || warnings.some(({ code }) => code.includes("product"));
  return (
    <details open={hasDoubt || !!chosen}>
      <summary>{t("partner-file.products")}</summary>
      {products.map(({ theirs, name, ours, known_as }) => {
        const number = chosen?.[theirs] ?? ours;
        const proposed = known_as ? f.local(known_as) : t("partner-file.new-product");
        return (
          <TextInput
            key={`${theirs} ${ours}`}
            mt="xs"
            label={joinParts(theirs, f.local(name))}
            // A line that vanished on blur would move the button away from under the click.
            description={number === ours ? proposed : "\u00a0"}
            defaultValue={ours}
            onBlur={({ currentTarget: { value } }) => value !== number && onChange({ ...chosen, [theirs]: value })}
          />
        );
      })}
    </details>
  );
}
