// Shows who may hold recalled goods, because the lot of what they got is unknown.

import type { ImpactHolder } from "../../api/generated";
import { Banner, Link, PlainList } from "../../components/Blocks";
import { joinParts, useLocale } from "../../shared/format";
import { routeUrl } from "../../shared/route";

export function PossibleHolders({ holders }: { holders: ImpactHolder[] | undefined }) {
  const { t, f } = useLocale();
  if (!holders) return null;
  return (
    <Banner tone="late" title={t("unknown-lots.possible-holders")} id="recall-possible">
      <PlainList>
        {holders.flatMap(({ id, name, totals }) =>
          totals.map((total) => (
            <li key={`${id} ${total.product}`}>
              {joinParts(f.local(name), total.article, f.local(total.name), f.quantity(total.quantity))}{" "}
              <Link href={routeUrl(["parcels", "lots"], { product: total.product })}>{t("unknown-lots.open")}</Link>
            </li>
          )),
        )}
      </PlainList>
    </Banner>
  );
}
