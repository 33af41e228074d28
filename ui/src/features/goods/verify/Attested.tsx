// Shows what evidence for an audience states in place of the records that it withholds.

import type { AttestedSummary } from "../../../api/generated";
import { Hint, Section, Warning } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { DisclosedFacts, Notices } from "../../../shared/goods/DisclosedGoods";
import { StateChip } from "../../../shared/subject/State";

export function AttestedGoodsSummary({ summary }: { summary: AttestedSummary }) {
  const { t, f } = useLocale();
  const { audience, goods, goods_count, claimants, stage } = summary;
  if (!summary.readable) return <Warning role="alert">{t("disclosed.unreadable")}</Warning>;
  const isCopied = claimants !== null && claimants > 1 && goods.length > 0;
  return (
    <div className="sr-stack" data-testid="verify-attested">
      {isCopied && <Warning role="status">{t("goods.copied", { count: claimants })}</Warning>}
      {stage && (
        <div>
          <StateChip state={stage} />
        </div>
      )}
      <Notices notices={summary.notices} />
      {goods.map((one) => (
        <Section
          key={one.subject}
          title={`${f.local(one.facts?.name)} · ${t(`types.${one.subject.split(":")[0]}`)} ${one.number}`}
        >
          <DisclosedFacts goods={one} signers={summary.signers ?? {}} />
        </Section>
      ))}
      {goods_count > goods.length && <Hint>{t("disclosed.more", { n: goods_count - goods.length })}</Hint>}
      <Hint>{audience ? t("disclosed.for-party", { name: f.local(audience) }) : t("disclosed.for-public")}</Hint>
    </div>
  );
}
