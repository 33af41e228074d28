// The parties page: lists companies and trading partners and shows their details.

import { Action } from "../../../components/ActionBar";
import { DetailPage, DetailTop, Facts, Mono, Note, PageFrame, PageHead } from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { CreateButton } from "../../../shared/actions/CreateButton";
import { ImportButton } from "../../../shared/files/ImportButton";
import { useLocale } from "../../../shared/format/format";
import { type ColumnName, SubjectList } from "../../../shared/list/List";
import { navigate } from "../../../shared/navigation/route";
import { useSession, useWorksAlone } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { RowStates } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { SanctionsHits } from "../../customs/sanctions/SanctionsHits";
import { AccountFigures } from "../../finance/account/AccountFigures";
import { CustomerAccountSection, SupplierAccountSection } from "../../finance/account/CustomerAccount";
import { PassportPermissionsSection } from "../../goods/passport/PassportPermissions";
import { ConnectionSection } from "../../membership/parties/connections/Connection";
import { ConnectionChip } from "../../membership/parties/connections/ConnectionChip";
import { InviteAction } from "../../membership/parties/connections/Invite";
import { connectUrl } from "../../membership/parties/connections/link";
import { Duplicates } from "../../membership/parties/Duplicates";
import { MandateList } from "../../membership/parties/Mandates";
import { Persons } from "../../membership/sealed/Persons";
import { CustomerTermsSection } from "../../trade/sales/TermsFacts";
import { CreditHeadline, PartyActivity } from "./PartyActivity";

const COLUMNS: readonly ColumnName[] = ["name", "receivable", "overdue", "payable", "number", "country", "at", "owner"];
const RARE_KINDS = ["parties.partner-linked", "parties.partner-merged"];
const ADD_PARTNER_KIND = "parties.partner-named";

export function PartiesPage() {
  const { t } = useLocale();
  const { shared, sample } = useSession();
  const worksAlone = useWorksAlone();
  return (
    <PageFrame layout="list">
      <PageHead title={t("parties.title")} subtitle={t("parties.lead")}>
        {shared && (
          <Action onClick={() => navigate(["sharing"])} place="more" data-testid="open-sharing">
            {t("grants.title")}
          </Action>
        )}
        <Action onClick={() => navigate(["parties", "sanctions"])} place="more" data-testid="open-sanctions">
          {t("sanctions.title")}
        </Action>
        <Action onClick={() => navigate(["parties", "erasures"])} place="more" data-testid="open-erasures">
          {t("erasure.title")}
        </Action>
        <WhenUnlocked>
          {!sample && (
            <Action href={connectUrl()} data-testid="open-connect">
              {t("connections.connect")}
            </Action>
          )}
          <ImportButton as="partners" />
          <CreateButton kind={ADD_PARTNER_KIND} />
        </WhenUnlocked>
      </PageHead>
      <SubjectList
        table="parties"
        path={["parties"]}
        chips={["active", "archived"]}
        columns={worksAlone ? COLUMNS : [...COLUMNS, "status"]}
        empty={t("parties.empty")}
        Detail={PartyDetail}
      />
    </PageFrame>
  );
}

export function PartyDetail({ detail }: DetailProps) {
  const { t, f } = useLocale();
  const inNetwork = !useWorksAlone();
  const { sample, locked } = useSession();
  const { view, row } = detail;
  if (view.type !== "party" && view.type !== "partner") return null;
  const { profile } = view;
  const listed = view.mandates.some((mandate) => mandate.key === view.party);
  const isConnectable = view.type === "partner" && !sample;
  // A member is reached through the ledger.
  const canInvite = isConnectable && !locked && !view.party && row.status !== "archived";
  return (
    <DetailPage subject={row.subject}>
      <PageHead
        title={f.local(profile.name)}
        subtitle={t(`types.${view.type}`)}
        status={
          <>
            {(row.pending || row.status === "archived") && <RowStates row={row} />}
            {isConnectable && <ConnectionChip partner={row.subject} />}
          </>
        }
      />
      <Actions detail={detail} later={RARE_KINDS} after={canInvite && <InviteAction partner={row.subject} />} />
      <AccountFigures subject={row.subject} />
      <DetailTop>
        <Facts
          items={[
            [t("fields.country"), profile.country && `${f.country(profile.country)} (${profile.country})`],
            [t("fields.address"), profile.address],
            [
              t(view.type === "party" ? "badges.own-roles" : "fields.roles"),
              f.list(profile.roles.map((role) => t(`values.roles.${role}`))),
            ],
            ...profile.identifiers.map((id): [string, string] => [t(`values.scheme.${id.scheme}`), id.value]),
            [t("fields.visibility"), inNetwork && profile.visibility && t(`values.visibility.${profile.visibility}`)],
          ]}
        />
        {view.undisclosed && <Note>{t("parties.undisclosed")}</Note>}
        {inNetwork && !view.party && <Note>{t("parties.no-key")}</Note>}
        <Duplicates detail={detail} view={view} />
      </DetailTop>
      {isConnectable && <ConnectionSection partner={row.subject} />}
      <SanctionsHits subject={row.subject} />
      {view.party && <CreditHeadline party={view.party} />}
      <CustomerAccountSection key={`account ${row.subject}`} subject={row.subject} />
      <SupplierAccountSection key={`supplier ${row.subject}`} subject={row.subject} />
      <CustomerTermsSection
        customer={view.party ? { party: view.party } : { partner: view.subject }}
        subject={view.subject}
      />
      <PassportPermissionsSection firm={view.party ? { party: view.party } : { partner: view.subject }} />
      <Persons detail={detail} view={view} />
      {view.party && <PartyActivity party={view.party} />}
      {inNetwork && view.party && (
        <details className="sr-above">
          <summary className="sr-soft">{t("parties.mandates")}</summary>
          <Facts items={[[t("fields.key"), !listed && <Mono>{view.party}</Mono>]]} />
          {view.mandates.length > 0 && <MandateList mandates={view.mandates} />}
        </details>
      )}
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}
