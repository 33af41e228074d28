// From a shipment to its declaration: which way over the border fits, and why. What the ledger knows is filled in.

import { Button, Checkbox, Select } from "@mantine/core";
import { type ReactNode, useState } from "react";
import { useTranslation } from "react-i18next";
import type { Call, ExportBuyer, FilingDraft, Regime } from "../../api/generated";
import { useAsk, useCall } from "../../api/hooks";
import { Section, Shape } from "../../components/Blocks";
import { openPrepared } from "../../shared/form/open";
import { SubjectField } from "../../shared/form/pickers";
import { useFormats } from "../../shared/format";
import { Problem } from "../../shared/Problem";
import type { Body } from "../../shared/payload";
import { go } from "../../shared/route";
import { cited, useCellName } from "./names";

type Ask = Extract<Call, { call: "filing-draft" }>;
const EU: Regime[] = ["eu-h7", "eu-h1"];
const BUYERS: ExportBuyer[] = ["business", "consumer", "warehouse"];

interface WayProps {
  title: string;
  why: string;
  under?: string;
  /** Nothing: it is declared elsewhere. */
  regime: Regime | undefined;
  best: boolean;
  choose(regime: Regime): void;
}

function Way(props: WayProps) {
  const { t } = useTranslation();
  const { regime, best } = props;
  return (
    <li className="sr-way" data-testid={`way-${regime ?? "elsewhere"}`}>
      <div>
        <strong>{props.title}</strong>
        <p className="sr-tight">{props.why}</p>
        {props.under && <small className="sr-soft">{props.under}</small>}
      </div>
      {regime ? (
        <Button
          size="sm"
          variant={best ? "filled" : "default"}
          onClick={() => props.choose(regime)}
          aria-label={`${t("customs.choose")}: ${props.title}`}
        >
          {t("customs.choose")}
        </Button>
      ) : (
        <span className="sr-soft">{t("customs.elsewhere")}</span>
      )}
    </li>
  );
}

interface WaysProps {
  draft: FilingDraft;
  choose(regime: Regime): void;
}

function IntoEurope({ draft, choose }: WaysProps) {
  const { t } = useTranslation();
  return (
    <Section title={t("customs.into-eu")} id="into-eu">
      <ul className="sr-plain">
        {EU.map((regime) => (
          <Way
            key={regime}
            title={t(`values.regime.${regime}`)}
            why={t(`customs.why.${regime}`)}
            regime={regime}
            best={regime === draft.regime}
            choose={choose}
          />
        ))}
      </ul>
    </Section>
  );
}

/** The way out of China follows from who bought the goods, and where. */
function OutOfChina({ draft, choose }: WaysProps) {
  const { t } = useTranslation();
  const f = useFormats();
  const [buyer, setBuyer] = useState<ExportBuyer>("business");
  const [online, setOnline] = useState(true);
  const fit = draft.ways.find(({ sale }) => sale.buyer === buyer && sale.online === online)?.ways ?? [];
  return (
    <Section title={t("customs.out-of-china")} id="out-of-china">
      <div className="sr-line sr-way-choice">
        <Select
          label={t("customs.buyer")}
          data={BUYERS.map((value) => ({ value, label: t(`customs.buyers.${value}`) }))}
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
      {!fit.length && <p className="sr-soft">{t("customs.no-way")}</p>}
      <ul className="sr-plain">
        {fit.map(({ mode, list }, n) => (
          <Way
            key={mode.id}
            title={`${f.local(mode.name)} (${mode.code})`}
            why={f.local(mode.about)}
            under={[
              cited(mode.source, f.language),
              list === true && t("customs.list-does"),
              list === false && t("customs.list-not"),
            ]
              .filter(Boolean)
              .join(" · ")}
            regime={mode.regime}
            best={n === 0 && draft.regime.startsWith("cn")}
            choose={choose}
          />
        ))}
      </ul>
    </Section>
  );
}

/** What is filled in already, and what nobody has said yet. */
function Drawn({ draft }: { draft: FilingDraft }) {
  const { t } = useTranslation();
  const f = useFormats();
  const name = useCellName();
  const missing = [...new Set(draft.missing.map((cell) => name(cell, true)))];
  return (
    <p className="sr-soft" data-testid="drawn">
      {f.text([
        t("customs.drawn", { count: draft.cells.length }),
        missing.length > 0 && t("customs.missing", { what: f.list(missing) }),
      ])}
    </p>
  );
}

function Ways(props: { shipment: string }) {
  const { t } = useTranslation();
  const { shipment } = props;
  const first = useCall({ call: "filing-draft", shipment, regime: null });
  const open = ({ body, private: own }: FilingDraft) =>
    openPrepared("customs.filed", body as Body, { about: shipment, confided: own as Body });
  const ask = useAsk<Ask>(open);
  if (first.isError) return <Problem error={first.error} again={() => first.refetch()} />;
  if (!first.data) return <Shape label={t("common.loading")} />;
  const draft = first.data;
  const choose = (regime: Regime) => {
    if (regime === draft.regime) open(draft);
    else ask.mutate({ call: "filing-draft", shipment, regime });
  };
  const sides: ReactNode[] = [
    <IntoEurope key="eu" draft={draft} choose={choose} />,
    <OutOfChina key="cn" draft={draft} choose={choose} />,
  ];
  return (
    <>
      <Drawn draft={draft} />
      {ask.isError && <Problem error={ask.error} />}
      {draft.regime.startsWith("cn") ? sides.reverse() : sides}
    </>
  );
}

export function Declare(props: { shipment: string | null }) {
  const { t } = useTranslation();
  const { shipment } = props;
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
        set={(next) => go(["customs", "declare"], { shipment: next as string | undefined })}
      />
      {shipment && <Ways key={shipment} shipment={shipment} />}
    </div>
  );
}
