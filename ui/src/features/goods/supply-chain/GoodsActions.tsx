// The action bar of a product, lot or item: what applies to the goods as they are, with the likely next step first.

import type { ReactNode } from "react";
import type { Detail } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Actions, PROOF_OF_ORIGIN } from "../../../shared/actions/Actions";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";

const MAKE_LOT = "supply-chain.lot-made";
const MAKE_ITEM = "supply-chain.serial-made";
const PROCESS = "supply-chain.processed";
const INSPECT = "supply-chain.inspected";
const CONFIRM = "supply-chain.confirmed";
const RECALL = "supply-chain.recalled";
const SHIP = "logistics.shipment-planned";
/** The units of which single items can be made. */
const COUNTED_UNITS = ["H87", "PR", "SET"];

interface Situation {
  isOurs: boolean;
  /** We have none of the lot, and none is on its way to us. */
  isSpent: boolean;
  isLoading: boolean;
}

function useSituation({ row }: Detail): Situation {
  const { subject } = row;
  const isOurs = subject.includes(`:${useSession().party}:`);
  const enabled = row.type === "lot";
  const { data, isLoading } = useCall({ call: "stock-on-hand", subject, offset: 0 }, { enabled });
  return {
    isOurs,
    isLoading: enabled && isLoading,
    isSpent: enabled && !!data && !data.under_way && data.totals.every(({ value }) => value <= 0),
  };
}

/** The page of the goods' recall, or the list if that is not certain. Null if we have no recall or notice. */
function useRecallUrl({ row, view, inherited_recalls }: Detail): string | null {
  const { data = [] } = useCall({ call: "recall-cases" }, { enabled: row.recalled });
  const cases = data.filter(({ status }) => status !== "withdrawn");
  if (!row.recalled || cases.length === 0) return null;
  const own = view.type === "product" || view.type === "lot" || view.type === "item" ? view.recalls : [];
  // A recall's public records share only their time with its sealed case.
  const times = [...own, ...inherited_recalls.map(([, recall]) => recall)].map(({ since }) => since);
  const [found, other] = cases.filter(({ since }) => times.includes(since));
  return routeUrl(found && !other ? ["recall", found.id] : ["goods", "recalls"]);
}

function applies(kind: string, { row, view }: Detail, { isOurs, isSpent }: Situation): boolean {
  if (kind === MAKE_ITEM && view.type === "lot")
    return !row.recalled && view.left.value > 0 && COUNTED_UNITS.includes(view.left.unit);
  if (kind === PROCESS && row.recalled) return false;
  // Recalled goods may still be shipped back or to disposal, and another firm's may have arrived unrecorded.
  return !(isOurs && isSpent && (kind === PROCESS || kind === SHIP));
}

function nextStep({ row, view, actions }: Detail, { isOurs, isSpent }: Situation): string | undefined {
  if (actions.some(({ kind, refused }) => kind === CONFIRM && refused === null)) return CONFIRM;
  if (row.recalled || row.type === "product" || row.status === "cancelled") return undefined;
  if (isSpent || row.type === "item") return isOurs ? PROOF_OF_ORIGIN : INSPECT;
  if (row.status === "failed") return INSPECT;
  return view.type === "lot" && view.outputs.length > 0 ? PROCESS : SHIP;
}

export function GoodsActions({ detail, after }: { detail: Detail; after?: ReactNode }) {
  const { t } = useLocale();
  const situation = useSituation(detail);
  const recallUrl = useRecallUrl(detail);
  const { recalled } = detail.row;
  const actions = detail.actions.filter(({ kind }) => applies(kind, detail, situation));
  const later = [MAKE_ITEM, RECALL, ...(recalled ? [MAKE_LOT, SHIP] : situation.isSpent ? [PROCESS, SHIP] : [])];
  const before = recallUrl && (
    <Action href={recallUrl} isMain data-testid="open-recall">
      {t("recall.show")}
    </Action>
  );
  const next = nextStep(detail, situation);
  return (
    <Actions
      detail={{ ...detail, actions }}
      isLoading={situation.isLoading}
      hasMain={recalled}
      {...{ next, later, before, after }}
    />
  );
}
