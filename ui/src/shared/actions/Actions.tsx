// A subject's action bar, built from the actions the core allows. A refused action is listed with
// its reason, unless it is done or does not apply.

import { Menu, Skeleton } from "@mantine/core";
import type { ReactNode } from "react";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../api/errors";
import type { Detail, PdfKind } from "../../api/generated";
import { Action, ActionBar } from "../../components/ActionBar";
import { Banner } from "../../components/Blocks";
import { ExportMenu } from "../files/ExportMenu";
import { openEditForm, openForm } from "../form/open";
import { idOf } from "../format/format";
import { useParts } from "../navigation/parts";
import { navigate } from "../navigation/route";
import { nextStatus } from "../records/versions";
import { useSession } from "../session/session";
import { useActionLabel } from "./actionLabel";

/** Action order: the usual next step comes first. */
const ACTION_ORDER = [
  "logistics.handover-accepted",
  "logistics.packed",
  "logistics.departed",
  "logistics.arrived",
  "logistics.delivered",
  "logistics.handover-offered",
  "supply-chain.confirmed",
  "logistics.confirmed",
  "supply-chain.lot-made",
  "supply-chain.processed",
  "supply-chain.serial-made",
  "logistics.shipment-planned",
  "supply-chain.inspected",
  "marketplace.ordered",
  "marketplace.enquired",
];

/** Actions that retract something are rarely the reason to open a page, so they come last. */
const RETRACTION_PATTERN = /(declined|withdrawn|cancelled|-ended)$/;

/** The refusals after which nobody looks for the action. Every other one is listed with its reason. */
const MOOT_REFUSALS = [
  // It is done.
  "marketplace.already-ended",
  "marketplace.owed",
  "marketplace.review-reply",
  "parties.already-linked",
  "shared.already-exists",
  // It is for a firm in another role.
  "contracts.own-offer",
  "credit.own-report",
  "logistics.correct-not-yours",
  "logistics.custody",
  "logistics.custody-statement",
  "logistics.offer-not-to-you",
  "logistics.stranger",
  "shared.not-yours",
  // There is nothing to act on at this stage.
  "contracts.nothing-due",
  "customs.appeal-gone",
  "customs.appeal-unknown",
  "customs.request-gone",
  "customs.stage",
  "logistics.exception-unknown",
  "logistics.offer-gone",
  "logistics.stage",
  "supply-chain.recall-unknown",
];

/** An action that is blocked, and the code of the rule that blocks it. */
interface BlockedAction {
  label: string;
  refused: string;
}

function actionRank(kind: string): number {
  const at = ACTION_ORDER.indexOf(kind);
  return at < 0 ? ACTION_ORDER.length + Number(RETRACTION_PATTERN.test(kind)) : at;
}

/** A next step that is an export and no kind of record. */
export const PROOF_OF_ORIGIN = "proof-of-origin";

interface ActionsProps {
  detail: Detail;
  /** The page does not know yet which buttons it has. */
  isLoading?: boolean;
  /** The kind that usually comes next. */
  next?: string | null;
  /** The page's own `Action`s, before and after those that the core allows. A withheld copy takes none. */
  before?: ReactNode;
  after?: ReactNode;
  /** One of the page's own buttons is the main one. */
  hasMain?: boolean;
  /** Kinds that are still allowed but unlikely at this stage. */
  later?: readonly string[];
  /** The page's own actions that are blocked. */
  blocked?: readonly BlockedAction[];
  /** The PDF documents available at this stage. */
  pdfs?: readonly PdfKind[];
  /** Saving this one of them is the next step. */
  mainPdf?: PdfKind;
}

function BlockedActions({ blocked }: { blocked: readonly BlockedAction[] }) {
  const { t } = useTranslation();
  if (blocked.length === 0) return null;
  const items = blocked.map(({ label, refused }) => (
    // Reachable with the arrow keys so that the reason can be read.
    <Menu.Item key={label} component="div" aria-disabled closeMenuOnClick={false} className="sr-refused-action">
      {label}
      <small className="sr-block">{errorMessage(t, { code: refused })}</small>
    </Menu.Item>
  ));
  return (
    <Action place="more" items={items}>
      {t("common.not-now")}
    </Action>
  );
}

export function Actions(props: ActionsProps) {
  const { PartnerCopies, SubjectGrants } = useParts();
  const { t } = useTranslation();
  return (
    <>
      {props.isLoading ? (
        <ActionBar>
          <Skeleton height={36} maw={420} />
        </ActionBar>
      ) : (
        <SubjectActions {...props} />
      )}
      <PartnerCopies detail={props.detail} />
      <SubjectGrants detail={props.detail} />
      {props.detail.archived && <Banner tone="signed" title={t("move.archived-page")} id="archived" />}
      {props.detail.withheld && !props.detail.grants && (
        <Banner tone="late" title={t("grants.outdated")} id="copy-withheld">
          {t(props.detail.forwarded ? "reading.forwarder-replaced" : "reading.copy-withheld")}
        </Banner>
      )}
    </>
  );
}

/** A shipment with goods, orders or movements is cancelled by taking back its plan, which takes these along. */
function changeStatus(
  { view, row, timeline }: Detail,
  kind: string,
  status: NonNullable<ReturnType<typeof nextStatus>>,
) {
  const plan = timeline.find(({ payload }) => payload.kind === "logistics.shipment-planned.1");
  const isUsed = view.type === "shipment" && (view.movements.length + view.filings.length > 0 || row.transport?.orders);
  if (plan && isUsed && status === "cancelled") navigate(["correct", plan.id], { void: "1" });
  else openEditForm(kind, row.subject, status);
}

function SubjectFiles({ detail, pdfs, mainPdf, isProofMain }: ActionsProps & { isProofMain: boolean }) {
  const { PdfMenu, SendSubject, TransportPapers } = useParts();
  const { view, row } = detail;
  return (
    <>
      {pdfs && <PdfMenu subject={row.subject} kinds={pdfs} main={mainPdf} />}
      {view.type === "shipment" && <TransportPapers shipments={[row.subject]} />}
      {!detail.forwarded && <SendSubject detail={detail} />}
      <ExportMenu
        isProofMain={isProofMain}
        isForwarded={detail.forwarded}
        subject={row.subject}
        type={view.type === "disclosed" ? row.type : view.type}
      />
    </>
  );
}

function SubjectActions(props: ActionsProps) {
  const { ShareButton } = useParts();
  const { detail, later = [] } = props;
  const { subject } = detail.row;
  const nameOf = useActionLabel(detail);
  const { locked, party } = useSession();
  // Unless the page suggests another, the action required of us comes first.
  const next = props.next ?? detail.owed?.find((one) => idOf(one.by) === party)?.kind;
  const defaultRank = (kind: string) => (later.includes(kind) ? ACTION_ORDER.length + 1 : actionRank(kind));
  const sortKey = (kind: string) => (kind === next ? -1 : defaultRank(kind));
  const sorted = (locked ? [] : [...detail.actions]).sort((a, b) => sortKey(a.kind) - sortKey(b.kind));
  const edit = sorted.find((a) => a.refused === null && `${a.kind}.1` === detail.amendment?.kind);
  const share = sorted.find((a) => a.refused === null && a.kind === "grants.given");
  const allowed = sorted.filter((a) => a.refused === null && a !== edit && a !== share);
  const blocked = sorted.flatMap(({ kind, refused }) =>
    refused === null || MOOT_REFUSALS.includes(refused) ? [] : { label: nameOf(kind), refused },
  );
  const status = edit && nextStatus(detail);
  const isProofMain = next === PROOF_OF_ORIGIN;
  // An unlikely action gets no button of its own, unless the page would have none.
  const isAllUnlikely = allowed.every(({ kind }) => later.includes(kind) && sortKey(kind) >= 0);
  const first = (props.hasMain || edit) && isAllUnlikely ? undefined : allowed[0];
  const others = allowed.filter((a) => a !== first);
  const second = others[0] && !later.includes(others[0].kind) ? others[0] : undefined;
  const hasMain = props.hasMain || isProofMain || props.mainPdf;
  const main = first && !hasMain && sortKey(first.kind) < ACTION_ORDER.length && first;
  return (
    <ActionBar key={subject}>
      {!detail.withheld && props.before}
      {allowed.map((a) => (
        <Action
          key={a.kind}
          isMain={a === main}
          place={a === first || a === second ? undefined : "more"}
          onClick={() => openForm(a.kind, subject)}
          data-testid={`action-${a.kind}`}
        >
          {nameOf(a.kind)}
        </Action>
      ))}
      {edit && (
        <Action isPinned onClick={() => openEditForm(edit.kind, subject)} data-testid={`action-${edit.kind}`}>
          {nameOf(edit.kind)}
        </Action>
      )}
      {!detail.withheld && props.after}
      {share && <ShareButton subject={subject} />}
      {edit && status && (
        <Action place="more" onClick={() => changeStatus(detail, edit.kind, status)} data-testid={`action-${status}`}>
          {nameOf(`${edit.kind}.${status}`)}
        </Action>
      )}
      <BlockedActions blocked={locked ? [] : [...(props.blocked ?? []), ...blocked]} />
      <SubjectFiles {...props} isProofMain={isProofMain} />
    </ActionBar>
  );
}
