// Leads the seller from a return to the entries that bring it into stock and accounts.

import { useState } from "react";
import type { Detail, OrderView } from "../../../api/generated";
import { ButtonRow, Hint, Link, SecondaryButton } from "../../../components/Blocks";
import { formPageUrl } from "../../../shared/form/open";
import { idOf, joinParts, useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";

const countUrl = (about: string) =>
  routeUrl(["form", "supply-chain.adjusted"], { about, said: JSON.stringify({ reason: "count" }) });

type Props = { detail: Detail; view: OrderView };

/** Only for a customer without a key can we record the return shipment ourselves. */
function StockLinks({ detail, view, lines }: Props & { lines: { product: string }[] }) {
  const { t } = useLocale();
  if ("partner" in view.buyer && lines.length > 0) {
    return (
      <ButtonRow>
        <Link href={routeUrl(["orders", "return"], { order: view.subject })}>{t("sales.return-lots")}</Link>
      </ButtonRow>
    );
  }
  return (
    <ButtonRow>
      {[...new Set(lines.map((line) => line.product))].map((product) => (
        <Link key={product} href={countUrl(product)}>
          {joinParts(t("stock.count"), detail.names[product]?.number)}
        </Link>
      ))}
    </ButtonRow>
  );
}

function CreditLinks({ view }: { view: OrderView }) {
  const { t } = useLocale();
  return (
    <ButtonRow>
      {view.invoices.map(({ subject, number }) => (
        <Link key={subject} href={formPageUrl("marketplace.credited", subject)}>
          {joinParts(t("actions.marketplace.credited"), number)}
        </Link>
      ))}
    </ButtonRow>
  );
}

export function AfterRefund({ detail, view }: Props) {
  const { t } = useLocale();
  const refunded = view.returns.filter(({ refund, standing }) => refund && standing !== "ended");
  if (useSession().party !== idOf(view.seller) || !refunded.length) return null;
  const lines = refunded.flatMap((goodsReturn) => (goodsReturn.shipment ? [] : goodsReturn.lines));
  return (
    <>
      {lines.length > 0 && <Hint>{t("consequences.return-stock")}</Hint>}
      <StockLinks detail={detail} view={view} lines={lines} />
      {view.invoices.length > 0 && <Hint>{t("consequences.return-credit")}</Hint>}
      <CreditLinks view={view} />
    </>
  );
}

/** For goods that come back without a request, which would need the buyer's goods receipt. */
export function BookReturn({ detail, view }: Props) {
  const { t } = useLocale();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <ButtonRow>
        <SecondaryButton aria-expanded={isOpen} onClick={() => setOpen(!isOpen)} data-testid="book-return">
          {t("sales.book-return")}
        </SecondaryButton>
      </ButtonRow>
      {isOpen && (
        <>
          <Hint>{t("partner" in view.buyer ? "sales.return-lots-why" : "sales.book-return-why")}</Hint>
          <StockLinks detail={detail} view={view} lines={view.lines} />
          <CreditLinks view={view} />
        </>
      )}
    </>
  );
}
