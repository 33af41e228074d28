// The lots that a supplier's file has advised for a shipment.

import type { BoughtInLot, ShipmentView } from "../../../api/generated";
import { Hint, Link, PlainList, SecondaryButton, Section, Warning } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { navigate, subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";

const count = (about: string) =>
  navigate(["form", "supply-chain.adjusted"], { about, said: JSON.stringify({ reason: "count" }) });

export function BoughtIn({ view, lots }: { view: ShipmentView; lots?: BoughtInLot[] }) {
  const { t, f } = useLocale();
  if (!lots) return null;
  const isHere = view.stage === "delivered";
  const differs = view.exceptions.some(({ code }) => code === "shortage" || code === "damage");
  return (
    <Section title={t("partner-file.lots")} id="bought-in">
      {!isHere && view.stage !== "cancelled" && <Hint>{t("partner-file.in-stock")}</Hint>}
      {differs && <Warning>{t("partner-file.short")}</Warning>}
      <PlainList>
        {lots.map(({ lot, number, article, advised, left, serials, omitted_serials }) => (
          <li key={lot}>
            <Link href={subjectUrl(lot)}>{number}</Link>{" "}
            {joinParts(article, f.quantity(advised), isHere && t("stock.on-hand", { quantity: f.quantity(left) }))}{" "}
            {(isHere || differs) && (
              <WhenUnlocked>
                <SecondaryButton onClick={() => count(lot)}>{t("stock.count")}</SecondaryButton>
              </WhenUnlocked>
            )}
            {omitted_serials && <div className="sr-warn">{t("errors.partner-file.serials-omitted", { number })}</div>}
            {serials && (
              <details>
                <summary className="sr-soft">{t("partner-file.serials")}</summary>
                {serials.join(", ")}
              </details>
            )}
          </li>
        ))}
      </PlainList>
    </Section>
  );
}
