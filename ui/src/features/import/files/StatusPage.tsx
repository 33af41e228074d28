// The status reports that contradict what is signed or match no shipment, with the ways to deal with them.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { StatusLine, StatusResolution } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { EmptyState, PageHead, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { SubjectField } from "../../../shared/form/pickers";
import { useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { routeUrl } from "../../../shared/navigation/route";
import { LockedForm, WhenUnlocked } from "../../../shared/session/Unlock";
import { StatusLines } from "./StatusLines";

/** Set by the core. */
const PAGE_SIZE = 500;

/** Picking a shipment signs nothing yet, since a wrong click in the list could not be taken back. */
function AssignControl({ onAssign, busy }: { onAssign(shipment: string): void; busy: boolean }) {
  const { t } = useLocale();
  const [open, setOpen] = useState(false);
  const [shipment, setShipment] = useState<unknown>();
  if (!open) return <SecondaryButton onClick={() => setOpen(true)}>{t("tracking.assign")}</SecondaryButton>;
  const field = { label: t("types.shipment"), path: "shipment", required: false, error: undefined };
  return (
    <>
      <SubjectField {...field} value={shipment} set={setShipment} from={["shipments"]} known={[]} />
      <Button size="compact-sm" disabled={!shipment || busy} onClick={() => onAssign(String(shipment))}>
        {t("tracking.assign-sign")}
      </Button>
    </>
  );
}

function Problems() {
  const { t } = useLocale();
  const [offset, setOffset] = useState(0);
  const query = useCall({ call: "status-problems", offset });
  const mutation = useRefreshingMutation<"status-resolve">();
  if (!query.data) return <QueryStatus query={query} />;
  const lines = query.data.problems.map(({ line, source }) => ({ ...line, source }));
  if (offset > 0 && offset >= query.data.total) setOffset(offset - PAGE_SIZE);
  const resolve = (chosen: StatusLine[], resolution: StatusResolution) =>
    mutation.mutate({ call: "status-resolve", ids: chosen.map((line) => line.id), resolution });
  const button = (chosen: StatusLine[], action: "retry" | "overwrite" | "dismiss", label: string) => (
    <SecondaryButton
      disabled={mutation.isPending}
      onClick={() => resolve(chosen, { action })}
      data-testid={`status-${label}`}
    >
      {t(`tracking.${label}`)}
    </SecondaryButton>
  );
  const forAll = (label: string) => (chosen: StatusLine[]) => (
    <div className="sr-status-actions">
      {button(chosen, "retry", "retry")}
      {button(chosen, "dismiss", label)}
    </div>
  );
  return (
    <>
      <ErrorBanner error={mutation.error} />
      {lines.length === 0 && <EmptyState>{t("tracking.none")}</EmptyState>}
      <StatusLines
        outcome="conflict"
        lines={lines}
        actions={forAll("keep-all")}
        rowActions={(group) => (
          <div className="sr-status-actions">
            {group.every((line) => line.can_overwrite) && button(group, "overwrite", "overwrite")}
            {button(group, "dismiss", group[0]?.signed ? "keep" : "dismiss")}
          </div>
        )}
      />
      <StatusLines
        outcome="unmatched"
        lines={lines}
        actions={forAll("dismiss-all")}
        rowActions={(group) => (
          <div className="sr-status-actions">
            {group.every((line) => !line.event.error) && (
              <AssignControl
                busy={mutation.isPending}
                onAssign={(shipment) => resolve(group, { action: "assign", shipment })}
              />
            )}
            {button(group, "dismiss", "dismiss")}
          </div>
        )}
      />
      <Pager offset={offset} size={PAGE_SIZE} total={query.data.total} onTurn={setOffset} />
    </>
  );
}

export function StatusPage() {
  const { t } = useLocale();
  return (
    <div className="sr-page">
      <PageHead title={t("tracking.title")} subtitle={t("tracking.lead")}>
        <Action href={routeUrl(["shipments"])}>{t("shipments.title")}</Action>
      </PageHead>
      <WhenUnlocked fallback={<LockedForm />}>
        <Problems />
      </WhenUnlocked>
    </div>
  );
}
