// The VAT treatment and date of supply in the form of an EU seller's invoice, with what the invoice lacks.

import { NativeSelect } from "@mantine/core";
import type { VatDraft, VatTreatment } from "../../../api/generated";
import { Banner, ButtonRow, Hint, SecondaryButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { navigate } from "../../../shared/navigation/route";
import { DayField, dayText, TextField } from "./inputs";
import type { PartProps } from "./values";

const TREATMENTS: VatTreatment[] = ["taxed", "intra-community", "export", "reverse-charge", "outside-scope", "exempt"];

type VatProps = PartProps & { saveDraft(): Promise<void> };

/** The core gives a treatment its rate and text, so the typed ones are dropped. */
const choice = (vat_treatment: VatTreatment) => ({
  vat_treatment,
  vat: undefined,
  vat_mode: undefined,
  vat_note: undefined,
});

function VatGaps({ vat, draft, set, saveDraft }: VatProps & { vat: VatDraft }) {
  const { t, f } = useLocale();
  const editCustomer = async (about: string) => {
    // Saving puts the draft into the address to which the customer's form returns.
    await saveDraft();
    navigate(["form", "parties.partner-amended"], { about, back: window.location.hash });
  };
  const charge = (label: string) => (
    <SecondaryButton onClick={() => set(choice("taxed"))} data-testid="charge-vat">
      {label}
    </SecondaryButton>
  );
  const gaps = vat.gaps.filter(({ code }) => code !== "departure" && code !== "vat-treatment");
  return gaps.map(({ code, subject }) => (
    <Banner
      key={code}
      tone="late"
      id={`vat-gap-${code}`}
      title={t("consequences.invoice-lacks", { gap: t(`papers.gap.${code}`) })}
    >
      {code === "vat-rate" && vat.rate !== null && charge(t("billing.vat.add", { rate: f.share(vat.rate) }))}
      {code === "own-vat-number" && t("billing.vat.own-number")}
      {code === "buyer-vat-number" && (
        <ButtonRow>
          {subject.startsWith("partner:") ? (
            <SecondaryButton onClick={() => editCustomer(subject)} data-testid="enter-vat-number">
              {t("billing.vat.enter-number")}
            </SecondaryButton>
          ) : (
            t("billing.vat.ask-member", { customer: f.local(draft.customer) })
          )}
          {charge(t("billing.vat.has-no-number"))}
        </ButtonRow>
      )}
    </Banner>
  ));
}

export function VatFields(part: VatProps) {
  const { t, f } = useLocale();
  const { draft, typed, problems, set } = part;
  const { vat } = draft;
  const { supply } = draft.billed;
  if (!vat || !supply) return null;
  const name = (treatment: VatTreatment) => t(`billing.vat.treatment.${treatment}`);
  const note = typed.vat_note ?? supply.note ?? "";
  const treatment = typed.vat_treatment ?? (supply.is_unknown ? "" : supply.treatment);
  const choices = TREATMENTS.map((value) => ({ value, label: name(value) }));
  const country = f.country(vat.destination);
  const basis = [
    supply.route && supply.case !== "mixed"
      ? t("billing.vat.asked", { country })
      : t(`billing.vat.case.${supply.case}`, { country }),
    vat.is_remembered && t("billing.vat.remembered"),
    !supply.route && supply.treatment !== vat.proposed && t("billing.vat.usually", { treatment: name(vat.proposed) }),
  ];
  const reason = basis.filter(Boolean).join(" ");
  const days = f.list(vat.days.map((day) => f.date(day)));
  return (
    <>
      <div className="sr-bill-fields">
        <NativeSelect
          label={t("billing.vat.label")}
          data={treatment ? choices : [{ value: "", label: t("billing.vat.choose") }, ...choices]}
          value={treatment}
          error={problems.some(({ field }) => field === "vat_treatment") && t("errors.billing.vat-needed")}
          onChange={(event) => set(choice(event.currentTarget.value as VatTreatment))}
          data-testid="field-vat_treatment"
        />
        <DayField
          {...{ problems, set }}
          name="supply_day"
          label={t("billing.vat.supply-day")}
          value={typed.supply_day ?? (vat.days.length === 1 ? dayText(vat.days[0] ?? null) : "")}
          hint={supply.day ? undefined : t("billing.vat.supply-day-hint", { days })}
        />
        {((treatment && supply.treatment !== "taxed") || note) && (
          <TextField {...{ problems, set }} name="vat_note" label={t("billing.vat.note")} value={note} />
        )}
      </div>
      {supply.case === "mixed" ? (
        <Banner tone="late" id="vat-basis" title={reason} />
      ) : (
        <Hint data-testid="vat-basis">{reason}</Hint>
      )}
      <VatGaps {...part} vat={vat} />
      {vat.e_invoice && (
        <Banner tone="late" id="e-invoice" title={t("billing.e-invoice.title")}>
          {f.local(vat.e_invoice)}
        </Banner>
      )}
    </>
  );
}
