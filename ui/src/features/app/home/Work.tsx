// The part of Home that follows the firm's roles: its usual tasks, its newest work, and its first steps.

import { Button } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { errorMessage } from "../../../api/errors";
import type { Session } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Banner, Link, PlainList, SecondaryButton, Section, Soft, SoftParagraph } from "../../../components/Blocks";
import { hasSecondPlace } from "../../../shared/backup/DailyBackup";
import { LossesBanner } from "../../../shared/backup/Losses";
import { RepairButton } from "../../../shared/backup/Repair";
import { isMainComputer } from "../../../shared/backup/takeover";
import { joinParts, useLocale } from "../../../shared/format/format";
import { rolesOf } from "../../../shared/navigation/roles";
import { routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { RowStates } from "../../../shared/subject/State";
import { useMainPages } from "../../customs/worklist/authority";
import { FirstSale } from "./FirstSale";
import { ReplacedComputerNotice } from "./ReplacedComputer";

const RECENT_ROWS = 8;
/** From this height on, a firm has something to lose. */
const ONBOARDING_END_HEIGHT = 6;

const formUrl = (kind: string) => routeUrl(["form", kind]);
const ORDER = { why: "order", label: "home.new-order", href: formUrl("marketplace.order-entered") };
const PURCHASE = { why: "purchase", label: "actions.marketplace.ordered", href: formUrl("marketplace.ordered") };
const SHIPMENT = {
  why: "shipment",
  label: "actions.logistics.shipment-planned",
  href: formUrl("logistics.shipment-planned"),
};
const PRODUCT = {
  why: "product",
  label: "actions.supply-chain.product-defined",
  href: formUrl("supply-chain.product-defined"),
};
const LOT = { why: "lot", label: "actions.supply-chain.lot-made", href: formUrl("supply-chain.lot-made") };
const RECALL = { why: "recall", label: "actions.supply-chain.recalled", href: formUrl("supply-chain.recalled") };
const PARTNER = { why: "partner", label: "actions.parties.partner-named", href: formUrl("parties.partner-named") };
const LETTERHEAD = { why: "letterhead", label: "home.letterhead", href: routeUrl(["settings"]) };
const LOAN = { why: "loan", label: "actions.credit.loan-proposed", href: formUrl("credit.loan-proposed") };
const LIMIT = { why: "limit", label: "lending.set-limit", href: routeUrl(["credit", "book"]) };
const BORROWER = { ...PARTNER, why: "borrower" };

const WORK = {
  orders: { tasks: [ORDER, LOT, RECALL], firstSteps: [LETTERHEAD] },
  shipments: { tasks: [SHIPMENT], firstSteps: [PARTNER, SHIPMENT] },
  loans: { tasks: [LOAN], firstSteps: [BORROWER, LIMIT, LOAN] },
};

const BUYING = { tasks: [PURCHASE, ORDER, RECALL], firstSteps: [PRODUCT, LETTERHEAD, PURCHASE, ORDER] };

/** A firm that only buys and resells starts with a purchase, where others make a lot. */
function workOf(table: keyof typeof WORK, session: Session) {
  const roles = rolesOf(session);
  const onlyBuys = roles.includes("buyer") && !roles.includes("exporter") && !roles.includes("manufacturer");
  return table === "orders" && onlyBuys ? BUYING : WORK[table];
}

/** The list that the firm works on; none for roles that only answer others. */
function useMainTable(): keyof typeof WORK | null {
  const [first] = useMainPages();
  if (first === "credit") return "loans";
  return first === "orders" || first === "shipments" ? first : null;
}

/** The buttons of the firm's most frequent tasks. */
export function UsualTasks() {
  const { t } = useLocale();
  const table = useMainTable();
  const session = useSession();
  return (table ? workOf(table, session).tasks : []).map(({ why, label, href }, n) => (
    <Action key={why} href={href} isMain={n === 0} data-testid={`home-new-${why}`}>
      {t(label)}
    </Action>
  ));
}

function useRecentRows(table: keyof typeof WORK | null) {
  const page = { text: "", chip: "active", sort: "at", descending: true, offset: 0, limit: RECENT_ROWS };
  return useCall({ call: "list", table: table ?? "orders", ...page }, { enabled: table !== null }).data;
}

export function FirstSteps() {
  const { t } = useLocale();
  const session = useSession();
  const table = useMainTable();
  const [isHidden, setHidden] = useLocalStorage({ key: `sealroad-begun-${session.party}`, defaultValue: false });
  const list = useRecentRows(table);
  if (!table || !list || isHidden || session.sample || session.locked) return null;
  const work = workOf(table, session);
  const sells = work === WORK.orders;
  // One import can fill the list within a block or two. Blocks alone say nothing: adding a colleague makes some.
  const mostRows = sells || session.height < ONBOARDING_END_HEIGHT ? 1 : 0;
  if ((list.chips.all ?? list.total) > mostRows) return null;
  const StepList = sells ? PlainList : "ol";
  return (
    <section className="sr-begin" aria-label={t("home.begin")} data-testid="home-begin">
      <div className="sr-section-head">
        <h2>{t("home.begin")}</h2>
        <SecondaryButton onClick={() => setHidden(true)}>{t("home.begin-hide")}</SecondaryButton>
      </div>
      {sells && <FirstSale order={list.rows[0]?.subject} onFinished={() => setHidden(true)} />}
      <StepList>
        {work.firstSteps.map(({ why, label, href }) => (
          <li key={why}>
            <Link href={href} data-testid={`begin-${why}`}>
              {t(label)}
            </Link>
            <Soft>{t(`home.begin-${why}`)}</Soft>
          </li>
        ))}
      </StepList>
      <SoftParagraph>
        {t("home.begin-import")}{" "}
        <Link href={routeUrl(["import"])} data-testid="begin-import">
          {t("import.title")}
        </Link>
      </SoftParagraph>
    </section>
  );
}

export function RecentWork() {
  const { t, f } = useLocale();
  const table = useMainTable();
  const data = useRecentRows(table);
  if (!table || !data?.rows.length) return null;
  return (
    <Section title={t(`home.recent-${table}`)} id="home-recent">
      <PlainList>
        {data.rows.map((row, at) => (
          <li key={row.subject} className="sr-recent">
            <Link href={subjectUrl(row.subject)}>{row.number}</Link>
            <span>{joinParts(f.local(row.other ?? row.name), data.marks?.[at]?.other)}</span>
            <Soft>{joinParts(row.code, row.due && f.day(row.due))}</Soft>
            <span className="sr-cell-chips">
              <RowStates row={row} brief />
            </span>
          </li>
        ))}
      </PlainList>
    </Section>
  );
}

export function ColleagueOffer() {
  const { t } = useLocale();
  const { sample, key_standing } = useSession();
  if (sample || key_standing !== "root") return null;
  return (
    <Button component="a" href={routeUrl(["keys", "colleague"])} variant="default" mt={24} data-testid="home-colleague">
      {t("colleagues.add")}
    </Button>
  );
}

/** Names what the last backup, check or restore found damaged or missing. */
export function LossesNotice() {
  const { sample } = useSession();
  const { data } = useCall({ call: "daily-backup" }, { enabled: !sample });
  if (sample || !data) return null;
  return (
    <LossesBanner losses={data.losses}>
      <RepairButton />
    </LossesBanner>
  );
}

/** Whether colleagues depend on this computer, for its ledger or its root key. */
function hasColleagues(session: Session): boolean {
  const hasClerk = session.party_view?.mandates.some(({ holder, revoked }) => holder === "clerk" && !revoked);
  return isMainComputer(session) || (session.key_standing === "root" && hasClerk === true);
}

/** Warns of a failed daily backup, and asks for a place off this computer. */
export function BackupNotice() {
  const { t } = useLocale();
  const session = useSession();
  const { sample } = session;
  const { data } = useCall({ call: "daily-backup" }, { enabled: !sample });
  if (sample || !data) return null;
  const link = <Link href={routeUrl(["settings", "safety"])}>{t("backups.set-up")}</Link>;
  if (data.replaced) return <ReplacedComputerNotice />;
  if (data.failed) {
    return (
      <Banner tone="refused" title={t("backups.failed")} id="home-backup">
        {errorMessage(t, data.failed)} {link}
      </Banner>
    );
  }
  if (hasSecondPlace(data)) return null;
  const problem = t(data.folder ? "backups.same-drive" : "backups.off");
  if (hasColleagues(session) || session.height >= ONBOARDING_END_HEIGHT) {
    return (
      <Banner tone="late" title={problem} id="home-backup">
        {hasColleagues(session) && t("backups.ask-why")} {link}
      </Banner>
    );
  }
  return (
    <SoftParagraph>
      {problem} {link}
    </SoftParagraph>
  );
}
