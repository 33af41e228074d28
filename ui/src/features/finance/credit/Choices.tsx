// Choice fields of the credit forms: the answer to an inquiry, a lender's offer, the claim to call a guarantee for, and
// the debtor.

import { Radio } from "@mantine/core";
import { type ReactNode, useEffect } from "react";
import { errorMessage } from "../../../api/errors";
import type { GuaranteeView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, Paragraph, Warning } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import type { CustomFieldProps } from "../../../shared/form/spec";
import { joinParts, nameOf, useLocale } from "../../../shared/format/format";
import { applyBasisPoints } from "../../../shared/format/money";
import { viewOf } from "../../../shared/records/payload";
import { ThresholdFields } from "../credit-proof/Proof";
import { isThreshold, NO_THRESHOLD } from "../credit-proof/proofTerms";
import { useContract, useInvoiceShareFormatter } from "./amounts";
import { useGrants } from "./Consent";
import { CreditReportView } from "./CreditReport";
import type { CallableShare } from "./forms";

interface ChoiceOption {
  value: string;
  label: string;
  description?: string;
}

function RadioChoice({
  problems,
  value,
  label,
  set,
  path,
  options,
  emptyText,
  children,
}: CustomFieldProps & { options: ChoiceOption[]; emptyText?: string; children?: ReactNode }) {
  const { t } = useLocale();
  const problem = problems[0];
  const chosen = value === undefined || value === null ? null : String(value);
  return (
    <Radio.Group
      label={label}
      withAsterisk
      value={chosen}
      onChange={(next) => set(next)}
      error={problem && errorMessage(t, problem)}
      data-testid={`field-${path}`}
    >
      <div className="sr-stack sr-options">
        {options.map((option) => (
          <Radio key={option.value} {...option} data-testid={`choice-${option.value}`} />
        ))}
        {!options.length && <Hint>{emptyText}</Hint>}
        {children}
      </div>
    </Radio.Group>
  );
}

/** Previews the report to be sent. The core regenerates the identical report at signing. */
function ReportPreview(props: { inquiry: string }) {
  const { t } = useLocale();
  const credit = useCall({ call: "credit", about: props.inquiry });
  if (!credit.isSuccess) return <QueryStatus query={credit} />;
  return (
    <section className="sr-card" aria-label={t("credit.sent")}>
      <Paragraph>{t("credit.sent")}</Paragraph>
      {credit.data.missing > 0 && (
        <Warning role="status">{t("credit.missing", { count: credit.data.missing })}</Warning>
      )}
      <CreditReportView report={credit.data.report} />
    </section>
  );
}

export function Answer(props: CustomFieldProps) {
  const { t, f } = useLocale();
  const { detail } = props;
  const view = viewOf(detail, "inquiry");
  const proof = { value: "proof", label: t("credit-proof.answer"), description: t("credit-proof.answer-why") };
  const options = [
    { value: "yes", label: t("credit.consent-yes") },
    ...(useGrants() ? [proof] : []),
    { value: "no", label: t("credit.consent-no") },
  ];
  const threshold = isThreshold(props.value) ? props.value : null;
  const choose = (next: unknown) => props.set(next === proof.value ? NO_THRESHOLD : next);
  return (
    <>
      {view && (
        <p data-testid="who-asks">
          {t("credit.they-ask", { by: nameOf(view.by, detail?.names ?? {}, f.language) })} ·{" "}
          {t(`values.purpose.${view.purpose}`)}
        </p>
      )}
      <RadioChoice {...props} value={threshold ? proof.value : props.value} set={choose} options={options}>
        {props.value === "yes" && view && <ReportPreview inquiry={view.subject} />}
        {threshold && <ThresholdFields value={threshold} set={props.set} />}
      </RadioChoice>
    </>
  );
}

export function Offers(props: CustomFieldProps) {
  const { t, f } = useLocale();
  const worth = useInvoiceShareFormatter(props.detail);
  const view = viewOf(props.detail, "finance");
  const names = props.detail?.names ?? {};
  const options = (view?.offers ?? [])
    .filter((offer) => !offer.over)
    .map((offer) => ({
      value: offer.record,
      label: nameOf(offer.lender, names, f.language),
      description: t("credit.offer-says", { advance: worth(offer.advance), fee: worth(offer.fee) }),
    }));
  return <RadioChoice {...props} options={options} emptyText={t("credit.no-offers")} />;
}

/** The amount callable per clause: due, undisputed, not yet met or called, and within the cap. */
function useCallableClauses(view: GuaranteeView | null): Array<CallableShare & { title: string }> {
  const { f } = useLocale();
  const contract = useContract(view?.contract);
  if (!view || !contract) return [];
  return contract.clauses.flatMap((clause, place) => {
    if (!clause.claim || clause.debtor !== view.debtor) return [];
    const due = clause.claim.stage === "due" ? clause.claim.share : (clause.claim.due_before ?? 0);
    const called = view.calls.find((call) => call.clause === place)?.upto ?? 0;
    const share = Math.min(due - Math.max(called, clause.met), view.left);
    return share > 0 ? [{ clause: place, met: clause.met, share, title: f.local(clause.title) }] : [];
  });
}

export function Claims(props: CustomFieldProps) {
  const { t, f } = useLocale();
  const view = viewOf(props.detail, "guarantee");
  const all = useCallableClauses(view);
  const value = useCall({ call: "guarantee", subject: view?.subject ?? "" }, { enabled: view !== null }).data
    ?.own_value;
  const selected = props.value as CallableShare | undefined;
  const options = all.map((one) => ({
    value: String(one.clause),
    label: `${one.clause + 1}. ${one.title}`,
    description: joinParts(
      value && f.money(applyBasisPoints(value, one.share)),
      t("credit.can-call", { share: f.share(one.share) }),
    ),
  }));
  const set = (next: unknown) => {
    const one = all.find(({ clause }) => String(clause) === next);
    props.set(one && { clause: one.clause, met: one.met, share: one.share });
  };
  useEffect(() => {
    if (!selected && options.length === 1) set(options[0]?.value);
  });
  return (
    <RadioChoice {...props} value={selected?.clause} set={set} options={options} emptyText={t("credit.nothing-due")} />
  );
}

export function Sides(props: CustomFieldProps) {
  const { f } = useLocale();
  const { detail } = props;
  const view = viewOf(detail, "contract");
  const sides = view ? [view.seller, view.buyer] : [];
  const options = sides.map((side) => ({ value: side, label: nameOf(side, detail?.names ?? {}, f.language) }));
  return <RadioChoice {...props} options={options} />;
}
