// Checks a dropped credit proof for our firm, or for the name under which it was made for us.

import { useEffect, useState } from "react";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Banner, Paragraph, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { ProofOutcome } from "./CreditProof";

/** `file` is base64. */
export function CreditProofFile({ file }: { file: string }) {
  const { t } = useLocale();
  const [verifier, setVerifier] = useState<string>();
  const check = useCallMutation<"credit-check">();
  const { mutate } = check;
  // The outcome depends on the time and on the trusted networks, so it is never cached.
  const networks = useCall({ call: "pinned" }).data?.length;
  useEffect(() => {
    if (networks !== undefined) mutate({ call: "credit-check", file, terms: { verifier } });
  }, [mutate, file, verifier, networks]);
  if (!check.isSuccess) return check.isError ? <ErrorBanner error={check.error} /> : <LoadingSkeleton />;
  const { refusal, claim } = check.data;
  // A did:key that is not ours is another firm's, but only the user knows which names mean us.
  const name = refusal === "verifier" && claim && !claim.verifier.startsWith("did:") ? claim.verifier : null;
  if (name === null) return <ProofOutcome check={check.data} />;
  return (
    <Banner tone="late" title={t("credit-proof.made-for", { name })} id="proof-recipient">
      <Paragraph>{t("credit-proof.made-for-why")}</Paragraph>
      <SecondaryButton onClick={() => setVerifier(name)} data-testid="proof-is-ours">
        {t("credit-proof.we-are", { name })}
      </SecondaryButton>
    </Banner>
  );
}
