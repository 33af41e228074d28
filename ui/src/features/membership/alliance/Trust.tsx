// Re-establishes trust from a new invitation after the trust period has expired or a fork was detected.

import { useState } from "react";
import { useTranslation } from "react-i18next";
import { useCallMutation } from "../../../api/hooks";
import { Banner, Paragraph } from "../../../components/Blocks";
import { base64Of, FileDrop } from "../../../components/FileDrop";
import { ErrorBanner } from "../../../shared/errors/CallStatus";

/** Explains why the node halted and accepts an invitation file. */
export function RestoreTrustBanner({ fork }: { fork: string | null }) {
  const { t } = useTranslation();
  const cause = fork === null ? "expired" : "fork";
  return (
    <Banner tone="refused" title={t(`network.${cause}`)} id={cause}>
      <Paragraph>{t(`network.${cause}-why`)}</Paragraph>
      {fork !== null && <pre className="sr-raw">{fork}</pre>}
      <InvitationDrop />
    </Banner>
  );
}

export function InvitationDrop() {
  const { t } = useTranslation();
  const [name, setName] = useState("");
  const mutation = useCallMutation<"trust">();
  const read = async (file: File) => {
    setName(file.name);
    mutation.mutate({ call: "trust", invitation: await base64Of(file) });
  };
  return (
    <>
      <ErrorBanner error={mutation.error} />
      {mutation.isSuccess && <p role="status">{t("network.trusted", { name })}</p>}
      <FileDrop
        id="trust-drop"
        title={t("first.drop")}
        button={t("first.choose")}
        accept=".json,application/json"
        onFile={read}
      />
    </>
  );
}
