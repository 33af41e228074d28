// Proposes the place and the materials of a product's last lot for the next one.

import { Button } from "@mantine/core";
import type { UsedMaterial } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { ButtonRow, Hint } from "../../../components/Blocks";
import type { FormExtraProps, FormValues } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format/format";
import { hasMaterials, withRowDefaults } from "./materials";

/** Lot number and quantity differ each time, so they stay empty. */
const asRow = ({ material, quantity, supplier, origin }: UsedMaterial): FormValues => ({
  material,
  quantity: { text: "", unit: quantity.unit },
  supplier: supplier ?? "",
  origin: origin ?? "",
});

export function LastLotProposal({ values, set }: FormExtraProps) {
  const { t, f } = useLocale();
  const product = typeof values.product === "string" ? values.product : "";
  const last = useCall({ call: "last-lot", product }, { enabled: product.startsWith("product:") }).data;
  if (!last) return null;
  const takesMaterials = last.materials.length > 0 && !hasMaterials(values);
  const takeOver = () =>
    set(
      withRowDefaults({
        ...values,
        place: values.place ?? last.place,
        ...(takesMaterials && { materials: last.materials.map(asRow) }),
      }),
    );
  const used = last.materials.map(({ name, quantity }) => `${f.local(name)} ${f.quantity(quantity)}`);
  const facts = joinParts(f.quantity(last.made), f.town(last.place), f.list(used));
  return (
    <div data-testid="last-lot">
      <Hint>{t("materials.last-lot", { number: last.number, facts })}</Hint>
      {(takesMaterials || !values.place) && (
        <ButtonRow>
          <Button variant="default" onClick={takeOver} data-testid="take-last-lot">
            {t("materials.take-last-lot")}
          </Button>
        </ButtonRow>
      )}
    </div>
  );
}
