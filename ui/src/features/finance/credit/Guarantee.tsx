// The guarantee detail: guarantor, debtor, cap and the amounts called.

import type { GuaranteeSheet, GuaranteeView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { DetailTop, Facts, Hint, PageHead } from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { applyBasisPoints } from "../../../shared/format/money";
import { SubjectLink } from "../../../shared/records/RecordBody";
import { StateChip } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { GuaranteeCalls } from "./GuaranteeCalls";

function CapUsage({ view, sheet }: { view: GuaranteeView; sheet?: GuaranteeSheet }) {
  const { t, f } = useLocale();
  const { cap, left, calls } = view;
  const value = sheet?.calls.at(-1)?.value ?? sheet?.own_value;
  const worth = (share: number) => (value && share > 0 ? ` (${f.money(applyBasisPoints(value, share))})` : "");
  const called = calls.reduce((sum, call) => sum + call.share, 0);
  return (
    <div className="sr-balance" data-testid="cap">
      <div className="sr-line">
        <span>
          {t("credit.cap")} <strong>{f.share(cap)}</strong>
          {worth(cap)}
        </span>
        <span>
          {t("credit.called")} <strong>{f.share(called)}</strong>
          {worth(called)}
        </span>
        <span>
          {t("credit.left")} <strong>{f.share(left)}</strong>
          {worth(left)}
        </span>
      </div>
      <svg viewBox={`0 0 ${Math.max(cap, 1)} 8`} preserveAspectRatio="none" aria-hidden="true">
        <rect width={cap} height="8" className="sr-balance-in" />
        <rect width={called} height="8" className="sr-balance-out" />
      </svg>
      <Hint>{t("credit.cap-why")}</Hint>
    </div>
  );
}

export function GuaranteeDetail({ detail, view }: DetailProps & { view: GuaranteeView }) {
  const { t, f } = useLocale();
  const { names } = detail;
  const sheet = useCall({ call: "guarantee", subject: view.subject });
  const name = (party: string) => f.local(names[party]?.name);
  const open = view.stage === "offered" || view.stage === "standing";
  return (
    <>
      <PageHead
        title={`${t("types.guarantee")} ${view.number}`}
        subtitle={t("credit.stands-in", { guarantor: name(view.guarantor), debtor: name(view.debtor) })}
        status={<StateChip state={open && view.over ? "expired" : view.stage} subjectType="guarantee" />}
      />
      <Actions detail={detail} />
      <DetailTop>
        <Facts
          items={[
            [t("fields.credit.guarantee-offered.debtor"), <SubjectLink key="d" id={view.debtor} names={names} />],
            [t("fields.creditor"), <SubjectLink key="c" id={view.creditor} names={names} />],
            [t("fields.contract"), <SubjectLink key="k" id={view.contract} names={names} />],
            [t("fields.until"), f.zoned(view.until)],
          ]}
        />
        <CapUsage view={view} sheet={sheet.data} />
      </DetailTop>
      {view.calls.length > 0 &&
        (sheet.data ? <GuaranteeCalls view={view} sheet={sheet.data} names={names} /> : <QueryStatus query={sheet} />)}
    </>
  );
}
