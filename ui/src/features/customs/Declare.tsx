// Starts a declaration from a shipment: explains which customs regimes apply, then opens the form prefilled from the
// ledger.

import { Button, Checkbox, Select } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { ExportBuyer, FilingDraft, Regime } from "../../api/generated";
import { useCall, useCallMutation } from "../../api/hooks";
import { Paragraph, PlainList, Section, Soft, SoftParagraph } from "../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../shared/CallStatus";
import { openPrefilled } from "../../shared/form/open";
import { SubjectField } from "../../shared/form/pickers";
import { joinParts, useLocale } from "../../shared/format";
import type { Body } from "../../shared/payload";
import { navigate } from "../../shared/route";
import { translateCitation, useCellName } from "./names";

const EU_REGIMES: Regime[] = ["eu-h7", "eu-h1"];
const BUYER_TYPES: ExportBuyer[] = ["business", "consumer", "warehouse"];

interface RegimeOptionProps {
  title: string;
  description: string;
  subtitle?: string;
  /** Undefined if this regime is declared outside the app. */
  regime: Regime | undefined;
  recommended: boolean;
  choose(regime: Regime): void;
}

function RegimeOption({ regime, recommended: best, title, description, subtitle, choose }: RegimeOptionProps) {
  const { t } = useLocale();
  return (
    <li className="sr-way" data-testid={`way-${regime ?? "elsewhere"}`}>
      <div>
        <strong>{title}</strong>
        <Paragraph>{description}</Paragraph>
        {subtitle && <small className="sr-soft">{subtitle}</small>}
      </div>
      {regime ? (
        <Button
          size="sm"
          variant={best ? "filled" : "default"}
          onClick={() => choose(regime)}
          aria-label={`${t("customs.choose")}: ${title}`}
        >
          {t("customs.choose")}
        </Button>
      ) : (
        <Soft>{t("customs.elsewhere")}</Soft>
      )}
    </li>
  );
}

interface RegimeListProps {
  draft: FilingDraft;
  choose(regime: Regime): void;
}

function EuImportRegimes({ draft, choose }: RegimeListProps) {
  const { t } = useLocale();
  return (
    <Section title={t("customs.into-eu")} id="into-eu">
      <PlainList>
        {EU_REGIMES.map((regime) => (
          <RegimeOption
            key={regime}
            title={t(`values.regime.${regime}`)}
            description={t(`customs.why.${regime}`)}
            regime={regime}
            recommended={regime === draft.regime}
            choose={choose}
          />
        ))}
      </PlainList>
    </Section>
  );
}

/** The Chinese export mode depends on the type of buyer and on whether the sale was online. */
function ChinaExportRegimes({ draft, choose }: RegimeListProps) {
  const { t, f } = useLocale();
  const [buyer, setBuyer] = useState<ExportBuyer>("business");
  const [online, setOnline] = useState(true);
  const fit = draft.ways.find(({ sale }) => sale.buyer === buyer && sale.online === online)?.ways ?? [];
  return (
    <Section title={t("customs.out-of-china")} id="out-of-china">
      <div className="sr-line sr-way-choice">
        <Select
          label={t("customs.buyer")}
          data={BUYER_TYPES.map((value) => ({ value, label: t(`customs.buyers.${value}`) }))}
          value={buyer}
          allowDeselect={false}
          onChange={(value) => setBuyer((value as ExportBuyer | null) ?? buyer)}
          data-testid="way-buyer"
        />
        <Checkbox
          label={t("customs.online")}
          checked={online}
          onChange={(e) => setOnline(e.currentTarget.checked)}
          data-testid="way-online"
        />
      </div>
      {!fit.length && <SoftParagraph>{t("customs.no-way")}</SoftParagraph>}
      <PlainList>
        {fit.map(({ mode, list }, n) => (
          <RegimeOption
            key={mode.id}
            title={`${f.local(mode.name)} (${mode.code})`}
            description={f.local(mode.about)}
            subtitle={joinParts(
              translateCitation(mode.source, f.language),
              list === true && t("customs.list-does"),
              list === false && t("customs.list-not"),
            )}
            regime={mode.regime}
            recommended={n === 0 && draft.regime.startsWith("cn")}
            choose={choose}
          />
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

function RegimeChooser({ shipment }: { shipment: string }) {
  const first = useCall({ call: "filing-draft", shipment, regime: null });
  const open = ({ body, private: privateFields }: FilingDraft) =>
    openPrefilled("customs.filed", body as Body, { about: shipment, privateValues: privateFields as Body });
  const draftMutation = useCallMutation<"filing-draft">(open);
  if (!first.isSuccess) return <QueryStatus query={first} />;
  const draft = first.data;
  const choose = (regime: Regime) => {
    if (regime === draft.regime) open(draft);
    else draftMutation.mutate({ call: "filing-draft", shipment, regime });
  };
  const sides: ReactNode[] = [
    <EuImportRegimes key="eu" draft={draft} choose={choose} />,
    <ChinaExportRegimes key="cn" draft={draft} choose={choose} />,
  ];
  return (
    <>
      <PrefillSummary draft={draft} />
      <ErrorBanner error={draftMutation.error} />
      {draft.regime.startsWith("cn") ? sides.reverse() : sides}
    </>
  );
}

export function StartDeclaration({ shipment }: { shipment: string | null }) {
  const { t } = useLocale();
  return (
    <div className="sr-declare">
      <SubjectField
        label={t("types.shipment")}
        path="shipment"
        required
        error={undefined}
        from={["shipments"]}
        known={[]}
        value={shipment}
        set={(next) => navigate(["customs", "declare"], { shipment: next as string | undefined })}
      />
      {shipment && <RegimeChooser key={shipment} shipment={shipment} />}
    </div>
  );
}
