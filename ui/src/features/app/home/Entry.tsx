// One task of Home: its sentence, where it leads, and the further matters of its subject.

import { Button } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { HomeEntry, LocalText } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { PlainList } from "../../../components/Blocks";
import { ResetButton } from "../../../shared/backup/ResetDamaged";
import { formPageUrl } from "../../../shared/form/open";
import { joinParts, useLocale } from "../../../shared/format/format";
import { routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { noteText } from "../../../shared/records/noteText";
import { EditConflict } from "../../../shared/subject/EditConflict";
import { StateChip } from "../../../shared/subject/State";
import { ReadWebsite } from "../../goods/website/LostRecalls";
import { payableUrl } from "../../trade/payables/Payables";
import { BUYER_RECALL_CODES, BuyerRecall } from "./BuyerRecall";
import { DiscardDraft } from "./DiscardDraft";
import { DismissDelay } from "./DismissDelay";
import { PartnerMail } from "./PartnerMail";
import { ReplacedData } from "./ReplacedData";
import { ReturnedDocuments } from "./ReturnedDocuments";
import { BoughtReturn, CountSettlement, LotOrigins } from "./StockQuestions";

/** Link targets for entries that concern no single subject. */
const ENTRY_LINKS: Record<string, string> = {
  "customs-cases": routeUrl(["customs", "desk"]),
  "etas-slipped": routeUrl(["shipments"], { chip: "eta-slipped" }),
  "parcels-to-ship": routeUrl(["parcels"]),
  unsent: routeUrl(["ledger"]),
  "entries-damaged": routeUrl(["settings", "safety"]),
  "erasures-damaged": routeUrl(["settings", "safety"]),
  "mail-damaged": routeUrl(["settings", "safety"]),
  "move-stopped": routeUrl(["network", "move"]),
  "move-waits": routeUrl(["network", "move"]),
  incomplete: routeUrl(["settings", "safety"]),
  "lot-unknown": routeUrl(["parcels", "lots"]),
  "parcels-unprinted": routeUrl(["parcels"], { status: "unprinted" }),
  "parcels-recalled": routeUrl(["parcels"], { status: "recalled" }),
  "parcels-stuck": routeUrl(["parcels"], { status: "stuck" }),
  "parcels-exception": routeUrl(["parcels"], { status: "exception" }),
  "parcels-unwanted": routeUrl(["parcels"], { status: "unwanted" }),
  "parcels-coming-back": routeUrl(["parcels"], { status: "coming-back" }),
  "parcels-to-settle": routeUrl(["parcels"], { status: "to-settle" }),
  "parcels-unreported": routeUrl(["parcels"], { status: "unreported" }),
  "status-problems": routeUrl(["status"]),
  "conformity-lost": routeUrl(["goods", "conformity"]),
  "conformity-ending": routeUrl(["goods", "conformity"]),
  "tickets-open": routeUrl(["goods", "service"]),
  "parcels-without-9610": routeUrl(["parcels"], { undeclared: "9610" }),
  "parcels-without-h7": routeUrl(["parcels"], { undeclared: "h7" }),
  "parcels-rejected": routeUrl(["parcels"], { undeclared: "rejected" }),
  "parcels-changed": routeUrl(["parcels"], { undeclared: "changed" }),
  "parcels-held": routeUrl(["parcels"], { undeclared: "held" }),
  "parcel-pages-recall": routeUrl(["parcels"], { pages: "1" }),
  "parcel-pages-outdated": routeUrl(["parcels"], { pages: "1" }),
  "mailbox-full": routeUrl(["network", "operators"]),
  "rules-outdated": routeUrl(["network", "operators"]),
  "import-undoing": routeUrl(["import"]),
  "import-misread": routeUrl(["import", "readings"]),
  "feeds-readings": routeUrl(["import", "readings"], { new: "1" }),
  "feeds-questions": routeUrl(["feeds"]),
  "feeds-failed": routeUrl(["feeds"]),
  "sanctions-damaged": routeUrl(["parties", "sanctions"]),
  "sanctions-outdated": routeUrl(["parties", "sanctions"]),
  "sanctions-screening": routeUrl(["parties", "sanctions"]),
  "recall-unknown": routeUrl(["goods", "lots"]),
  "desk-offers": routeUrl(["network", "desks"], { at: "waiting" }),
  "desk-statements": routeUrl(["network", "desks"], { at: "waiting" }),
  "desk-choices": routeUrl(["network", "desks"], { at: "choices" }),
  aside: routeUrl(["network", "rejected"]),
};

/** The exceptions that have a state chip, since their sentence is only the reporter's note. */
const EXCEPTION_STATES = ["shortage", "damage", "held"];

/** The entries about a delay that counts in our credit score. */
const DELAYS = ["credit-paid-late", "credit-delivered-late"];

/** The entries whose value `error` is a `UserError` as JSON. */
const LETTER_FAULTS = ["connection-stuck", "connection-recall", "letter-unsent"];

const ORDER_KIND = "marketplace.ordered";

/** Whether the entry is a quotation on which we can order. */
const isQuotation = (entry: HomeEntry) => entry.code === "answer-owed" && entry.values.kind === ORDER_KIND;

function entryUrl(entry: HomeEntry): string | null {
  if (entry.draft) return routeUrl(["draft", entry.draft]);
  if (entry.values.recall) return routeUrl(["recall", entry.values.recall]);
  if (DELAYS.includes(entry.code)) return routeUrl(["credit"], { show: "entries" });
  const { request, record } = entry.values;
  if (entry.code === "consent-given" && record) return routeUrl(["correct", record]);
  if (entry.code.startsWith("consent-") && request) return subjectUrl(request);
  const subject = entry.subject ?? entry.row?.subject;
  const { invoice } = entry.values;
  if (subject && invoice && entry.code.startsWith("supplier-")) return payableUrl({ subject, number: invoice });
  if (subject) return subjectUrl(subject);
  const { conveyance, run } = entry.values;
  if (conveyance) return routeUrl(["shipments"], { conveyance, run: run || "none" });
  if (/^(key-|kit-|decide-device)/.test(entry.code)) return routeUrl(["keys"]);
  if (entry.code.startsWith("decide-")) return routeUrl(["network", "operators"]);
  if (entry.code.startsWith("website-")) return routeUrl(["website"]);
  return ENTRY_LINKS[entry.code] ?? null;
}

function useEntryText(): (entry: HomeEntry) => string {
  const { t, f } = useLocale();
  return (entry) => {
    const kind = entry.values.kind?.replace(/\.\d+$/, "");
    const keys = [`kinds.${kind}`, `actions.${kind}`];
    // The name of a kind says that it has happened.
    const what = kind ? t(entry.code === "draft" ? keys.reverse() : keys, kind) : "";
    const values = f.values(entry);
    const name = entry.row ? f.local(entry.row.name) || entry.row.number : (values.name ?? "");
    const transport = entry.row?.transport;
    const isTogether = transport?.working?.count === transport?.working?.total;
    const hasArrived = entry.code === "late" && transport?.at_destination && isTogether;
    const code = (isQuotation(entry) && "quotation-received") || (hasArrived && "undelivered") || entry.code;
    return t([`home.entries.${code}`, "home.entries.other"], {
      number: entry.row?.number ?? "",
      code: entry.code,
      ...values,
      ...(values.note && { note: noteText(t, values.note) }),
      // Plural selection needs the count as a number, not as text.
      ...(values.count && { count: Number(values.count) }),
      ...(code === "conformity-ending" && { day: f.date(values.day) }),
      ...(values.date && { date: f.date(values.date) }),
      name,
      what,
      action: kind ? t([`turn.${kind}.${entry.row?.status}`, `turn.${kind}`, `actions.${kind}`], kind) : "",
    });
  };
}

/** The number or name typed into a draft, to distinguish drafts of one kind. */
function useDraftName(): (draft: string | null) => string {
  const { f } = useLocale();
  const drafts = useCall({ call: "drafts" }).data ?? [];
  const nameOf = (saved: unknown) => {
    const form = saved as { values?: DraftValues; about?: string | null } | null | undefined;
    const { number, serial, name, profile, reference } = form?.values?.details ?? form?.values ?? {};
    const about = form?.about?.match(/^(?!part)[a-z]+:did:key:\w+:(.+)$/)?.[1];
    return joinParts(
      number || serial || (about && decodeURIComponent(about)),
      f.local(name ?? profile?.name),
      reference,
    );
  };
  return (id) => {
    const draft = drafts.find((one) => one.id === id);
    if (!draft) return "";
    const name = nameOf(draft.form);
    const alike = drafts.filter((one) => one.kind === draft.kind && nameOf(one.form) === name);
    return joinParts(name, alike.length > 1 && `${f.time(draft.changed)} (${alike.indexOf(draft) + 1})`);
  };
}

interface DraftValues {
  number?: string;
  serial?: string;
  reference?: string;
  details?: DraftValues;
  name?: LocalText;
  profile?: { name?: LocalText };
}

/** The last free day of an entry about a container, and what it has cost so far. */
function FreeUntil({ values }: { values: HomeEntry["values"] }) {
  const { t, f } = useLocale();
  const label = t(values.next === "empty-returned" ? "columns.return_by" : "columns.last_free_day");
  const cost = values.currency && f.money({ amount: Number(values.cost), currency: values.currency });
  return (
    <span>
      {joinParts(f.pair(label, f.shortDate(values.last_day ?? "")), values.estimated && t("freight.estimated"), cost)}
    </span>
  );
}

/** Records the status that ends an entry about a container's free time. */
function NextStatusButton({ entry: { subject, values } }: { entry: HomeEntry }) {
  const { t } = useLocale();
  if (!subject || !values.next || !values.container) return null;
  return (
    <div className="sr-todo-action">
      <Button
        component="a"
        href={routeUrl(["subject", subject], { settle: values.container })}
        size="compact-sm"
        variant="default"
      >
        {t(`freight.record.${values.next}`)}
      </Button>
    </div>
  );
}

/** The buttons that settle an entry on the spot. */
function EntryControls({ entry }: { entry: HomeEntry }) {
  const { t } = useLocale();
  return (
    <>
      {entry.code === "edit-conflict" && <EditConflict values={entry.values} />}
      {entry.code.startsWith("partner-mail-") && (
        <PartnerMail key={entry.values.id} code={entry.code} values={entry.values} />
      )}
      {BUYER_RECALL_CODES.includes(entry.code) && <BuyerRecall values={entry.values} />}
      {entry.code.startsWith("count-") && <CountSettlement entry={entry} />}
      {entry.code === "bought-return" && entry.subject && <BoughtReturn shipment={entry.subject} />}
      {DELAYS.includes(entry.code) && entry.subject && <DismissDelay order={entry.subject} />}
      {entry.code === "website-unread" && <ReadWebsite />}
      {entry.code === "origins-differ" && <LotOrigins />}
      {entry.code === "firm-data-replaced" && <ReplacedData values={entry.values} />}
      {entry.code === "connection-returned" && <ReturnedDocuments />}
      {entry.code === "entries-damaged" && <ResetButton settings="entries" label={t("home.discard-damaged")} />}
      {entry.code === "erasures-damaged" && <ResetButton settings="erasures" label={t("home.discard-damaged")} />}
      {entry.code === "mail-damaged" && <ResetButton settings="mail" label={t("home.discard-damaged")} />}
      {entry.draft && <DiscardDraft key={entry.draft} id={entry.draft} />}
      <NextStatusButton entry={entry} />
      {isQuotation(entry) && entry.subject && (
        <div className="sr-todo-action">
          <Button
            component="a"
            href={formPageUrl(ORDER_KIND, entry.subject)}
            size="compact-sm"
            variant="default"
            data-testid="home-order"
          >
            {t("joining.review-order")}
          </Button>
        </div>
      )}
    </>
  );
}

/** Further matters beyond these are folded. */
const MAX_OPEN_MATTERS = 3;

function FurtherMatters({ task }: { task: HomeEntry }) {
  const { t } = useLocale();
  const items = task.further?.map((entry, n) => <EntryItem key={n} entry={entry} within={task} />);
  if (!items) return null;
  // The fold's own line takes the place of one.
  const open = items.length > MAX_OPEN_MATTERS ? MAX_OPEN_MATTERS - 1 : items.length;
  return (
    <div className="sr-todo-further">
      <PlainList>{items.slice(0, open)}</PlainList>
      {items.length > open && (
        <details>
          <summary>{t("home.more-matters", { n: items.length - open })}</summary>
          <PlainList>{items.slice(open)}</PlainList>
        </details>
      )}
    </div>
  );
}

/** `within` is the task in which a further matter stands. */
export function EntryItem({ entry, within }: { entry: HomeEntry; within?: HomeEntry }) {
  const { t, f } = useLocale();
  const typed = useDraftName();
  const sentence = useEntryText();
  const page = entryUrl(entry);
  const state = EXCEPTION_STATES.find((one) => one === entry.values.exception);
  const { row } = entry;
  const hasNumber = row && row.type !== "party" && !row.generated_number && row.subject !== within?.row?.subject;
  const hazard = entry.values.hazard !== within?.values.hazard && entry.values.hazard;
  const inside = (
    <>
      <span>
        {state && <StateChip state={state} />} <span>{sentence(entry)}</span>{" "}
        {hazard && <strong>{t(`values.hazard.${hazard}`)}</strong>}
      </span>
      <span className="sr-soft sr-todo-details">
        {hasNumber && <span>{row.number}</span>}
        {entry.code === "exception" && entry.values.place && (
          <span>{f.town({ name: entry.values.place, locode: entry.values.locode })}</span>
        )}
        {entry.code.startsWith("concern-") && entry.row?.type === "finance" && <span>{t("concerns.whole-order")}</span>}
        {entry.draft && typed(entry.draft) && <span>{typed(entry.draft)}</span>}
        {entry.code === "rolled" && entry.values.vessel && <span>→ {entry.values.vessel}</span>}
        {entry.code === "eta-slipped" && (
          <span>{`${f.date(entry.values.first)} → ${f.date(entry.values.current)}`}</span>
        )}
        {LETTER_FAULTS.includes(entry.code) && entry.values.error && (
          <span>{errorMessage(t, JSON.parse(entry.values.error))}</span>
        )}
        {entry.values.last_day && <FreeUntil values={entry.values} />}
        {entry.time && !entry.values.last_day && (
          <time dateTime={entry.time} title={entry.time}>
            {entry.code === "recall-hidden" ? f.date(entry.time) : f.ago(entry.time)}
          </time>
        )}
      </span>
    </>
  );
  return (
    <li className="sr-todo" data-testid={`home-${entry.code}`}>
      {page ? (
        <a href={page} className="sr-todo-body">
          {inside}
        </a>
      ) : (
        <div className="sr-todo-body">{inside}</div>
      )}
      <EntryControls entry={entry} />
      <FurtherMatters task={entry} />
    </li>
  );
}
