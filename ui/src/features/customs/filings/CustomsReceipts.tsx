// Reads the receipts (回执) of China's customs system, and shows what they say.

import { FileButton } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { CustomsReceipt } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Banner, Paragraph, SecondaryButton, Subline } from "../../../components/Blocks";
import { base64Of } from "../../../components/FileDrop";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { SubjectLink } from "../../../shared/records/RecordBody";

/** Whether a file that the user wants to import holds receipts. */
export async function isReceiptFile(file: File): Promise<boolean> {
  if (!/\.xml$/i.test(file.name)) return false;
  return /<(\w+:)?returnStatus>/.test(atob(await base64Of(file.slice(0, 65_536))));
}

export function useReceiptImport() {
  const mutation = useRefreshingMutation<"customs-receipts-import">();
  const read = async (chosen: File[]) => {
    const files = await Promise.all(chosen.map(async (file) => ({ name: file.name, content: await base64Of(file) })));
    if (files.length > 0) mutation.mutate({ call: "customs-receipts-import", files });
  };
  return { mutation, read };
}
type Reader = ReturnType<typeof useReceiptImport>;

export function useStatusText() {
  const { t } = useLocale();
  return ({ status, outcome }: CustomsReceipt) =>
    `${t([`filings.status.${status}`, `filings.outcome.${outcome}`])} (${status})`;
}

export function ReceiptsButton({ reader }: { reader: Reader }) {
  const { t } = useLocale();
  const label = t("filings.receipts.read");
  return (
    <FileButton
      key={reader.mutation.submittedAt}
      multiple
      onChange={reader.read}
      inputProps={{ "aria-label": label, "data-testid": "receipts-file" } as object}
    >
      {(button) => (
        <Action loading={reader.mutation.isPending} {...button}>
          {label}
        </Action>
      )}
    </FileButton>
  );
}

interface ReceiptTableProps {
  /** `filing` is null for a receipt that matched none. */
  rows: Array<{ receipt: CustomsReceipt; filing?: string | null }>;
  onRemove?(receipt: CustomsReceipt): void;
}

export function ReceiptTable({ rows, onRemove }: ReceiptTableProps) {
  const { t, f } = useLocale();
  const statusText = useStatusText();
  return (
    <table className="sr-comparison" data-testid="receipt-table">
      <tbody>
        {rows.map(({ receipt, filing }, n) => (
          <tr key={n}>
            <th scope="row">
              {t(`filings.answers.${receipt.answers}`)} {receipt.number}
              <Subline>{f.time(receipt.at)}</Subline>
            </th>
            <td>
              {statusText(receipt)}
              <Subline>{receipt.info}</Subline>
            </td>
            {filing !== undefined && (
              <td>{filing ? <SubjectLink id={filing} names={{}} /> : t("filings.no-filing")}</td>
            )}
            {onRemove && (
              <td>
                <SecondaryButton size="compact-xs" onClick={() => onRemove(receipt)}>
                  {t("filings.receipts.remove")}
                </SecondaryButton>
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The outcome of reading files. The filing `shown` has its receipts on the page already. */
export function ReceiptsResult({ reader, shown }: { reader: Reader; shown?: string }) {
  const { t, f } = useLocale();
  const { data, error } = reader.mutation;
  if (!data) return <ErrorBanner error={error} />;
  const rows = [
    ...data.filings.filter(([filing]) => filing !== shown).map(([filing, , receipt]) => ({ receipt, filing })),
    ...data.unmatched.map((receipt) => ({ receipt, filing: null })),
  ];
  const counts = t("filings.receipts.counts", { added: data.added, known: data.known });
  return (
    <div className="sr-stack sr-receipts-read" data-testid="receipts-read">
      {data.problems.map((problem, n) => (
        <Banner key={n} tone="refused" title={f.pair(problem.values.file ?? "", errorMessage(t, problem))} />
      ))}
      <Paragraph role="status">
        {f.text([counts, data.unmatched.length > 0 && t("filings.receipts.unmatched")])}
      </Paragraph>
      {rows.length > 0 && <ReceiptTable rows={rows} />}
    </div>
  );
}
