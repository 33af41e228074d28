// The sharing page: all grants that our firm gave, and all that it received.

import type { GrantLine } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { DetailPage, EmptyState, Facts, PageFrame, PageHead } from "../../../components/Blocks";
import { descending } from "../../../components/Table";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { ListFrame, type RowsColumn, RowsTable } from "../../../shared/list/RowsTable";
import { ListToolbar, SearchField } from "../../../shared/list/Toolbar";
import { PageTabs } from "../../../shared/navigation/PageTabs";
import { navigate, routeUrl, useFilterParameter } from "../../../shared/navigation/route";
import { viewOf } from "../../../shared/records/payload";
import { SubjectLink } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { GrantedSubject } from "./GrantedSubject";
import { EndGrantButton, GrantEnd, GrantStatusChip } from "./Grants";

const TABS = ["given", "received"] as const;
type Tab = (typeof TABS)[number];

const keyOf = ({ grant }: GrantLine) => `${grant.subject} ${grant.owner} ${grant.reader}`;

/** A firm's score is on its page. */
const openLine = ({ grant, row }: GrantLine) =>
  navigate(["subject", row.type === "credit" ? `party:${grant.owner}:self` : grant.subject]);

function useColumns(tab: Tab): RowsColumn<GrantLine>[] {
  const { t, f } = useLocale();
  const column = (key: string, cell: RowsColumn<GrantLine>["cell"]) => ({
    key,
    cell,
    label: t(`grants.columns.${key}`),
    always: true,
  });
  return [
    column("subject", (line) => <GrantedSubject value={line.grant.subject} />),
    column(tab, (line) => f.local(line.other)),
    column("status", (line) => <GrantStatusChip line={line} />),
    { ...column("since", (line) => f.day(line.grant.given)), sortValue: (line) => Date.parse(line.grant.given) },
    column("end", (line) => <GrantEnd line={line} />),
    ...(tab === "given" ? [column("action", (line) => <EndGrantButton line={line} />)] : []),
  ];
}

function GrantTable({ tab, lines }: { tab: Tab; lines: GrantLine[] }) {
  const { t, f } = useLocale();
  const [text, setText] = useFilterParameter("text");
  const columns = useColumns(tab);
  const wanted = text.trim().toLowerCase();
  const shown = lines.filter((line) => `${line.row.number} ${f.local(line.other)}`.toLowerCase().includes(wanted));
  return (
    <ListFrame>
      <ListToolbar
        search={
          <SearchField aria-label={t("grants.filter")} placeholder={t("grants.filter")} value={text} onText={setText} />
        }
      />
      <RowsTable
        id={`grants-${tab}`}
        label={t(`grants.tabs.${tab}`)}
        columns={columns}
        rows={shown}
        keyOf={keyOf}
        sort={descending("since")}
        onOpen={openLine}
      />
    </ListFrame>
  );
}

export function GrantsPage(props: { tab: string }) {
  const { t } = useLocale();
  const tab = TABS.find((name) => name === props.tab) ?? "given";
  const page = useCall({ call: "grants" });
  const lines = page.data?.[tab];
  const open = (next: string) => navigate(next === "given" ? ["sharing"] : ["sharing", next]);
  return (
    <PageFrame layout="list">
      <PageHead title={t("grants.title")} subtitle={t("grants.lead")} />
      <PageTabs tabs={TABS} tab={tab} labelPrefix="grants.tabs" open={open} />
      {!lines && <QueryStatus query={page} />}
      {lines?.length === 0 && (
        <EmptyState>{t(page.data?.available ? `grants.empty-${tab}` : "grants.unavailable")}</EmptyState>
      )}
      {lines && lines.length > 0 && <GrantTable key={tab} tab={tab} lines={lines} />}
    </PageFrame>
  );
}

/** The history of one firm's grants to another. */
export function GrantsDetail({ detail }: DetailProps) {
  const { t } = useLocale();
  const { party } = useSession();
  const view = viewOf(detail, "grant");
  if (!view) return null;
  return (
    <DetailPage subject={view.subject}>
      <PageHead title={t("types.grant")}>
        <Action href={routeUrl(view.reader === party ? ["sharing", "received"] : ["sharing"])}>
          {t("grants.all")}
        </Action>
      </PageHead>
      <Facts
        items={[
          [t("grants.columns.received"), <SubjectLink key="owner" id={view.owner} names={detail.names} />],
          [t("grants.columns.given"), <SubjectLink key="reader" id={view.reader} names={detail.names} />],
        ]}
      />
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}
