// The credit page, with tabs for the own credit file, inquiries, guarantees, invoice financing, loans, the
// lender's book and the deposit calculator.

import { useTranslation } from "react-i18next";
import { useCall } from "../../../api/hooks";
import { PageHead } from "../../../components/Blocks";
import { CreateButton, CreateFirstButton } from "../../../shared/actions/CreateButton";
import { type ColumnName, SubjectList } from "../../../shared/list/List";
import { PageTabs } from "../../../shared/navigation/PageTabs";
import { mainPages, rolesOf } from "../../../shared/navigation/roles";
import { navigate } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { LendingBookPage } from "../lending/Book";
import { DepositCalculator } from "./DepositCalculator";
import { CreditDetail } from "./Detail";
import { OwnCreditFile } from "./OwnFile";

const LIST_TABS = ["inquiries", "guarantees", "finance", "loans"] as const;
type ListName = (typeof LIST_TABS)[number];
const TABS = ["file", ...LIST_TABS, "book", "promise"] as const;

const STATUS_FILTERS: Record<ListName, readonly string[]> = {
  inquiries: ["all", "asked", "consented"],
  guarantees: ["all", "offered", "standing"],
  finance: ["all", "asked", "drawn"],
  loans: ["all", "proposed", "running", "late"],
};
const COLUMNS: readonly ColumnName[] = ["number", "other", "due", "status", "owner", "at"];
const MONEY_COLUMNS: readonly ColumnName[] = ["number", "other", "balance", "due", "status", "amount", "owner", "at"];

/** The record kind that creates an entry of each list. A guarantee is created from its contract. */
const CREATE_KINDS: Partial<Record<ListName, string>> = {
  inquiries: "credit.inquired",
  finance: "credit.finance-asked",
  loans: "credit.loan-proposed",
};

function NewButton({ list }: { list: ListName | undefined }) {
  const kind = list && CREATE_KINDS[list];
  if (!kind) return null;
  return (
    <WhenUnlocked>
      <CreateButton kind={kind} />
    </WhenUnlocked>
  );
}

function CreditList({ list }: { list: ListName }) {
  const { t } = useTranslation();
  const path = ["credit", list];
  const kind = CREATE_KINDS[list];
  return (
    <SubjectList
      table={list}
      path={path}
      chips={STATUS_FILTERS[list]}
      columns={list === "inquiries" ? COLUMNS : MONEY_COLUMNS}
      empty={t(`credit.empty-${list}`)}
      emptyAction={kind && <CreateFirstButton kind={kind} />}
      Detail={CreditDetail}
    />
  );
}

/** Any firm may lend or guarantee, whatever its roles. */
function useHasPortfolio(): boolean {
  const isLender = rolesOf(useSession()).includes("lender");
  const book = useCall({ call: "lending-book" }, { enabled: !isLender }).data;
  return isLender || (!!book && book.positions.length + book.offers.length + book.exposures.length > 0);
}

export function CreditPage(props: { tab: string }) {
  const { t } = useTranslation();
  // A lender comes here for its portfolio, not for its own score.
  const first = mainPages(useSession())[0] === "credit" ? "book" : "file";
  const tab = TABS.find((name) => name === props.tab) ?? first;
  const hasPortfolio = useHasPortfolio() || tab === "book";
  const tabs = TABS.filter((name) => name !== "book" || hasPortfolio);
  const list = LIST_TABS.find((name) => name === tab);
  const open = (next: string) => navigate(next === first ? ["credit"] : ["credit", next]);
  return (
    <div className={list || tab === "book" ? "sr-page sr-page-list" : "sr-page"}>
      <PageHead title={t("nav.credit")}>
        <NewButton list={list} />
      </PageHead>
      <PageTabs tabs={tabs} tab={tab} labelPrefix="credit.tabs" open={open} />
      {tab === "file" && <OwnCreditFile />}
      {list && <CreditList key={list} list={list} />}
      {tab === "book" && <LendingBookPage />}
      {tab === "promise" && <DepositCalculator />}
    </div>
  );
}
