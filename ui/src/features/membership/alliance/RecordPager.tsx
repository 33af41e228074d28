// Turns the pages of the pending or the rejected records, which are listed oldest first.

import { SecondaryButton, Soft } from "../../../components/Blocks";
import { EXCHANGE_PAGE_SIZE } from "../../../shared/exchangePages";
import { useLocale } from "../../../shared/format";

export function RecordPager({ page, total = 0, onTurn }: { page: number; total?: number; onTurn(page: number): void }) {
  const { t, f } = useLocale();
  if (total <= EXCHANGE_PAGE_SIZE) return null;
  // The list may have shrunk.
  const shown = Math.min(page, Math.ceil(total / EXCHANGE_PAGE_SIZE) - 1);
  const [first, last] = [shown * EXCHANGE_PAGE_SIZE + 1, Math.min(total, (shown + 1) * EXCHANGE_PAGE_SIZE)];
  return (
    <div className="sr-line">
      <SecondaryButton size="xs" disabled={shown === 0} onClick={() => onTurn(shown - 1)}>
        {t("ledger.older")}
      </SecondaryButton>
      <Soft>{t("ledger.range", { first: f.number(first), last: f.number(last), total: f.number(total) })}</Soft>
      <SecondaryButton size="xs" disabled={last === total} onClick={() => onTurn(shown + 1)}>
        {t("ledger.newer-page")}
      </SecondaryButton>
    </div>
  );
}
