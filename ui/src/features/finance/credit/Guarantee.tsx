// The guarantee detail: guarantor, debtor, cap and the amounts called.

import type { GuaranteeView } from "../../../api/generated";
import { DetailTop, Facts, Hint, Link, PageHead, PlainList, Section, StateRow } from "../../../components/Blocks";
import { Actions } from "../../../shared/Actions";
import { useLocale } from "../../../shared/format";
import { applyBasisPoints } from "../../../shared/money";
import { useOrderValue } from "../../../shared/orderValue";
import { SubjectLink } from "../../../shared/RecordBody";
import { recordUrl } from "../../../shared/route";
import { StateChip } from "../../../shared/State";
import type { DetailProps } from "../../../shared/SubjectLoader";
import { useContract } from "./amounts";

function CapUsage(props: { view: GuaranteeView }) {
  const { t, f } = useLocale();
  const { cap, left, calls, contract } = props.view;
  const value = useOrderValue(useContract(contract)?.order ?? "");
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

function GuaranteeCalls({ view }: { view: GuaranteeView }) {
  const { t, f } = useLocale();
  const contract = useContract(view.contract);
  return (
    <Section title={t("credit.calls")} id="calls">
      <PlainList>
        {view.calls.map((call) => (
          <li key={call.clause} className="sr-line">
            <Link href={recordUrl(call.record)}>
              {f.local(contract?.clauses[call.clause]?.title) || t("credit.clause", { place: call.clause + 1 })}
            </Link>
            <strong className="sr-num">{f.share(call.open || call.share)}</strong>
            <StateChip state={call.open ? "owed" : "settled"} />
          </li>
        ))}
      </PlainList>
    </Section>
  );
}

export function GuaranteeDetail({ detail, view }: DetailProps & { view: GuaranteeView }) {
  const { t, f } = useLocale();
  const { names } = detail;
  const name = (party: string) => f.local(names[party]?.name);
  const open = view.stage === "offered" || view.stage === "standing";
  return (
    <>
      <PageHead
        title={`${t("types.guarantee")} ${view.number}`}
        subtitle={t("credit.stands-in", { guarantor: name(view.guarantor), debtor: name(view.debtor) })}
      />
      <StateRow>
        <StateChip state={open && view.over ? "expired" : view.stage} subjectType="guarantee" />
      </StateRow>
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
        <CapUsage view={view} />
      </DetailTop>
      {view.calls.length > 0 && <GuaranteeCalls view={view} />}
    </>
  );
}
