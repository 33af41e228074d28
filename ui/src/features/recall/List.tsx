// The list of our recalls and of suppliers' notices.

import { IconAlertTriangle, IconArrowBackUp, IconCircleCheck, IconClock } from "@tabler/icons-react";
import { useState } from "react";
import type { RecallStatus } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { ButtonRow, EmptyState, Link, SecondaryButton, Subline, TableHead } from "../../components/Blocks";
import { Chip } from "../../components/Chip";
import { CreateFirstButton } from "../../shared/actions/CreateButton";
import { QueryStatus } from "../../shared/errors/CallStatus";
import { useLocale } from "../../shared/format/format";
import { routeUrl } from "../../shared/navigation/route";
import { WhenUnlocked } from "../../shared/session/Unlock";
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

/** Stands beside the list even when that is empty, since a supplier's recall blocks goods too. */
function AllowButton() {
  const { t } = useLocale();
  const [open, setOpen] = useState(false);
  return (
    <WhenUnlocked>
      <SecondaryButton size="sm" onClick={() => setOpen(true)} data-testid="recall-allow">
        {t("recall.allow")}
      </SecondaryButton>
      {open && <AllowDialog onClose={() => setOpen(false)} />}
    </WhenUnlocked>
  );
}

export function RecallList() {
  const { t, f } = useLocale();
  const recalls = useCall({ call: "recall-cases" });
  if (!recalls.data) return <QueryStatus query={recalls} />;
  const columns = ["columns.number", "fields.reason", "columns.status", "recall.customers", "recall.since"];
  return (
    <div className="sr-stack sr-recall-list">
      {recalls.data.length === 0 ? (
        <EmptyState action={<CreateFirstButton kind={RECALL_KIND} />}>{t("recall.empty")}</EmptyState>
      ) : (
        <table className="sr-recall-table" data-testid="recalls">
          <TableHead columns={columns.map((key) => t(key))} />
          <tbody>
            {recalls.data.map(({ id, number, supplier, terms, status, customers, acknowledged, since }) => (
              <tr key={id}>
                <th scope="row">
                  <Link href={routeUrl(["recall", id])}>{number}</Link>
                  {supplier && <Subline>{t("recall.from-supplier", { name: f.local(supplier.name) })}</Subline>}
                </th>
                <td>{f.local(terms.reason)}</td>
                <td>
                  <RecallStatusChip status={status} />
                </td>
                <td>{customers > 0 && t("recall.answered", { count: acknowledged, all: customers })}</td>
                <td>{f.day(since)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <ButtonRow>
        <AllowButton />
      </ButtonRow>
    </div>
  );
}
