// Asks where the goods come from that the stock lacks: from a lot that is held back, or from none in the books.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { Quantity, ShortfallAnswer, Unrecorded, UserError } from "../../../api/generated";
import { ButtonRow, Paragraph, PlainList, SecondaryButton } from "../../../components/Blocks";
import { countryChoices } from "../../../shared/form/countries";
import { shortId, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";

interface HeldLot {
  lot: string;
  quantity: Quantity | null;
  reason: "recalled" | "suspected" | "expired" | "failed" | "younger" | "items";
}

interface ShortGoods {
  product: string;
  quantity: Quantity;
  held: HeldLot[];
  needs_origin: boolean;
}

/** What is still unexplained, and the answer that the request had. */
export interface ShortfallQuestion {
  goods: ShortGoods[];
  given?: ShortfallAnswer;
}

/** The question that an error asks, if it is about a shortfall. */
export function shortfallOf({ values }: UserError, given?: ShortfallAnswer): ShortfallQuestion | undefined {
  return values.shortfall ? { ...JSON.parse(values.shortfall), given } : undefined;
}

interface ShortfallProps {
  question: ShortfallQuestion;
  onAnswer(answer: ShortfallAnswer): void;
  onBack(): void;
}

function HeldLots({ short, onChoose }: { short: ShortGoods; onChoose(lot: string): void }) {
  const { t, f } = useLocale();
  return short.held.map(({ lot, quantity, reason }) => (
    <div key={lot}>
      <Paragraph className="sr-warn sr-tight">
        {t(`packing.held.${reason}`, { lot, quantity: quantity && f.quantity(quantity) })}
      </Paragraph>
      <SecondaryButton size="sm" onClick={() => onChoose(lot)} data-testid={`from-lot-${lot}`}>
        {t(reason === "recalled" ? "packing.short-from-recalled" : "packing.short-from", { lot })}
      </SecondaryButton>
    </div>
  ));
}

export function Shortfall({ question: { goods, given }, onAnswer, onBack }: ShortfallProps) {
  const { t, f } = useLocale();
  const [origins, setOrigins] = useState(given?.origins ?? {});
  const answered = given?.lots ?? [];
  const declined = goods.flatMap(({ product, held }) => held.map(({ lot }) => ({ product, lot, is_source: false })));
  const lacksOrigin = goods.some((short) => short.needs_origin && !origins[short.product]);
  const unrecorded = (rest: Unrecorded) => onAnswer({ lots: [...answered, ...declined], rest, origins });
  return (
    <Dialog opened onClose={onBack} title={t("packing.short")}>
      <PlainList data-testid="shortfall">
        {goods.map((short) => {
          const { product } = short;
          const choose = (lot: string) => onAnswer({ lots: [...answered, { product, lot, is_source: true }], origins });
          return (
            <li key={product}>
              {t("packing.short-line", { product: shortId(product), quantity: f.quantity(short.quantity) })}
              <HeldLots short={short} onChoose={choose} />
              {short.needs_origin && (
                <SearchSelect
                  label={t("packing.short-origin", { product: shortId(product) })}
                  data={countryChoices(f)}
                  value={origins[product] ?? null}
                  onChange={(country) => country && setOrigins({ ...origins, [product]: country })}
                  data-testid="shortfall-origin"
                />
              )}
            </li>
          );
        })}
      </PlainList>
      <Paragraph>{t("packing.short-why")}</Paragraph>
      <ButtonRow>
        <Button disabled={lacksOrigin} onClick={() => unrecorded("new-lot")} data-testid="make-missing">
          {t(declined.length > 0 ? "packing.short-other" : "packing.short-make")}
        </Button>
        {declined.length + answered.length === 0 && (
          <SecondaryButton
            size="sm"
            disabled={lacksOrigin}
            onClick={() => unrecorded("no-stock")}
            data-testid="keep-no-stock"
          >
            {t("packing.short-no-stock")}
          </SecondaryButton>
        )}
        <SecondaryButton size="sm" onClick={onBack} data-autofocus data-testid="change-quantities">
          {t("packing.short-back")}
        </SecondaryButton>
      </ButtonRow>
    </Dialog>
  );
}
