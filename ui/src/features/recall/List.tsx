// The list of our recalls and of suppliers' notices.

import { IconAlertTriangle, IconArrowBackUp, IconCircleCheck, IconClock } from "@tabler/icons-react";
import { useState } from "react";
import type { RecallStatus, RecallSummary } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Action } from "../../components/ActionBar";
import { EmptyState, Link, Subline } from "../../components/Blocks";
import { Chip } from "../../components/Chip";
import { descending } from "../../components/Table";
import { CreateFirstButton } from "../../shared/actions/CreateButton";
import { QueryStatus } from "../../shared/errors/CallStatus";
import { useLocale } from "../../shared/format/format";
import { ListFrame, openUrl, type RowsColumn, RowsTable } from "../../shared/list/RowsTable";
import { routeUrl } from "../../shared/navigation/route";
import { AllowDialog } from "./Dialogs";
import { RECALL_KIND } from "./Review";

const STATUS_STYLES = {
  received: { tone: "refused", icon: IconAlertTriangle },
  open: { tone: "late", icon: IconClock },
  closed: { tone: "confirmed", icon: IconCircleCheck },
  withdrawn: { tone: "draft", icon: IconArrowBackUp },
} as const;

export function RecallStatusChip({ status }: { status: RecallStatus }) {
  const { t } = useLocale();
  return (
    <Chip {...STATUS_STYLES[status]} id={`recall-${status}`}>
      {t(`recall.status.${status}`)}
    </Chip>
  );
}

/** It is offered even if the list is empty, since a supplier's recall blocks goods too. */
export function AllowAction() {
  const { t } = useLocale();
  const [open, setOpen] = useState(false);
  return (
    <>
      <Action onClick={() => setOpen(true)} data-testid="recall-allow">
        {t("recall.allow")}
      </Action>
      {open && <AllowDialog onClose={() => setOpen(false)} />}
    </>
  );
}

const recallUrl = ({ id }: RecallSummary) => routeUrl(["recall", id]);

function useColumns(): RowsColumn<RecallSummary>[] {
  const { t, f } = useLocale();
  const reason = ({ terms }: RecallSummary) => f.local(terms.reason);
  return [
    {
      key: "number",
      label: t("columns.number"),
      cell: (recall) => (
        <>
          <Link href={recallUrl(recall)}>{recall.number}</Link>
          {recall.supplier && <Subline>{t("recall.from-supplier", { name: f.local(recall.supplier.name) })}</Subline>}
        </>
      ),
      sortValue: ({ number }) => number,
    },
    { key: "reason", label: t("fields.reason"), cell: reason, sortValue: reason },
    {
      key: "status",
      label: t("columns.status"),
      cell: ({ status }) => <RecallStatusChip status={status} />,
      sortValue: ({ status }) => Object.keys(STATUS_STYLES).indexOf(status),
    },
    {
      key: "customers",
      label: t("recall.customers"),
      cell: ({ customers, acknowledged }) =>
        customers > 0 && t("recall.answered", { count: acknowledged, all: customers }),
    },
    {
      key: "since",
      label: t("recall.since"),
      cell: ({ since }) => <time title={since}>{f.day(since)}</time>,
      sortValue: ({ since }) => Date.parse(since),
    },
  ];
}

export function RecallList() {
  const { t } = useLocale();
  const recalls = useCall({ call: "recall-cases" });
  const columns = useColumns();
  if (!recalls.data) return <QueryStatus query={recalls} />;
  if (recalls.data.length === 0)
    return <EmptyState action={<CreateFirstButton kind={RECALL_KIND} />}>{t("recall.empty")}</EmptyState>;
  return (
    <ListFrame data-testid="recalls">
      <RowsTable
        id="recalls"
        label={t("tables.recalls")}
        columns={columns}
        rows={recalls.data}
        keyOf={({ id }) => id}
        sort={descending("since")}
        onOpen={(recall) => openUrl(recallUrl(recall))}
      />
    </ListFrame>
  );
}
