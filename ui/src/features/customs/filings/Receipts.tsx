// The receipts of China's system on a declaration's page.

import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Banner, Facts, Hint, Mono, SecondaryButton, Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { ReceiptsButton, ReceiptsResult, ReceiptTable, useReceiptImport, useStatusText } from "./CustomsReceipts";

export function FilingReceipts({ filing }: { filing: string }) {
  const { t } = useLocale();
  const statusText = useStatusText();
  const query = useCall({ call: "customs-receipts", filing });
  const handle = useRefreshingMutation<"customs-receipts">();
  const reader = useReceiptImport();
  const { receipts = [], open = [] } = query.data ?? {};
  const listNumber = receipts.findLast((one) => one.list_number)?.list_number;
  return (
    <Section title={t("filings.receipts.title")} id="customs-receipts" actions={<ReceiptsButton reader={reader} />}>
      <div className="sr-stack">
        <ReceiptsResult reader={reader} shown={filing} />
        <ErrorBanner error={handle.error} />
        {open.length > 0 && (
          <Banner
            tone="refused"
            id="receipt-open"
            title={open.map((one) => (
              <div key={one.answers + one.number}>
                {t(`filings.answers.${one.answers}`)} · {statusText(one)} {one.info}
              </div>
            ))}
          >
            <SecondaryButton mt={4} onClick={() => handle.mutate({ call: "customs-receipts", filing, handled: true })}>
              {t("filings.receipts.handled")}
            </SecondaryButton>
          </Banner>
        )}
        {listNumber && <Facts items={[[t("filings.receipts.list-number"), <Mono key="n">{listNumber}</Mono>]]} />}
        {receipts.length > 0 ? (
          <ReceiptTable
            rows={receipts.toReversed().map((receipt) => ({ receipt }))}
            onRemove={(remove) => handle.mutate({ call: "customs-receipts", filing, remove })}
          />
        ) : (
          <Hint>{t("filings.receipts.none")}</Hint>
        )}
      </div>
    </Section>
  );
}
