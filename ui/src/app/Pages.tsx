// The router: maps the URL hash to a page. This is the only module that knows every feature.

import { Button } from "@mantine/core";
import { type ComponentType, lazy, Suspense, useLayoutEffect, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import type { Detail, Settings, View } from "../api/generated";
import { useCall } from "../api/hooks";
import { Empty, LoadingSkeleton, PageHead } from "../components/Blocks";
import { focusPage } from "../components/focus";
import { forms as contractForms } from "../features/contracts/forms";
import { forms as creditForms } from "../features/credit/forms";
import { forms as customsForms } from "../features/customs/forms";
import { HomePage } from "../features/home/Page";
import { forms as shipmentForms } from "../features/logistics/forms";
import { forms as marketForms } from "../features/marketplace/forms";
import { forms as networkForms } from "../features/network/forms";
import { forms as orderForms } from "../features/orders/forms";
import { forms as partyForms } from "../features/parties/forms";
import { forms as goodsForms } from "../features/supply-chain/forms";
import { ErrorBanner } from "../shared/ErrorBanner";
import { withInternalNote } from "../shared/form/notes";
import { FormsContext } from "../shared/RecordBody";
import { navigate, type Route, useRoute } from "../shared/route";
import { type DetailProps, SubjectLoader } from "../shared/SubjectLoader";
import { LockedForm, WhenUnlocked } from "../shared/Unlock";

// Home is loaded eagerly. Every other page is loaded when first opened, to save memory.
const ImportPage = lazy(async () => ({ default: (await import("../features/import/Page")).ImportPage }));
const KeysPage = lazy(async () => ({ default: (await import("../features/keys/Page")).KeysPage }));
const LedgerPage = lazy(async () => ({ default: (await import("../features/ledger/Page")).LedgerPage }));
const RecordPage = lazy(async () => ({ default: (await import("../features/ledger/RecordPage")).RecordPage }));
const ShipmentDetail = lazy(async () => ({ default: (await import("../features/logistics/Detail")).ShipmentDetail }));
const ShipmentsPage = lazy(async () => ({ default: (await import("../features/logistics/Page")).ShipmentsPage }));
const DirectExchangePage = lazy(async () => ({
  default: (await import("../features/network/DirectExchange")).DirectExchangeScreen,
}));
const MigrationPage = lazy(async () => ({ default: (await import("../features/network/Migrate")).MigratePage }));
const NetworkPage = lazy(async () => ({ default: (await import("../features/network/Page")).NetworkPage }));
const ScanPage = lazy(async () => ({ default: (await import("../features/scan/Page")).ScanPage }));
const SettingsPage = lazy(async () => ({ default: (await import("../features/settings/Page")).SettingsPage }));
const GoodsDetail = lazy(async () => ({ default: (await import("../features/supply-chain/Detail")).GoodsDetail }));
const EventDetail = lazy(async () => ({ default: (await import("../features/supply-chain/EventDetail")).EventDetail }));
const GoodsPage = lazy(async () => ({ default: (await import("../features/supply-chain/Page")).GoodsPage }));
const VerifyPage = lazy(async () => ({ default: (await import("../features/verify/Page")).VerifyPage }));
const FormPage = lazy(async () => ({ default: (await import("../shared/form/FormPage")).FormPage }));
const PartiesPage = lazy(async () => ({ default: (await import("../features/parties/Page")).PartiesPage }));
const PartyDetail = lazy(async () => ({ default: (await import("../features/parties/Page")).PartyDetail }));
const MarketPage = lazy(async () => ({ default: (await import("../features/marketplace/Page")).MarketPage }));
const MarketDetail = lazy(async () => ({ default: (await import("../features/marketplace/Detail")).MarketDetail }));
const OrdersPage = lazy(async () => ({ default: (await import("../features/orders/Page")).OrdersPage }));
const OrdersDetail = lazy(async () => ({ default: (await import("../features/orders/Detail")).OrdersDetail }));
const ContractsPage = lazy(async () => ({ default: (await import("../features/contracts/Page")).ContractsPage }));
const ContractsDetail = lazy(async () => ({ default: (await import("../features/contracts/Detail")).ContractsDetail }));
const CustomsPage = lazy(async () => ({ default: (await import("../features/customs/Page")).CustomsPage }));
const CustomsDetail = lazy(async () => ({ default: (await import("../features/customs/Detail")).CustomsDetail }));
const CreditPage = lazy(async () => ({ default: (await import("../features/credit/Page")).CreditPage }));
const CreditDetail = lazy(async () => ({ default: (await import("../features/credit/Detail")).CreditDetail }));

export const FORMS = [
  ...goodsForms,
  ...shipmentForms,
  ...marketForms,
  ...orderForms,
  ...contractForms,
  ...customsForms,
  ...creditForms,
  ...partyForms,
  ...networkForms,
].map(withInternalNote);

function NotFoundPage() {
  const { t } = useTranslation();
  return (
    <div className="sr-page">
      <PageHead title={t("common.no-page")} />
      <Button onClick={() => navigate([])}>{t("nav.home")}</Button>
    </div>
  );
}

const DETAIL_COMPONENTS: Record<View["type"], ComponentType<DetailProps>> = {
  product: GoodsDetail,
  lot: GoodsDetail,
  item: GoodsDetail,
  event: EventDetail,
  shipment: ShipmentDetail,
  party: PartyDetail,
  partner: PartyDetail,
  listing: MarketDetail,
  certificate: MarketDetail,
  review: MarketDetail,
  order: OrdersDetail,
  invoice: OrdersDetail,
  contract: ContractsDetail,
  filing: CustomsDetail,
  credit: CreditDetail,
  inquiry: CreditDetail,
  guarantee: CreditDetail,
  finance: CreditDetail,
};

function SubjectDetail(props: { detail: Detail }) {
  const DetailComponent = DETAIL_COMPONENTS[props.detail.view.type];
  return <DetailComponent detail={props.detail} full />;
}

function SubjectPage(props: { id: string }) {
  return <SubjectLoader subject={props.id}>{(detail) => <SubjectDetail detail={detail} />}</SubjectLoader>;
}

function DraftPage(props: { id: string }) {
  const { t } = useTranslation();
  const drafts = useCall({ call: "drafts" });
  // The draft changes while the user types; the form starts from its value when the page was opened.
  const opened = useRef<{ id: string; kind: string; form: unknown } | null>(null);
  if (drafts.isError) return <ErrorBanner error={drafts.error} onRetry={() => drafts.refetch()} />;
  if (!drafts.data) return <LoadingSkeleton label={t("common.loading")} />;
  if (opened.current?.id !== props.id) opened.current = drafts.data.find((d) => d.id === props.id) ?? null;
  const draft = opened.current;
  const form = FORMS.find((f) => f.kind === draft?.kind);
  if (!draft || !form)
    return <Empty more={<Button onClick={() => navigate([])}>{t("nav.home")}</Button>}>{t("forms.no-draft")}</Empty>;
  return <FormPage key={draft.id} form={form} about={null} draft={draft.id} savedDraft={draft.form} />;
}

function FormRoute(props: { kind: string; query: URLSearchParams }) {
  const { query } = props;
  // Restore a draft that is in the URL on mount, as after a reload or back navigation.
  const [opened] = useState(query.get("draft"));
  const form = FORMS.find((f) => f.kind === props.kind);
  if (!form) return <NotFoundPage />;
  if (opened) return <DraftPage id={opened} />;
  return (
    <FormPage
      form={form}
      about={query.get("about")}
      draft={null}
      savedDraft={null}
      said={query.get("said")}
      confided={query.get("confided")}
      resubmits={query.get("again")}
      back={query.get("back")}
    />
  );
}

/** A React key that changes when another form is opened, but not when the open form is assigned its draft id. */
function useFormKey(form: string, draft: string | null): number {
  const seen = useRef({ form, draft, turn: 0 });
  const was = seen.current;
  const other = was.form !== form || (was.draft !== null && was.draft !== draft);
  if (other || was.draft !== draft) seen.current = { form, draft, turn: was.turn + (other ? 1 : 0) };
  return seen.current.turn;
}

interface PagesProps {
  settings: Settings;
  onSettings(settings: Settings): void;
}

export function Pages(props: PagesProps) {
  return (
    <FormsContext.Provider value={FORMS}>
      <CurrentPage {...props} />
    </FormsContext.Provider>
  );
}

/**
 * Resets scroll position and keyboard focus on navigation, whether the page scrolls inside the frame or, in a small
 * window, with it.
 */
function useScrollReset(address: string): void {
  useLayoutEffect(() => {
    if (address === undefined) return;
    focusPage();
    document.getElementById("page")?.scrollTo?.(0, 0);
    document.documentElement.scrollTop = 0;
  }, [address]);
}

function CurrentPage(props: PagesProps) {
  const { parts, query } = useRoute();
  const address = parts.join("/");
  const formKey = useFormKey(`${address} ${query.get("about")}`, query.get("draft"));
  useScrollReset(address);
  // No fallback: pages load locally, so a spinner would only flicker.
  return (
    <Suspense key={parts[0]} fallback={null}>
      <RouteSwitch {...props} parts={parts} query={query} formKey={formKey} />
    </Suspense>
  );
}

function RouteSwitch(props: PagesProps & Route & { formKey: number }) {
  const { query, formKey: turn } = props;
  const [page = "", id = ""] = props.parts;
  switch (page) {
    case "":
      return <HomePage />;
    case "goods":
      return <GoodsPage tab={id} />;
    case "market":
      return <MarketPage tab={id} />;
    case "orders":
      return id === "contracts" ? <ContractsPage /> : <OrdersPage tab={id} />;
    case "shipments":
      return <ShipmentsPage />;
    case "customs":
      return <CustomsPage tab={id} />;
    case "credit":
      return <CreditPage tab={id} />;
    case "parties":
      return <PartiesPage />;
    case "verify":
      return <VerifyPage code={query.get("code")} />;
    case "ledger":
      return <LedgerPage />;
    case "network":
      if (id === "bring") return <MigrationPage />;
      return id === "desks" ? <DirectExchangePage section={query.get("at")} /> : <NetworkPage />;
    case "record":
      return <RecordPage key={id} id={id} />;
    case "keys":
      return <KeysPage tab={id} />;
    case "settings":
      return <SettingsPage settings={props.settings} onChange={props.onSettings} />;
    case "import":
      return <ImportPage />;
    case "scan":
      return (
        <ScanPage
          key={query.get("code") ?? ""}
          first={query.get("code")}
          shipment={query.get("shipment")}
          sounds={props.settings.sounds}
        />
      );
    case "form":
      return (
        <div className="sr-page sr-page-narrow">
          <WhenUnlocked instead={<LockedForm />}>
            <FormRoute key={turn} kind={id} query={query} />
          </WhenUnlocked>
        </div>
      );
    case "draft":
      return (
        <div className="sr-page sr-page-narrow">
          <WhenUnlocked instead={<LockedForm />}>
            <DraftPage id={id} />
          </WhenUnlocked>
        </div>
      );
    case "subject":
      return (
        <div className="sr-page sr-page-wide">
          <SubjectPage key={id} id={id} />
        </div>
      );
    default:
      return <NotFoundPage />;
  }
}
