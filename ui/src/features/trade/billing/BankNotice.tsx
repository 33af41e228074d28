// Shows the bank account of an order or invoice, and warns if it is new, withdrawn or not signed by the root key.

import type { BankAccount, BankNotice } from "../../../api/generated";
import { Banner, Facts, Mono } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

/** An account number in groups of four, as banks print it. */
export const groupedNumber = (number: string): string =>
  number.includes("-") ? number : number.replace(/(.{4})(?=.)/g, "$1 ");

export function AccountFacts({ account }: { account: BankAccount }) {
  const { t } = useLocale();
  return (
    <Facts
      items={[
        [t("billing.account.holder"), account.holder],
        [t("billing.account.number"), <Mono key="n">{groupedNumber(account.number)}</Mono>],
        [t("billing.account.bank"), account.bank],
        [t("billing.account.bic"), account.bic],
        [t("billing.account.address"), account.address],
        [t("billing.account.currency"), account.currency],
      ]}
    />
  );
}

/** A buyer is warned; the seller learns what its documents say. */
export function BankWarning({ notice, isSeller }: { notice: BankNotice | null | undefined; isSeller: boolean }) {
  const { t } = useLocale();
  if (!notice) return null;
  const values = { number: groupedNumber(notice.account.number), before: groupedNumber(notice.changed_from ?? "") };
  return (
    <>
      {notice.standing !== "signed" && (
        <Banner
          tone="refused"
          id={`bank-${notice.standing}`}
          title={t(`consequences.bank-${notice.standing}`, values)}
        />
      )}
      {notice.changed_from !== null && (
        <Banner
          tone={isSeller ? "signed" : "late"}
          id="bank-changed"
          title={isSeller ? t("billing.bank-changed-ours", values) : t("consequences.bank-changed", values)}
        />
      )}
    </>
  );
}
