// Wraps the declaration form with live checks: each field shows its findings and the source of its value. Customs see
// the same findings, and none blocks signing.

import { useDebouncedValue } from "@mantine/hooks";
import { useMemo, useState } from "react";
import { useTranslation } from "react-i18next";
import type {
  CustomsCase,
  FilingDraft,
  FilingInput,
  JsonValue,
  LandedCostOptions,
  Regime,
} from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, Link, PlainList, Section } from "../../../components/Blocks";
import { type FieldHints, FieldHintsContext, type FormLayoutProps } from "../../../shared/form/spec";
import { recordUrl } from "../../../shared/navigation/route";
import type { Body } from "../../../shared/records/payload";
import { viewOf } from "../../../shared/records/payload";
import { FilingDataContext } from "../filings/importFormField";
import { RulesDate } from "../filings/Rules";
import { fieldForCell, valueAt } from "./cells";
import { AgreedAspects, FieldFinding, FindingText, LEVELS, LevelChip } from "./Findings";
import { LandedCostPanel } from "./Landed";
import { LiveCheckContext } from "./Valuation";

/** The form's current content for checking; null until the shipment is known. */
function useCheckInput(
  { body, privateBody: privateFields, from }: FormLayoutProps,
  landing: LandedCostOptions,
): FilingInput | null {
  const filing = viewOf(from.detail, "filing");
  const shipment = filing?.shipment ?? body.shipment;
  const number = filing?.number ?? body.number;
  return useMemo(() => {
    if (typeof shipment !== "string") return null;
    return {
      shipment,
      ...(typeof number === "string" && { number }),
      declaration: (body.declaration ?? {}) as JsonValue,
      private: privateFields,
      landing,
    };
  }, [shipment, number, body.declaration, privateFields, landing]);
}

/** The draft derived from the ledger, used to show the source of unchanged values. */
function useLedgerDraft(shipment: string | undefined, body: Body) {
  const regime = valueAt(body, "declaration.regime") as Regime | undefined;
  const ask = { call: "filing-draft", shipment: shipment ?? "", regime: regime ?? null } as const;
  const draft = useCall(ask, { enabled: Boolean(shipment && regime), keepPrevious: true });
  return draft.data;
}

function ValueSource({ code, record }: { code: string | null; record: string | null }) {
  const { t } = useTranslation();
  // Show EU data element numbers, which users know, but not the member names of messages.
  const element = code && /^\d/.test(code) ? code : null;
  if (!element && !record) return null;
  return (
    <small className="sr-soft sr-source">
      {element && <span>{t("customs.element", { code: element })}</span>}{" "}
      {record && <Link href={recordUrl(record)}>{t("customs.drawn-from")}</Link>}
    </small>
  );
}

/** Annotates each field with the source of its value and the findings about it or its group. */
function useFieldAnnotations(
  ledgerDraft: FilingDraft | undefined,
  customsCase: CustomsCase | undefined,
  { body, privateBody: privateFields }: FormLayoutProps,
): FieldHints {
  return useMemo(() => {
    const found = (customsCase?.findings ?? []).map((finding) => ({ finding, at: fieldForCell(finding.field) }));
    return {
      hasWarning(path) {
        const group = path.slice(0, path.lastIndexOf("."));
        return found.some(({ at }) => at !== null && (at === path || at === group || at.startsWith(`${path}.`)));
      },
      render(path) {
        // The values of all lines are one field with one source.
        const cell = ledgerDraft?.cells.find((cell) => fieldForCell(cell.cell) === path);
        const was = valueAt(ledgerDraft?.body, path) ?? valueAt(ledgerDraft?.private, path);
        const same = JSON.stringify(was) === JSON.stringify(valueAt({ ...body, ...privateFields }, path));
        const here = found.filter(({ at }) => at === path);
        return (
          <>
            {cell && <ValueSource code={cell.code} record={same ? cell.record : null} />}
            {here.map(({ finding }, n) => (
              <FieldFinding key={n} finding={finding} documents={customsCase?.file?.papers} />
            ))}
          </>
        );
      },
    };
  }, [ledgerDraft, customsCase, body, privateFields]);
}

export function LiveChecks(props: FormLayoutProps) {
  const { t } = useTranslation();
  const [landing, setLanding] = useState<LandedCostOptions>({ rates: {} });
  const [debouncedInput] = useDebouncedValue(useCheckInput(props, landing), 400);
  const checkQuery = useCall(
    { call: "customs-check", typed: debouncedInput, filing: null },
    { enabled: debouncedInput !== null, keepPrevious: true },
  );
  const customsCase = checkQuery.data?.[0];
  const isImport = String(valueAt(debouncedInput, "declaration.regime")).startsWith("eu-");
  const dataQuery = useCall(
    { call: "filing-data", typed: debouncedInput ?? undefined },
    { enabled: isImport, keepPrevious: true },
  );
  const ledgerDraft = useLedgerDraft(debouncedInput?.shipment, props.body);
  const annotations = useFieldAnnotations(ledgerDraft, customsCase, props);
  const others = customsCase?.findings.filter((finding) => fieldForCell(finding.field) === null) ?? [];
  return (
    <>
      <LiveCheckContext.Provider value={customsCase?.file ?? null}>
        <FilingDataContext.Provider value={(isImport && dataQuery.data) || null}>
          <FieldHintsContext.Provider value={annotations}>{props.children}</FieldHintsContext.Provider>
        </FilingDataContext.Provider>
      </LiveCheckContext.Provider>
      {customsCase && (
        <Section title={t("customs.look")} id="customs-look">
          <div className="sr-line">
            {LEVELS.map((level) => {
              const count = customsCase.findings.filter((finding) => finding.level === level).length;
              return count > 0 && <LevelChip key={level} level={level} count={count} />;
            })}
          </div>
          <Hint>{t(customsCase.findings.length ? "customs.look-why" : "customs.nothing-found")}</Hint>
          <PlainList>
            {others.map((finding, n) => (
              <li key={n}>
                <FindingText finding={finding} documents={customsCase.file?.papers} />
              </li>
            ))}
          </PlainList>
          <AgreedAspects customsCase={customsCase} />
          <RulesDate />
        </Section>
      )}
      {customsCase && (
        <LandedCostPanel
          cost={customsCase.file?.landed ?? null}
          documents={customsCase.file?.papers}
          choices={landing}
          set={setLanding}
        />
      )}
    </>
  );
}
