// The marketplace: goods on offer, and certificates.

import { Button, Switch } from "@mantine/core";
import { useSessionStorage } from "@mantine/hooks";
import { type ReactNode, useState } from "react";
import { useTranslation } from "react-i18next";
import type { OfferFilter } from "../../api/generated";
import { PageHead } from "../../components/Blocks";
import { openForm } from "../../shared/form/open";
import { type ColumnName, List } from "../../shared/List";
import { Opened, PanelCorner } from "../../shared/Opened";
import { PageTabs } from "../../shared/PageTabs";
import { go, replace } from "../../shared/route";
import { useSession } from "../../shared/session";
import { ToSign } from "../../shared/Unlock";
import { MarketDetail } from "./Detail";
import { Filters } from "./Filters";

const TABS = ["listings", "certificates"] as const;
type Tab = (typeof TABS)[number];
const CHIPS: Record<Tab, readonly string[]> = {
  listings: ["on-offer", "recalled", "ended", "all"],
  certificates: ["all", "expired", "revoked"],
};
const COLUMNS: Record<Tab, readonly ColumnName[]> = {
  listings: ["name", "owner", "status", "country", "number", "at", "code"],
  certificates: ["name", "number", "status", "due", "other", "owner", "at"],
};
const NEW: Record<Tab, string> = { listings: "marketplace.listed", certificates: "marketplace.certified" };

function Ours(props: { tab: Tab; on: boolean; set(on: boolean): void }) {
  const { t } = useTranslation();
  return (
    <Switch
      size="xs"
      label={t(`market.ours-${props.tab}`)}
      checked={props.on}
      onChange={(event) => props.set(event.currentTarget.checked)}
      data-testid="ours"
    />
  );
}

function MarketList(props: { tab: Tab }) {
  const { t } = useTranslation();
  const { tab } = props;
  const { party } = useSession();
  const [ours, setOurs] = useState(false);
  // Who looks at an offer and comes back finds the same goods again.
  const [offers, setOffers] = useSessionStorage<OfferFilter>({
    key: "sealroad-offers",
    defaultValue: {},
    getInitialValueInEffect: false,
  });
  const only = { ...(ours && party && { by: party }), ...(tab === "listings" && { offers }) };
  const tools: ReactNode = (
    <div className="sr-market-tools">
      {tab === "listings" && <Filters of={offers} set={setOffers} />}
      <Ours tab={tab} on={ours} set={setOurs} />
    </div>
  );
  return (
    <List
      table={tab}
      path={["market", tab]}
      chips={CHIPS[tab]}
      only={only}
      tools={tools}
      columns={COLUMNS[tab]}
      empty={t(`market.empty-${tab}`)}
      emptyAction={
        <ToSign>
          <Button onClick={() => openForm(NEW[tab])}>{t(`actions.${NEW[tab]}`)}</Button>
        </ToSign>
      }
      beside={(subject) => (
        <>
          <PanelCorner subject={subject} onClose={() => replace(["market", tab])} />
          <Opened subject={subject}>{(detail) => <MarketDetail detail={detail} full={false} />}</Opened>
        </>
      )}
    />
  );
}

export function MarketPage(props: { tab: string }) {
  const { t } = useTranslation();
  const tab = TABS.find((name) => name === props.tab) ?? "listings";
  return (
    <div className="sr-page sr-page-list">
      <PageHead title={t("nav.market")}>
        <ToSign>
          <Button size="sm" onClick={() => openForm(NEW[tab])} data-testid="new">
            {t(`actions.${NEW[tab]}`)}
          </Button>
        </ToSign>
      </PageHead>
      <PageTabs tabs={TABS} tab={tab} words="tables" open={(next) => go(["market", next])} />
      <MarketList key={tab} tab={tab} />
    </div>
  );
}
