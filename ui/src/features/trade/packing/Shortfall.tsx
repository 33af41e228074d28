// Asks before a packing records goods as made that are not in stock.

import { Button } from "@mantine/core";
import type { PackingReview } from "../../../api/generated";
import { ButtonRow, Paragraph, PlainList, SecondaryButton } from "../../../components/Blocks";
import { shortId, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { SigningEffects } from "../../../shared/signing/ReviewScreen";

/** The warnings about lots that are in stock but were not taken. */
const HELD_LOT = /^consequence\.stock-(recalled|suspected|expired|younger)-short$/;

export function Shortfall(props: { reviewed: PackingReview; onAgree(): void; onBack(): void }) {
  const { t, f } = useLocale();
  const { made, review } = props.reviewed;
  const held = review.records.flatMap((record) => record.consequences).filter(({ code }) => HELD_LOT.test(code));
  return (
    <Dialog opened onClose={props.onBack} title={t("packing.short")}>
      <PlainList data-testid="shortfall">
        {made.map(({ number, product, quantity, origin }) => (
          <li key={number}>
            {t("packing.short-line", {
              product: shortId(product),
              quantity: f.quantity(quantity),
              country: f.country(origin),
            })}
          </li>
        ))}
      </PlainList>
      {held.length > 0 && <SigningEffects effects={held} />}
      <Paragraph>{t("packing.short-why")}</Paragraph>
      <ButtonRow>
        <Button onClick={props.onAgree} data-autofocus data-testid="make-missing">
          {t("packing.short-make")}
        </Button>
        <SecondaryButton size="sm" onClick={props.onBack} data-testid="change-quantities">
          {t("packing.short-back")}
        </SecondaryButton>
      </ButtonRow>
    </Dialog>
  );
}
