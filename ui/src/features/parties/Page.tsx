// The parties page: lists companies and trading partners and shows their details.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { Facts, PageHead, Section } from "../../components/Blocks";
import { Actions } from "../../shared/Actions";
import { openForm } from "../../shared/form/open";
import { useFormats } from "../../shared/format";
import { type ColumnName, SubjectList } from "../../shared/List";
import { MandateList } from "../../shared/Mandates";
import { replaceRoute } from "../../shared/route";
import { RowStates } from "../../shared/State";
import { type DetailProps, PanelControls, SubjectLoader } from "../../shared/SubjectLoader";
import { Timeline } from "../../shared/Timeline";
import { WhenUnlocked } from "../../shared/Unlock";
import { PartyActivity } from "./PartyActivity";

const COLUMNS: readonly ColumnName[] = ["name", "number", "status", "country", "at", "owner"];
const ADD_PARTNER_KIND = "parties.partner-named";

export function PartiesPage() {
  const { t } = useTranslation();
  return (
    <div className="sr-page sr-page-list">
      <PageHead title={t("parties.title")} subtitle={t("parties.lead")}>
        <WhenUnlocked>
          <Button size="sm" onClick={() => openForm(ADD_PARTNER_KIND)} data-testid="new">
            {t(`actions.${ADD_PARTNER_KIND}`)}
          </Button>
        </WhenUnlocked>
      </PageHead>
      <SubjectList
        table="parties"
        path={["parties"]}
        chips={["active", "archived"]}
        sort="name"
        columns={COLUMNS}
        empty={t("parties.empty")}
        renderDetail={(subject) => (
          <>
            <PanelControls subject={subject} onClose={() => replaceRoute(["parties"])} />
            <SubjectLoader subject={subject}>{(detail) => <PartyDetail detail={detail} full={false} />}</SubjectLoader>
          </>
        )}
      />
    </div>
  );
}

export function PartyDetail(props: DetailProps) {
  const { t } = useTranslation();
  const f = useFormats();
  const { detail } = props;
  const { view } = detail;
  if (view.type !== "party" && view.type !== "partner") return null;
  const { profile } = view;
  const listed = view.mandates.some((mandate) => mandate.key === view.party);
  return (
    <div className="sr-detail" data-testid={`detail-${detail.row.subject}`}>
      <PageHead title={f.local(profile.name)} subtitle={t(`types.${view.type}`)} />
      {(detail.row.pending || detail.row.status === "archived") && (
        <div className="sr-line sr-detail-states">
          <RowStates row={detail.row} />
        </div>
      )}
      <Actions detail={detail} />
      <div className="sr-detail-top">
        <Facts
          items={[
            [t("fields.country"), profile.country && `${f.country(profile.country)} (${profile.country})`],
            [t("fields.address"), profile.address],
            [t("fields.roles"), f.list(profile.roles.map((role) => t(`values.roles.${role}`)))],
            ...profile.identifiers.map((id): [string, string] => [t(`values.scheme.${id.scheme}`), id.value]),
            [t("fields.key"), !listed && view.party && <span className="sr-mono">{view.party}</span>],
          ]}
        />
        {!view.party && <p className="sr-soft sr-note">{t("parties.no-key")}</p>}
      </div>
      {view.party && <PartyActivity party={view.party} />}
      {view.mandates.length > 0 && (
        <Section title={t("parties.mandates")}>
          <MandateList mandates={view.mandates} />
        </Section>
      )}
      <Section title={t("records.timeline")}>
        <Timeline entries={detail.timeline} names={detail.names} />
      </Section>
    </div>
  );
}
