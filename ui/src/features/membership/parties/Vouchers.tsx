// Shows on a member's page which operators vouch for it, and lets an operator change its own word.

import type { VouchingOperator } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Facts, SecondaryButton, Section } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { shortId, useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

const POLL_INTERVAL_MS = 2_000;

export function Vouchers({ party }: { party: string }) {
  const { t, f } = useLocale();
  const session = useSession();
  const vouching = useCall(
    { call: "vouchers", party },
    { enabled: session.shared, pollMs: POLL_INTERVAL_MS, pollUntil: (reply) => reply.trader !== null },
  ).data;
  if (!vouching) return null;
  const names = (operators: VouchingOperator[] | null) => {
    if (!operators) return t("vouching.unknown");
    return f.list(operators.map((one) => f.local(one.name) || shortId(one.party))) || t("vouching.nobody");
  };
  const includesUs = (operators: VouchingOperator[] | null) => !!operators?.some((one) => one.party === session.party);
  const ours = { party, trader: includesUs(vouching.trader), inspector: includesUs(vouching.inspector) };
  const change = vouching.may_vouch && vouching.trader && (
    <SecondaryButton onClick={() => openPrefilled("alliance.member-vouched", ours)} data-testid="vouch">
      {t(ours.trader || ours.inspector ? "vouching.change" : "vouching.give")}
    </SecondaryButton>
  );
  return (
    <Section title={t("vouching.title")} id="vouchers" actions={change}>
      <Facts
        items={[
          [t("fields.alliance.member-vouched.trader"), names(vouching.trader)],
          [t("fields.alliance.member-vouched.inspector"), names(vouching.inspector)],
        ]}
      />
    </Section>
  );
}
