// The calls on a guarantee in money, with their payments and the guarantor's claim on the debtor.

import { Button } from "@mantine/core";
import type { CalledClause, CallView, GuaranteeDebt, GuaranteeSheet, GuaranteeView } from "../../../api/generated";
import { ButtonRow, Facts, Hint, Link, PlainList, Section, Warning } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { nameOf, useLocale } from "../../../shared/format/format";
import { applyBasisPoints } from "../../../shared/format/money";
import { recordUrl } from "../../../shared/navigation/route";
import type { SubjectNames } from "../../../shared/records/RecordBody";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { StateChip } from "../../../shared/subject/State";
import { useContract } from "./amounts";
import { GUARANTEE_PAYMENT_KIND } from "./forms";

interface CallsProps {
  view: GuaranteeView;
  sheet: GuaranteeSheet;
  names: SubjectNames;
}

interface DebtProps extends Omit<CallsProps, "sheet"> {
  clause: number;
  debt: GuaranteeDebt;
  payer: string;
  payee: string;
  isOwed: boolean;
}

const isOpen = (debt: GuaranteeDebt) => (debt.open?.amount ?? debt.share) > 0;

function Debt({ view, names, clause, debt, payer, payee, isOwed }: DebtProps) {
  const { t, f } = useLocale();
  const { open, reported, confirmed, step } = debt;
  const sides = { payer: nameOf(payer, names, f.language), payee: nameOf(payee, names, f.language) };
  const owed = <strong>{open ? f.money(open) : f.share(debt.share)}</strong>;
  return (
    <>
      <Facts
        items={[
          [t("credit.debt.open", sides), isOwed && owed],
          [t("credit.debt.reported", sides), reported && f.money(reported)],
          [t("credit.debt.confirmed", sides), confirmed && f.money(confirmed)],
        ]}
      />
      {debt.is_estimate && <Warning role="status">{t("credit.debt.estimate")}</Warning>}
      {step && (
        <WhenUnlocked>
          <ButtonRow>
            <Button
              size="sm"
              variant={isOwed || reported ? "filled" : "default"}
              onClick={() => openPrefilled(GUARANTEE_PAYMENT_KIND, { clause, payment: step }, { about: view.subject })}
              data-testid={`guarantee-${step}`}
            >
              {t(`credit.payment.${isOwed || reported ? step : "earlier"}`)}
            </Button>
          </ButtonRow>
        </WhenUnlocked>
      )}
    </>
  );
}

function CallCard({ call, figures, ...page }: CallsProps & { call: CallView; figures: CalledClause }) {
  const { t, f } = useLocale();
  const { guarantor, creditor, debtor, contract } = page.view;
  const { clause, value, claim, recourse, is_closed, already_met } = figures;
  const title = f.local(useContract(contract)?.clauses[clause]?.title);
  const own = page.sheet.own_value;
  const closedAs = already_met || !isOpen(claim) ? "settled" : "released";
  return (
    <li className="sr-card sr-stack">
      <div className="sr-line">
        <Link href={recordUrl(call.record)}>{title || t("credit.clause", { place: clause + 1 })}</Link>
        <strong className="sr-num">{value ? f.money(applyBasisPoints(value, call.share)) : f.share(call.share)}</strong>
        <StateChip state={is_closed ? closedAs : "owed"} subjectType="guarantee" />
      </div>
      {value && own && (value.amount !== own.amount || value.currency !== own.currency) && (
        <Warning>{t("credit.value-differs", { stated: f.money(value), own: f.money(own) })}</Warning>
      )}
      {already_met && isOpen(claim) && <Hint>{t("credit.met-otherwise")}</Hint>}
      {!value && !is_closed && <Hint>{t("credit.value-unknown")}</Hint>}
      <Debt {...page} clause={clause} debt={claim} payer={guarantor} payee={creditor} isOwed={!is_closed} />
      {recourse && (isOpen(recourse) || recourse.confirmed) && (
        <Debt {...page} clause={clause} debt={recourse} payer={debtor} payee={guarantor} isOwed={isOpen(recourse)} />
      )}
    </li>
  );
}

export function GuaranteeCalls(props: CallsProps) {
  const { t } = useLocale();
  return (
    <Section title={t("credit.calls")} id="calls">
      <PlainList>
        {props.view.calls.map((call) => {
          const figures = props.sheet.calls.find(({ clause }) => clause === call.clause);
          return figures && <CallCard key={call.clause} {...props} call={call} figures={figures} />;
        })}
      </PlainList>
    </Section>
  );
}
