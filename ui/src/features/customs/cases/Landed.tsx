// Shows the landed cost: each charge with its legal source, and inputs to explore alternatives.

import { Checkbox, TextInput } from "@mantine/core";
import type { Charge, LandedCost, LandedCostOptions, Papers } from "../../../api/generated";
import { Section, Soft, SoftParagraph, Subline, Warning } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { parseDecimal } from "../../../shared/form/numbers";
import { joinParts, useLocale } from "../../../shared/format/format";
import { formatTariffCode } from "../../../shared/format/Tariff";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";
import { RulesDate } from "../filings/Rules";
import { EU_COUNTRIES, translateCitation } from "./names";

/** Procedure codes for paying VAT: at purchase, to the carrier, or at the border. */
const VAT_PROCEDURES = ["F48", "F49", "F53"];

const euros = (amount: number) => ({ amount, currency: "EUR" });

/** One charge. `hasRateField` is true if the user can enter the missing rate. */
function ChargeRow({ charge, hasRateField }: { charge: Charge; hasRateField: boolean }) {
  const { t, f } = useLocale();
  const how = [
    charge.count !== undefined && `× ${f.number(charge.count)}`,
    charge.rate !== undefined && f.share(charge.rate),
    charge.at_sale && t("customs.at-sale"),
  ];
  const known = [
    charge.since && t("customs.since", { day: f.day(charge.since) }),
    t(`customs.confidence.${charge.confidence}`),
    t("customs.read-on", { day: f.day(charge.read) }),
  ];
  return (
    <tr data-testid={`charge-${charge.rule}`}>
      <th scope="row">
        {f.local(charge.what)} <Soft>{joinParts(...how)}</Soft>
        <Subline>
          {translateCitation(charge.source, f.language)} · {joinParts(...known)}
        </Subline>
      </th>
      <td>
        {charge.amount === null
          ? t(hasRateField ? "customs.unknown" : "customs.left-out")
          : f.money(euros(charge.amount))}
      </td>
    </tr>
  );
}

interface LandedCostProps {
  cost: LandedCost | null;
  documents: Papers | undefined;
  choices: LandedCostOptions;
  /** Omit for a read-only view. */
  set?(choices: LandedCostOptions): void;
}

/** Inputs for recalculating the landed cost. */
function LandingInputs(props: LandedCostProps & { set(choices: LandedCostOptions): void }) {
  const { t, f } = useLocale();
  const { choices, set, documents } = props;
  const declared = documents?.declaration;
  const countries = EU_COUNTRIES.map((code) => ({ value: code, label: f.country(code) }));
  const needsRate = props.cost?.charges.some((charge) => charge.by_tariff);
  const codes = needsRate ? [...new Set(declared?.lines.flatMap((line) => line.tariff ?? []))] : [];
  return (
    <div className="sr-landed-choices">
      <Select
        label={t("customs.vat")}
        data={VAT_PROCEDURES.map((value) => ({ value, label: t(`customs.vat-ways.${value}`) }))}
        value={choices.vat ?? null}
        placeholder={t("customs.as-declared")}
        clearable
        onChange={(vat) => set({ ...choices, vat: vat ?? undefined })}
        data-testid="landed-vat"
      />
      <SearchSelect
        label={t("customs.destination")}
        data={countries.sort((a, b) => a.label.localeCompare(b.label, f.language))}
        value={choices.destination ?? declared?.destination ?? null}
        onChange={(destination) => set({ ...choices, destination: destination ?? undefined })}
        data-testid="landed-destination"
      />
      {props.cost?.charges.some((charge) => charge.at_sale) && (
        <Checkbox
          label={t("customs.seller-bears-duty")}
          checked={choices.seller_bears_duty ?? false}
          onChange={(event) => set({ ...choices, seller_bears_duty: event.currentTarget.checked })}
        />
      )}
      {codes.map((code) => (
        <DutyRate key={code} {...props} code={code} />
      ))}
    </div>
  );
}

function DutyRate({ choices, set, code }: LandedCostProps & { set(choices: LandedCostOptions): void; code: string }) {
  const { t } = useLocale();
  const read = (text: string) => {
    const { [code]: _before, ...rates } = choices.rates;
    const percent = parseDecimal(text.replace(/[%％]/, ""));
    const points = percent && Math.round((percent.value * 100) / 10 ** percent.scale);
    set({ ...choices, rates: points === null ? rates : { ...rates, [code]: points } });
  };
  return (
    <TextInput
      label={t("customs.duty-rate", { code: formatTariffCode(code) })}
      inputMode="decimal"
      rightSection="%"
      onChange={(e) => read(e.currentTarget.value)}
      data-testid={`landed-rate-${code}`}
    />
  );
}

/** Without the customs value the total may be too high as well as too low. */
function totalLabelKey(cost: LandedCost, documents: Papers | undefined): string {
  if (cost.complete) return "customs.total";
  const declared = documents?.declaration;
  return declared?.regime === "eu-h1" && !declared.customs_value ? "customs.total-estimated" : "customs.total-least";
}

function CostTable({
  cost,
  hasRateField,
  documents,
}: {
  cost: LandedCost;
  documents: Papers | undefined;
  hasRateField: boolean;
}) {
  const { t, f } = useLocale();
  return (
    <table className="sr-landed">
      <tbody>
        <tr>
          <th scope="row">{t("fields.lines")}</th>
          <td>{f.money(euros(cost.goods))}</td>
        </tr>
        <tr>
          <th scope="row">{t(documents?.declaration?.adjustments?.length ? "customs.adjusted" : "fields.freight")}</th>
          <td>{f.money(euros(cost.freight))}</td>
        </tr>
        {cost.charges.map((charge) => (
          <ChargeRow key={charge.rule} charge={charge} hasRateField={hasRateField && !!charge.by_tariff} />
        ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">{t(totalLabelKey(cost, documents))}</th>
          <td data-testid="landed-total">{f.money(euros(cost.total))}</td>
        </tr>
      </tfoot>
    </table>
  );
}

/** Names the charges that the total lacks. */
function Omissions({ cost }: { cost: LandedCost }) {
  const { t, f } = useLocale();
  const unknown = cost.charges.filter((charge) => charge.amount === null).map((charge) => f.local(charge.what));
  const fees = (cost.unconfirmed ?? []).map((fee) => `${f.local(fee.what)} (${f.money(euros(fee.amount ?? 0))})`);
  const lacking = f.text([
    unknown.length > 0 && t("filings.lacks", { what: f.list(unknown) }),
    cost.charges.some((charge) => charge.by_tariff && charge.amount === null) && t("filings.lacks-vat"),
    fees.length > 0 && t("filings.lacks-fees", { what: f.list(fees) }),
  ]);
  return (
    <>
      {lacking && <Warning data-testid="landed-lacks">{lacking}</Warning>}
      <Subline>{t("filings.never-included")}</Subline>
      <RulesDate withRates />
    </>
  );
}

/** The editable variant is part of a long form, so it shows the total and collapses the breakdown. */
export function LandedCostPanel(props: LandedCostProps) {
  const { t, f } = useLocale();
  const { cost, set } = props;
  const destination = props.documents?.declaration?.destination;
  if (destination && !EU_COUNTRIES.includes(destination)) return null;
  return (
    <Section title={t("customs.landed")} id="landed">
      {!cost && <SoftParagraph>{t("customs.not-landed")}</SoftParagraph>}
      {cost && !set && <CostTable cost={cost} documents={props.documents} hasRateField={false} />}
      {cost && set && (
        <details className="sr-landed-more">
          <summary>
            {t(totalLabelKey(cost, props.documents))} <strong className="sr-num">{f.money(euros(cost.total))}</strong>
          </summary>
          <LandingInputs {...props} set={set} />
          <CostTable cost={cost} documents={props.documents} hasRateField />
        </details>
      )}
      {cost && <Omissions cost={cost} />}
    </Section>
  );
}
