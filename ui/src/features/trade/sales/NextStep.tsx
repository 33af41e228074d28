// The seller's next steps that are no records of the order: pro forma invoice, deposit, payment and credit note.

import { type ReactNode, useEffect, useState } from "react";
import type { OrderView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ExportResult } from "../../../shared/files/ExportDialog";
import { useExport } from "../../../shared/files/useExport";
import { openForm } from "../../../shared/form/open";
import { idOf, joinParts, useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { DEPOSIT_KIND } from "../billing/kinds";
import { useAwaitsDeposit, useReturns, useUnpaidInvoice } from "../billing/OrderBilling";

/** After this long the buttons are shown even if they may still move. */
const MAX_BUTTON_WAIT_MS = 3000;

/** Whether the replies that decide the buttons of an order or invoice are still missing, or outdated, since it was opened. */
export function useAwaitsButtons(subject: string): boolean {
  const queries = [useCall({ call: "billing", subject }), useCall({ call: "paper-options", subject })];
  const [shown, show] = useState<string>();
  if (shown !== subject && queries.every((query) => query.isFetchedAfterMount || !query.isFetching)) show(subject);
  useEffect(() => {
    const timer = setTimeout(() => show(subject), MAX_BUTTON_WAIT_MS);
    return () => clearTimeout(timer);
  }, [subject]);
  return shown !== subject;
}

/** The buttons of these steps, and whether one of them is the page's main button. */
export function useSellerSteps(view: OrderView, isOurTurn: boolean): { before?: ReactNode; hasMain?: boolean } {
  const { t } = useLocale();
  const { party, locked } = useSession();
  const { subject, prices, stage } = view;
  const isOpen = stage === "quoted" || (stage === "agreed" && !view.shipments.length && !view.change && !view.closed);
  const applies = isOpen && idOf(view.seller) === party && prices !== null;
  const { language, issued = [] } = useCall({ call: "paper-options", subject }, { enabled: applies }).data ?? {};
  const awaitsDeposit = useAwaitsDeposit(view) && !locked;
  const exporter = useExport();
  const toCredit = useReturns(view)?.to_credit;
  const credited = view.invoices.find((one) => toCredit?.includes(one.subject));
  const unpaid = useUnpaidInvoice(view);
  const invoice = credited ?? (isOurTurn ? undefined : unpaid);
  if (invoice && !locked) {
    const kind = credited ? "marketplace.credited" : "marketplace.payment-confirmed";
    const before = (
      <Action
        isMain
        onClick={() => openForm(kind, invoice.subject)}
        data-testid={credited ? "next-credit" : "next-payment"}
      >
        {joinParts(t(`actions.${kind}`), invoice.number)}
      </Action>
    );
    return { before, hasMain: true };
  }
  if (!applies || !language) return {};
  const isIssued = issued.some(({ paper }) => paper === "pro-forma");
  const isFirst = stage === "agreed" && !view.invoices.length && !isIssued;
  const makeProForma = () => {
    exporter.request({ call: "paper", paper: "pro-forma", subject, language, evidence: false }, true);
  };
  const before = (
    <>
      <Action isMain={isFirst} loading={exporter.pending} onClick={makeProForma} data-testid="pro-forma">
        {t("sales.pro-forma")}
      </Action>
      {awaitsDeposit && !isFirst && (
        <Action isMain onClick={() => openForm(DEPOSIT_KIND, subject)} data-testid="next-deposit">
          {t(`actions.${DEPOSIT_KIND}`)}
        </Action>
      )}
      <ExportResult exporter={exporter} />
    </>
  );
  return { before, hasMain: isFirst || awaitsDeposit };
}
