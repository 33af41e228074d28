// Links the other deliveries that bear the number of a lot. Each has its own page, history and trace.

import type { LotView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, Link } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { stockName } from "./Stock";

export function OtherDeliveries({ lot }: { lot: LotView }) {
  const { t } = useLocale();
  const { data } = useCall({ call: "stock-on-hand", subject: lot.product, search: lot.number, offset: 0 });
  const others = data?.stocks.filter((stock) => stock.number === lot.number && stock.lot !== lot.subject) ?? [];
  if (!data || others.length === 0) return null;
  return (
    <Hint data-testid="other-deliveries">
      {t("stock.other-deliveries")}
      {others.map((stock, n) => (
        <span key={stock.lot + stock.received_in}>
          {n > 0 ? " · " : " "}
          <Link href={subjectUrl(stock.lot)}>{stockName(stock)}</Link>
        </span>
      ))}
      {data.total > data.stocks.length && <Link href={subjectUrl(lot.product)}> · {t("common.more")}</Link>}
    </Hint>
  );
}
