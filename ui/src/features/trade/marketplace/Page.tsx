// The marketplace page, with tabs for listings, tenders and certificates.

import { Switch } from "@mantine/core";
import { useSessionStorage } from "@mantine/hooks";
import { type ReactNode, useState } from "react";
import { useTranslation } from "react-i18next";
import type { OfferFilter } from "../../../api/generated";
import { Hint, PageFrame, PageHead } from "../../../components/Blocks";
import { CreateButton, CreateFirstButton } from "../../../shared/actions/CreateButton";
import { type ColumnName, SubjectList } from "../../../shared/list/List";
import { PageTabs } from "../../../shared/navigation/PageTabs";
import { navigate } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { TENDER_KIND } from "../buyers/buyerForms";
import { MarketDetail } from "./Detail";
import { ListingFilters } from "./Filters";
import { useHasMarket } from "./Opinions";

const TABS = ["listings", "tenders", "certificates"] as const;
type Tab = (typeof TABS)[number];
const STATUS_FILTERS: Record<Tab, readonly string[]> = {
  listings: ["on-offer", "recalled", "ended", "all"],
  tenders: ["all", "seeking", "gathering", "expired", "closed"],
  certificates: ["all", "expired", "revoked"],
};
const COLUMNS: Record<Tab, readonly ColumnName[]> = {
  listings: ["name", "price", "rating", "certified", "owner", "status", "country", "number", "at", "code"],
  tenders: ["name", "quantity", "status", "due", "owner", "number", "at"],
  certificates: ["name", "number", "due", "status", "other", "owner", "at"],
};
const CREATE_KINDS: Record<Tab, string> = {
  listings: "marketplace.listed",
  tenders: TENDER_KIND,
  certificates: "marketplace.certified",
};
/** Leaves room for a picture, in pixels. */
const LISTING_ROW_HEIGHT = 52;

function OwnOnlySwitch(props: { tab: Tab; on: boolean; set(on: boolean): void }) {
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

function MarketList({ tab }: { tab: Tab }) {
  const { t } = useTranslation();
  const { party } = useSession();
  const [ownOnly, setOwnOnly] = useState(false);
  // Stored per session so that the filters survive opening a listing and going back.
  const [offers, setOffers] = useSessionStorage<OfferFilter>({
    key: "sealroad-offers",
    defaultValue: {},
    getInitialValueInEffect: false,
  });
  const only = { ...(ownOnly && party && { by: party }), ...(tab === "listings" && { offers }) };
  const tools: ReactNode = (
    <div className="sr-market-tools">
      {tab === "listings" && <ListingFilters filter={offers} set={setOffers} />}
      <OwnOnlySwitch tab={tab} on={ownOnly} set={setOwnOnly} />
      {tab === "listings" && offers.certified && <Hint>{t("market.certified-how")}</Hint>}
    </div>
  );
  return (
    <SubjectList
      table={tab}
      path={["market", tab]}
      chips={STATUS_FILTERS[tab]}
      only={only}
      tools={tools}
      columns={COLUMNS[tab]}
      rowHeight={tab === "listings" ? LISTING_ROW_HEIGHT : undefined}
      empty={t(`market.empty-${tab}`)}
      emptyAction={<CreateFirstButton kind={CREATE_KINDS[tab]} />}
      Detail={MarketDetail}
    />
  );
}

export function MarketPage(props: { tab: string }) {
  const { t } = useTranslation();
  const hasMarket = useHasMarket();
  const tabs = TABS.filter((name) => hasMarket || name !== "tenders");
  const tab = tabs.find((name) => name === props.tab) ?? "listings";
  return (
    <PageFrame layout="list">
      <PageHead title={t("nav.market")}>
        <WhenUnlocked>
          <CreateButton kind={CREATE_KINDS[tab]} />
        </WhenUnlocked>
      </PageHead>
      <PageTabs tabs={tabs} tab={tab} labelPrefix="tables" open={(next) => navigate(["market", next])} />
      <MarketList key={tab} tab={tab} />
    </PageFrame>
  );
}
