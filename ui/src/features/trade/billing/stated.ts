// Shows a credit note as the customer reads it: at reduced prices, with a line for each change of price.

import type { Billed, BilledPart } from "../../../api/generated";

function statedPart({ stated, ...part }: BilledPart): BilledPart {
  if (!stated) return part;
  const negated = stated.taxes.map(({ rate, net, tax }) => ({ rate, net: -net, tax: -tax }));
  const groups = [...part.adjustment_taxes, ...part.calculation.taxes, ...negated];
  const taxAt = (rate: number) => groups.reduce((sum, group) => sum + (group.rate === rate ? group.tax : 0), 0);
  return {
    ...part,
    calculation: stated,
    adjustment: part.adjustment + part.calculation.total - stated.total,
    adjustment_taxes: groups.filter(({ rate }) => taxAt(rate) !== 0),
  };
}

export const statedParts = ({ parts = [] }: Billed): BilledPart[] => parts.map(statedPart);

/** Its goods' share of earlier reductions. */
export const deductedOf = ({ parts = [] }: Billed): number =>
  parts.reduce((sum, part) => sum + (part.deducted ?? 0), 0);

/** The amount beside goods, fees, changes of price and earlier reductions. */
export function plainAmountOf(billed: Billed): number {
  if (!billed.parts?.length) return billed.adjustment;
  return statedParts(billed).reduce((sum, part) => sum + part.adjustment, deductedOf(billed));
}
