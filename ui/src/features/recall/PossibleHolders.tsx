// Shows who may hold recalled goods, because the lot of what they got is unknown.

import type { ImpactHolder, RecallHoldings } from "../../api/generated";
import { Banner, Link, PlainList } from "../../components/Blocks";
import { joinParts, useLocale } from "../../shared/format/format";
import { routeUrl, subjectUrl } from "../../shared/navigation/route";

/** Orders and invoices that are linked for one holder; the spreadsheet has all. */
const MAX_SALES = 5;

const isShopHolder = ({ id }: ImpactHolder) => id.includes(":webshop.");

/** All who must be told, whether or not their lot is known. */
export const addressees = ({ customers, possible = [] }: RecallHoldings) => [...customers, ...possible];

/** Links to the sales without a packing list, and to the naming of lots for all else. */
function Sources({ holder, product }: { holder: ImpactHolder; product: string }) {
  const { t } = useLocale();
  const all = holder.lines.flatMap(({ goods, shipment }) => (shipment && goods.product === product ? [shipment] : []));
  const sales = isShopHolder(holder) ? [] : all.filter(({ subject }) => !subject.startsWith("shipment:"));
  return (
    <>
      {sales.slice(0, MAX_SALES).map(({ subject, number }, n) => (
        <span key={n}>
          <Link href={subjectUrl(subject)}>{number}</Link>{" "}
        </span>
      ))}
      {sales.length > MAX_SALES && "… "}
      {(isShopHolder(holder) || sales.length < all.length) && (
        <Link href={routeUrl(["parcels", "lots"], { product })}>{t("unknown-lots.open")}</Link>
      )}
    </>
  );
}

export function PossibleHolders({ holders }: { holders: ImpactHolder[] | undefined }) {
  const { t, f } = useLocale();
  if (!holders) return null;
  return (
    <Banner tone="late" title={t("unknown-lots.possible-holders")} id="recall-possible">
      <PlainList>
        {holders.flatMap((holder) =>
          holder.totals.map((total) => (
            <li key={`${holder.id} ${total.product}`}>
              {joinParts(f.local(holder.name), total.article, f.local(total.name), f.quantity(total.quantity))}{" "}
              <Sources holder={holder} product={total.product} />
            </li>
          )),
        )}
      </PlainList>
    </Banner>
  );
}
