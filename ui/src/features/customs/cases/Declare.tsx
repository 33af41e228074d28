// Starts a declaration from a shipment. An export from China has a page of its own; for an import into the EU the user
// chooses the regime, which opens the form prefilled from the ledger.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { FilingDraft, Regime } from "../../../api/generated";
import { useCall, useCallMutation, useSubject } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Banner, PageFrame, PageHead, Paragraph, PlainList, Section, SoftParagraph } from "../../../components/Blocks";
import { CreateFirstButton } from "../../../shared/actions/CreateButton";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../shared/form/open";
import { SubjectField } from "../../../shared/form/pickers";
import type { FormPageProps } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { navigate } from "../../../shared/navigation/route";
import { type Body, viewOf } from "../../../shared/records/payload";
import { SubjectLinks } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { ExportDeclaration } from "../export-declaration/Export";
import { AssumedGoodsInputs, statedGoods, type TypedQuantities } from "./AssumedGoods";
import { useCellName } from "./names";

const EU_REGIMES: Regime[] = ["eu-h7", "eu-h1"];

interface RegimeListProps {
  draft: FilingDraft;
  choose(regime: Regime): void;
}

function RegimeOption({ regime, draft, choose }: RegimeListProps & { regime: Regime }) {
  const { t } = useLocale();
  const title = t(`values.regime.${regime}`);
  return (
    <li className="sr-way" data-testid={`way-${regime}`}>
      <div>
        <strong>{title}</strong>
        <Paragraph>{t(`customs.why.${regime}`)}</Paragraph>
      </div>
      <Button
        size="sm"
        variant={regime === draft.regime ? "filled" : "default"}
        onClick={() => choose(regime)}
        aria-label={`${t("customs.choose")}: ${title}`}
      >
        {t("customs.choose")}
      </Button>
    </li>
  );
}

function EuImportRegimes(props: RegimeListProps) {
  const { t } = useLocale();
  return (
    <Section title={t("customs.into-eu")} id="into-eu">
      <PlainList>
        {EU_REGIMES.map((regime) => (
          <RegimeOption key={regime} regime={regime} {...props} />
        ))}
      </PlainList>
    </Section>
  );
}

/** Summarises the prefilled and the still missing fields. */
function PrefillSummary({ draft }: { draft: FilingDraft }) {
  const { t, f } = useLocale();
  const name = useCellName();
  const missing = [...new Set(draft.missing.map((cell) => name(cell, true)))];
  return (
    <SoftParagraph data-testid="drawn">
      {f.text([
        t("customs.drawn", { count: draft.cells.length }),
        missing.length > 0 && t("customs.missing", { what: f.list(missing) }),
      ])}
    </SoftParagraph>
  );
}

function ExistingDeclarations({ shipment }: { shipment: string }) {
  const { t } = useLocale();
  const detail = useSubject(shipment).data;
  if (!detail) return null;
  const filings = viewOf(detail, "shipment")?.filings.map(({ filing }) => filing) ?? [];
  const standing = filings.filter((filing) => detail.names[filing]?.status !== "withdrawn");
  if (standing.length === 0) return null;
  return (
    <Banner tone="signed" title={t("customs.existing")} id="already-declared">
      <SubjectLinks ids={standing} names={detail.names} />
    </Banner>
  );
}

function SentOtherwise({ draft }: { draft: FilingDraft }) {
  const { t, f } = useLocale();
  if (!draft.sent) return null;
  const goods = f.list(draft.sent.map(([article, quantity]) => f.pair(article, f.quantity(quantity))));
  return <Banner tone="late" title={t("customs.as-received", { goods })} id="as-received" />;
}

function RegimeChooser({ shipment }: { shipment: string }) {
  const first = useCall({ call: "filing-draft", shipment, regime: null });
  const open = ({ body, private: privateFields }: FilingDraft) =>
    openPrefilled("customs.filed", body as Body, { about: shipment, privateValues: privateFields as Body });
  const draftMutation = useCallMutation<"filing-draft">(open);
  const [typed, setTyped] = useState<TypedQuantities>({});
  if (!first.isSuccess) return <QueryStatus query={first} />;
  const draft = first.data;
  const choose = (regime: Regime) => {
    const goods = draft.assumed && statedGoods(draft.assumed, typed);
    if (goods === null) return;
    if (regime === draft.regime && !goods) open(draft);
    else draftMutation.mutate({ call: "filing-draft", shipment, regime, goods });
  };
  return (
    <>
      <ExistingDeclarations shipment={shipment} />
      {draft.assumed && <AssumedGoodsInputs assumed={draft.assumed} typed={typed} onChange={setTyped} />}
      <SentOtherwise draft={draft} />
      <PrefillSummary draft={draft} />
      <ErrorBanner error={draftMutation.error} />
      <EuImportRegimes draft={draft} choose={choose} />
    </>
  );
}

/** `side` is `cn` or `eu`; without it, that of our own country. */
export function StartDeclaration({ shipment, side }: { shipment: string | null; side: string | null }) {
  const { t } = useLocale();
  const home = useSession().party_view?.profile.country;
  const isExport = side ? side === "cn" : home === "CN";
  const number = useSubject(isExport ? shipment : null).data?.row.number ?? "";
  const open = (query: Record<string, string | undefined>) =>
    navigate(["customs", "declare"], { shipment, side, ...query });
  const otherSide = (
    <Action onClick={() => open({ side: isExport ? "eu" : "cn" })} data-testid="other-side">
      {t(isExport ? "customs.into-eu" : "customs.out-of-china")}
    </Action>
  );
  if (shipment && isExport)
    return (
      <PageFrame layout="wide" data-testid="declare">
        <PageHead title={`${t("actions.customs.export")} ${number}`}>{otherSide}</PageHead>
        <ExportDeclaration key={shipment} shipment={shipment} />
      </PageFrame>
    );
  return (
    <PageFrame layout="narrow" data-testid="declare">
      <PageHead title={t("actions.customs.filed")} subtitle={t("customs.declare-why")}>
        {shipment ? otherSide : <CreateFirstButton kind="logistics.shipment-planned" />}
      </PageHead>
      <div className="sr-declare">
        <SubjectField
          label={t("types.shipment")}
          path="shipment"
          required
          error={undefined}
          from={["shipments"]}
          known={[]}
          value={shipment}
          set={(next) => open({ shipment: next as string | undefined })}
        />
        {shipment && <RegimeChooser key={shipment} shipment={shipment} />}
      </div>
    </PageFrame>
  );
}

/** Opens the draft of an export declaration, as from Home. */
export function ExportDraft({ about, savedDraft }: FormPageProps) {
  return <StartDeclaration shipment={about ?? (savedDraft as { about?: string } | null)?.about ?? null} side="cn" />;
}
