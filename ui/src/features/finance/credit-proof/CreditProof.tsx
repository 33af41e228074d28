// Shows whether a credit proof holds and what it says.

import type { CreditProofCheck, CreditProofClaim } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Facts, Hint, Warning } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

/** Names a did:key by the directory of this ledger; any other text stays as it is. */
function useNameOf(): (id: string) => string {
  const { f } = useLocale();
  const parties = useCall({ call: "parties", members: true }).data;
  return (id) => f.local(parties?.find((one) => one.party === id)?.profile.name) || id;
}

function ClaimFacts({ claim, inInquiry, own }: { claim: CreditProofClaim; inInquiry: boolean; own: boolean }) {
  const { t, f } = useLocale();
  const nameOf = useNameOf();
  const firm = (
    <>
      {f.local(claim.name)} <span className="sr-mono sr-soft">{claim.firm}</span>
    </>
  );
  return (
    <>
      {claim.trivial && <Warning role="status">{t("credit-proof.trivial")}</Warning>}
      {claim.simulated && <Warning role="status">{t("credit-proof.simulated")}</Warning>}
      <Facts
        items={[
          [t("credit-proof.firm"), !inInquiry && !own && firm],
          [t(`credit-proof.role.${claim.role}`), t("credit-proof.points", { points: f.number(claim.at_least) })],
          [t("credit-proof.verifier"), !inInquiry && nameOf(claim.verifier)],
          [t("fields.purpose"), !inInquiry && t(`values.purpose.${claim.purpose}`, claim.purpose)],
          [t("credit-proof.challenge"), !inInquiry && claim.challenge],
          [
            t("credit-proof.as-of"),
            <span
              key="time"
              title={t("credit-proof.block", { height: f.number(claim.height), time: f.stamp(claim.time) })}
            >
              {f.stamp(claim.time)}
            </span>,
          ],
          [t("credit-proof.until"), f.stamp(claim.until)],
          [t("credit-proof.network"), !inInquiry && claim.network],
          [t("credit-proof.signers"), f.list(claim.signers.map(nameOf))],
        ]}
      />
      {!own && <Hint>{t("credit-proof.not-proved")}</Hint>}
    </>
  );
}

interface ProofOutcomeProps {
  check: CreditProofCheck;
  /** A proof that holds omits what the inquiry's page shows already. */
  inInquiry?: boolean;
  /** We have just made it, so the prover's key and the cautions for a recipient are left out. */
  own?: boolean;
}

export function ProofOutcome({ check, inInquiry = false, own = false }: ProofOutcomeProps) {
  const { t, f } = useLocale();
  const nameOf = useNameOf();
  const { holds, refusal, claim } = check;
  const proved = holds && claim;
  return (
    <div className="sr-stack" data-testid="proof-outcome">
      <div
        className={`sr-verdict sr-tone-${holds ? (claim?.trivial ? "late" : "confirmed") : "refused"}`}
        data-testid="proof-verdict"
        data-verdict={refusal ?? "holds"}
        role="status"
      >
        <p>
          {proved
            ? t(`credit-proof.proved.${proved.role}`, {
                firm: f.local(proved.name) || nameOf(proved.firm),
                points: f.number(proved.at_least),
              })
            : t("credit-proof.holds-not")}
        </p>
        {refusal && <span>{t(`errors.proof.refusal.${refusal}`)}</span>}
      </div>
      {claim && <ClaimFacts claim={claim} inInquiry={inInquiry && holds} own={own} />}
    </div>
  );
}
