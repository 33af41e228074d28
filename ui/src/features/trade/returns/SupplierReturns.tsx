// On a purchase: the rejected goods that are still here, what has gone back, and the button that sends more.

import type { SupplierReturn } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { ButtonRow, Hint, Link, SecondaryButton, Section } from "../../../components/Blocks";
import { QueryError } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { navigate, subjectUrl } from "../../../shared/navigation/route";
import { WhenUnlocked } from "../../../shared/session/Unlock";

function ReturnItem({ back }: { back: SupplierReturn }) {
  const { t, f } = useLocale();
  const takeBack = () => navigate(["correct", back.record], { void: "1", back: window.location.hash });
  return (
    <li data-testid={`sent-back-${back.number}`}>
      <Link href={subjectUrl(back.subject)}>{back.number}</Link>
      <span>{f.list(back.goods.map(([lot, quantity]) => f.pair(lot, f.quantity(quantity))))}</span>
      <WhenUnlocked>
        <SecondaryButton onClick={takeBack}>{t("sales.return-void")}</SecondaryButton>
      </WhenUnlocked>
    </li>
  );
}

export function SupplierReturns({ order }: { order: string }) {
  const { t, f } = useLocale();
  const asked = useCall({ call: "supplier-returnable", order });
  if (!asked.data) return <QueryError query={asked} />;
  const { goods, returns } = asked.data;
  if (goods.length === 0 && returns.length === 0) return null;
  const blocked = goods.filter(({ rejected }) => rejected.value > 0);
  const listed = blocked.map(({ number, rejected }) => `${f.quantity(rejected)} (${number})`);
  return (
    <Section title={t("send-back.section")} id="supplier-returns">
      {blocked.length > 0 && <Hint>{f.pair(t("stock.moves.rejected"), f.list(listed))}</Hint>}
      <ul className="sr-plain sr-trade-list">
        {returns.map((back) => (
          <ReturnItem key={back.subject} back={back} />
        ))}
      </ul>
      <WhenUnlocked>
        <ButtonRow>
          {goods.length > 0 && (
            <SecondaryButton onClick={() => navigate(["orders", "send-back"], { order })} data-testid="send-back">
              {t("send-back.title")}
            </SecondaryButton>
          )}
          {blocked.length > 0 && (
            <SecondaryButton onClick={() => navigate(["orders", "scrap"], { order })} data-testid="scrap-rejected">
              {t("send-back.scrap")}
            </SecondaryButton>
          )}
        </ButtonRow>
      </WhenUnlocked>
    </Section>
  );
}
