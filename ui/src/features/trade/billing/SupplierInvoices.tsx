// Suppliers' invoices, from their files or entered by us: all of them as a page, and those of one purchase.

import { TextInput } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useState } from "react";
import type { SupplierInvoice } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  ButtonRow,
  EmptyState,
  Facts,
  Hint,
  Link,
  PageFrame,
  PageHead,
  SecondaryButton,
  Subline,
  TableHead,
} from "../../../components/Blocks";
import { FilterChip } from "../../../components/Chip";
import { BillTable } from "../../../shared/billing/Tables";
import { ErrorBanner, QueryStatus } from "../../../shared/CallStatus";
import { daysFromToday, joinParts, useLocale } from "../../../shared/format";
import { ImportButton } from "../../../shared/ImportButton";
import { Pager } from "../../../shared/Pager";
import { OrderTabs } from "../../../shared/PageTabs";
import { subjectUrl } from "../../../shared/route";
import { useSession } from "../../../shared/session";
import { WhenUnlocked } from "../../../shared/Unlock";
import { PURCHASE_PAGE_SIZE } from "./purchaseInvoices";
import { SupplierInvoiceButton } from "./SupplierInvoiceForm";
import { PostingsDialog } from "./SupplierPostings";

const PAGE_SIZE = 25;
const COLUMNS = ["columns.number", "columns.date", "billing.due", "billing.total", "billing.credited", "billing.open"];

function InvoiceRow({ row, namesOrder, onPost }: { row: SupplierInvoice; namesOrder: boolean; onPost(): void }) {
  const { t, f } = useLocale();
  const { order, is_marked_paid: isPaid } = row;
  const { number, day, due, currency, total, credited, open } = row.invoice;
  const { mutate, isPending, error } = useRefreshingMutation<"supplier-invoice-mark">();
  const isLate = open > 0 && !isPaid && daysFromToday(`${due}T12:00`) < 0;
  return (
    <tr>
      <th scope="row">
        {namesOrder ? <Link href={subjectUrl(order)}>{number}</Link> : number}
        {namesOrder && <Subline>{joinParts(f.local(row.supplier), row.order_number)}</Subline>}
        {row.has_conflict && <small className="sr-late-text sr-block">{t("supplier-invoice.conflict")}</small>}
        <ErrorBanner error={error} />
      </th>
      <td>{f.date(day)}</td>
      <td>
        {f.date(due)}
        {isLate && <small className="sr-late-text sr-block">{t("states.invoice.late")}</small>}
      </td>
      <td>{f.money({ amount: total, currency })}</td>
      <td>{credited !== 0 && f.money({ amount: credited, currency })}</td>
      <td>
        {isPaid ? t("partner-file.marked-paid") : f.money({ amount: open, currency })}
        {open < 0 && !isPaid && <Subline>{t("supplier-invoice.refund")}</Subline>}
      </td>
      <td>
        <ButtonRow>
          {row.is_entered && (
            <WhenUnlocked>
              <SecondaryButton onClick={onPost} data-testid="supplier-postings">
                {t("supplier-invoice.postings")}
              </SecondaryButton>
            </WhenUnlocked>
          )}
          {((open > 0 && !row.is_entered) || isPaid) && (
            <WhenUnlocked>
              <SecondaryButton
                loading={isPending}
                onClick={() => mutate({ call: "supplier-invoice-mark", order, number, paid: !isPaid })}
              >
                {t(isPaid ? "partner-file.mark-unpaid" : "partner-file.mark-paid")}
              </SecondaryButton>
            </WhenUnlocked>
          )}
          {row.is_entered && <SupplierInvoiceButton order={order} currency={currency} replaces={row.invoice} />}
        </ButtonRow>
      </td>
    </tr>
  );
}

interface Filter {
  order?: string;
  unpaid?: boolean;
  text?: string;
}

export function SupplierInvoices(filter: Filter) {
  const [opened, setOpened] = useState<SupplierInvoice>();
  return (
    <>
      <InvoiceTable {...filter} onPost={setOpened} />
      {opened && <PostingsDialog row={opened} onClose={() => setOpened(undefined)} />}
    </>
  );
}

function InvoiceTable({ order, unpaid = false, text = "", onPost }: Filter & { onPost(row: SupplierInvoice): void }) {
  const { t, f } = useLocale();
  const [offset, setOffset] = useState(0);
  const limit = order ? PURCHASE_PAGE_SIZE : PAGE_SIZE;
  const asked = useCall({ call: "supplier-invoices", order, unpaid, text, offset, limit });
  if (!asked.isSuccess) return <QueryStatus query={asked} />;
  const { rows, total, open } = asked.data;
  // The list shrinks as invoices are paid.
  if (offset > 0 && offset >= total) setOffset(0);
  if (total === 0) return !order && <EmptyState>{t(text ? "lists.nothing" : "partner-file.no-invoices")}</EmptyState>;
  return (
    <>
      {!order && <Facts items={[[t("billing.open"), open.length > 0 && f.list(open.map(f.money))]]} />}
      <BillTable label={t("tables.supplier-invoices")} id="stated-invoices">
        <TableHead columns={[...COLUMNS.map((key) => t(key)), null]} />
        <tbody>
          {rows.map((row) => (
            <InvoiceRow
              key={`${row.order} ${row.invoice.number}`}
              row={row}
              namesOrder={!order}
              onPost={() => onPost(row)}
            />
          ))}
        </tbody>
      </BillTable>
      <Pager offset={offset} size={limit} total={total} onTurn={setOffset} />
      <Hint>
        {rows.some((row) => !row.is_entered) && t("partner-file.invoices")}{" "}
        {rows.some((row) => row.is_entered) && t("supplier-invoice.parts")}
      </Hint>
    </>
  );
}

export function SupplierInvoicesPage() {
  const { t } = useLocale();
  const { shared } = useSession();
  const [unpaid, setUnpaid] = useState(true);
  const [typed, setTyped] = useState("");
  const [text] = useDebouncedValue(typed, 200);
  return (
    <PageFrame layout="wide">
      <PageHead title={t("nav.orders")}>
        <WhenUnlocked>
          <ImportButton />
        </WhenUnlocked>
      </PageHead>
      <OrderTabs tab="supplier-invoices" />
      <div className="sr-bill-stack">
        <ButtonRow>
          <FilterChip
            id="chip-unpaid"
            label={t("states.invoice.unpaid")}
            pressed={unpaid}
            onClick={() => setUnpaid(true)}
          />
          <FilterChip id="chip-all" label={t("lists.all")} pressed={!unpaid} onClick={() => setUnpaid(false)} />
          <TextInput
            size="xs"
            aria-label={t("lists.filter")}
            placeholder={t("lists.filter")}
            value={typed}
            onChange={(event) => setTyped(event.currentTarget.value)}
          />
        </ButtonRow>
        {shared && (
          <Hint>
            <Link href="#/orders/invoices">{t("partner-file.members-invoices")}</Link>
          </Hint>
        )}
        <SupplierInvoices key={`${unpaid} ${text}`} unpaid={unpaid} text={text} />
      </div>
    </PageFrame>
  );
}
