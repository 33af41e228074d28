// Warranty claims and service tickets: the list of all, those of one lot or item, and their dialog.

import { useState } from "react";
import type { Detail, ServiceTicket, ServiceTicketLine, TicketStatus } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { EmptyState, Link, QuietButton, SecondaryButton, Subline } from "../../../components/Blocks";
import { OptionalSection } from "../../../components/OptionalSection";
import { descending } from "../../../components/Table";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import type { Field } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format/format";
import { ListFrame, type RowsColumn, RowsTable } from "../../../shared/list/RowsTable";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { currentTime } from "../../../shared/time/clock";
import { firmDay } from "../../../shared/time/zones";
import { type Entry, EntryDialog, labelled, type Reader } from "./EntryDialog";
import "./conformity.css";

/** The legal guarantee for consumers in the EU. */
const USUAL_MONTHS = 24;
const STATUSES: TicketStatus[] = ["open", "repaired", "replaced", "refunded", "rejected"];
const GOODS: Field = { path: "goods", type: "subject", from: ["lots", "items"] };
const FIELDS: Field[] = [
  { path: "serial", type: "text", optional: true },
  { path: "problem", type: "long", keepsLines: true },
  { path: "customer", type: "text", optional: true },
  { path: "reported", type: "day" },
  { path: "warranty_months", type: "count", optional: true },
  { path: "delivered", type: "day", optional: true },
];
const OUTCOME: Field[] = [
  { path: "status", label: "tickets.state", type: "select", options: STATUSES, optionPrefix: "tickets.status" },
  { path: "resolution", type: "long", keepsLines: true, optional: true },
];

interface TicketDialogProps {
  goods: string | null;
  edited: ServiceTicket | null;
  months: number;
  close(): void;
}

function TicketDialog({ goods, edited, months, close }: TicketDialogProps) {
  const { t } = useLocale();
  const unit = edited?.goods ?? goods;
  const asked = FIELDS.filter(({ path }) => path !== "serial" || !unit?.startsWith("item:"));
  const entry = (read: Reader): Entry => ({
    call: "ticket-save",
    ticket: {
      id: edited?.id ?? "",
      revision: edited?.revision ?? 0,
      goods: unit ?? read.text("goods") ?? "",
      serial: read.text("serial"),
      warranty_months: read.count("warranty_months"),
      reported: read.day("reported") ?? "",
      delivered: read.day("delivered"),
      customer: read.text("customer"),
      problem: (read.text("problem") ?? "").split("\n"),
      status: (read.text("status") ?? "open") as TicketStatus,
      resolution: (read.text("resolution") ?? "").split("\n"),
    },
  });
  const today = firmDay(currentTime());
  const texts = edited && { problem: edited.problem.join("\n"), resolution: edited.resolution.join("\n") };
  const warranty_months = String((edited ? edited.warranty_months : months) ?? "");
  return (
    <EntryDialog
      title={t(edited ? "tickets.ticket" : "tickets.add")}
      hint={t("tickets.sealed")}
      fields={labelled("tickets", [...(unit ? [] : [GOODS]), ...asked, ...(edited ? OUTCOME : [])])}
      initial={{ reported: today, ...edited, ...texts, warranty_months }}
      {...{ entry, close }}
    />
  );
}

/** Whether the warranty covers a ticket, and how often its unit has come back. */
function useWarrantyText(all: ServiceTicketLine[]) {
  const { t, f } = useLocale();
  return ({ ticket, covered, term_ends }: ServiceTicketLine) => {
    const term = covered === null ? "undecided" : covered ? "covered" : "lapsed";
    const count = all.filter(
      (other) => other.ticket.goods === ticket.goods && other.ticket.serial === ticket.serial,
    ).length;
    return joinParts(
      t(`tickets.${ticket.warranty_months === null ? "no-claim" : term}`),
      term_ends && t("tickets.ends", { day: f.date(term_ends) }),
      ticket.serial && count > 1 && t("tickets.repeated", { count }),
    );
  };
}

function GoodsLink({ line: { ticket, name, number } }: { line: ServiceTicketLine }) {
  const { f } = useLocale();
  return <Link href={subjectUrl(ticket.goods)}>{joinParts(f.local(name), number, ticket.serial)}</Link>;
}

const usualMonths = (all: ServiceTicketLine[] = []) =>
  all.find(({ ticket }) => ticket.warranty_months)?.ticket.warranty_months ?? USUAL_MONTHS;

function TicketRow({ line, all, edit }: { line: ServiceTicketLine; all: ServiceTicketLine[]; edit(): void }) {
  const { t, f } = useLocale();
  const { ticket } = line;
  const warranty = useWarrantyText(all)(line);
  return (
    <li data-testid="ticket">
      <div>
        <strong>{t(`tickets.status.${ticket.status}`)}</strong> · <GoodsLink line={line} /> · {ticket.problem.join(" ")}
        <Subline>{joinParts(f.date(ticket.reported), ticket.customer, warranty, ticket.resolution.join(" "))}</Subline>
      </div>
      <WhenUnlocked>
        <QuietButton size="compact-xs" onClick={edit} data-testid="ticket-edit">
          {t("conformity.edit")}
        </QuietButton>
      </WhenUnlocked>
    </li>
  );
}

/** The tickets of the goods on a page. A product or lot without any shows nothing. */
export function Tickets({ detail }: { detail: Detail }) {
  const { t } = useLocale();
  const query = useCall({ call: "tickets", subject: detail.row.subject });
  const [dialog, setDialog] = useState<{ edited: ServiceTicket | null } | null>(null);
  const all = query.data;
  if (!all || (detail.row.type !== "item" && all.length === 0)) return null;
  const goods = detail.row.type !== "product" ? detail.row.subject : null;
  const months = usualMonths(all);
  const add = (
    <WhenUnlocked>
      <SecondaryButton onClick={() => setDialog({ edited: null })} data-testid="ticket-add">
        {t("tickets.add")}
      </SecondaryButton>
    </WhenUnlocked>
  );
  return (
    <OptionalSection
      key={detail?.row.subject}
      isEmpty={!!detail && all.length === 0}
      title={t("tickets.title")}
      id="tickets"
      actions={add}
    >
      <ul className="sr-plain sr-entries">
        {all.map((line) => (
          <TicketRow key={line.ticket.id} {...{ line, all }} edit={() => setDialog({ edited: line.ticket })} />
        ))}
      </ul>
      {dialog && <TicketDialog {...{ goods, months }} edited={dialog.edited} close={() => setDialog(null)} />}
    </OptionalSection>
  );
}

const ALL_TICKETS = { call: "tickets", subject: null } as const;

export function NewTicketAction({ isMain }: { isMain?: boolean }) {
  const { t } = useLocale();
  const [isOpen, setOpen] = useState(false);
  const months = usualMonths(useCall(ALL_TICKETS).data);
  return (
    <WhenUnlocked>
      <Action isMain={isMain} onClick={() => setOpen(true)} data-testid={isMain ? "ticket-add" : undefined}>
        {t("tickets.add")}
      </Action>
      {isOpen && <TicketDialog goods={null} edited={null} months={months} close={() => setOpen(false)} />}
    </WhenUnlocked>
  );
}

function useColumns(all: ServiceTicketLine[]): RowsColumn<ServiceTicketLine>[] {
  const { t, f } = useLocale();
  const text = (key: string, textOf: (ticket: ServiceTicket) => string | null) => {
    const cell = ({ ticket }: ServiceTicketLine) => textOf(ticket);
    return { key, label: t(`tickets.${key}`), cell, sortValue: cell };
  };
  return [
    { ...text("reported", ({ reported }) => reported), cell: ({ ticket }) => <time>{f.date(ticket.reported)}</time> },
    { key: "goods", label: t("tickets.goods"), cell: (line) => <GoodsLink line={line} /> },
    text("problem", ({ problem }) => problem.join(" ")),
    text("state", ({ status }) => t(`tickets.status.${status}`)),
    text("customer", ({ customer }) => customer),
    { key: "warranty", label: t("tickets.warranty"), cell: useWarrantyText(all) },
    text("resolution", ({ resolution }) => resolution.join(" ")),
  ];
}

/** The tickets of all goods. A row opens its dialog. */
export function TicketList() {
  const { t } = useLocale();
  const { locked } = useSession();
  const query = useCall(ALL_TICKETS);
  const [edited, setEdited] = useState<ServiceTicket | null>(null);
  const all = query.data;
  const columns = useColumns(all ?? []);
  if (!all) return <QueryStatus query={query} />;
  if (all.length === 0) return <EmptyState action={<NewTicketAction />}>{t("tickets.empty")}</EmptyState>;
  return (
    <ListFrame data-testid="tickets">
      <RowsTable
        id="tickets"
        label={t("tickets.title")}
        columns={columns}
        rows={all}
        keyOf={({ ticket }) => ticket.id}
        sort={descending("reported")}
        onOpen={({ ticket }) => !locked && setEdited(ticket)}
      />
      {edited && <TicketDialog goods={null} edited={edited} months={usualMonths(all)} close={() => setEdited(null)} />}
    </ListFrame>
  );
}
