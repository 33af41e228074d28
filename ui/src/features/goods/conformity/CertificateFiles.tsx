// Offers to send the files of a consignment's certificates to the firms that lack them.

import { Checkbox } from "@mantine/core";
import { useState } from "react";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, SecondaryButton, Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useCertificateFiles } from "../../../shared/form/useCertificateFiles";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

/** `subject` is a shipment or our filing. */
export function UnsentCertificateFiles({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const { locked } = useSession();
  const { data, error } = useCertificateFiles(subject);
  const send = useRefreshingMutation<"certificate-files-send">();
  const [chosen, setChosen] = useState<string[]>([]);
  const unsent = data?.files.filter((file) => !file.sent) ?? [];
  if (!data?.readers.length || !unsent.length || locked) return <ErrorBanner error={error} />;
  const names = f.list(data.readers.map((name) => f.local(name)));
  const issued = unsent.filter((file) => !file.internal);
  const internal = unsent.filter((file) => file.internal);
  // A tick holds only for the recipients that it named.
  const choiceOf = (id: string) => `${subject} ${names} ${id}`;
  const scans = internal.map((file) => file.id).filter((id) => chosen.includes(choiceOf(id)));
  const choose = (id: string, isWanted: boolean) => {
    const others = chosen.filter((other) => other !== choiceOf(id));
    setChosen(isWanted ? [...others, choiceOf(id)] : others);
  };
  return (
    <Section title={t("customs.certificate-files")} id="unsent-certificate-files">
      {issued.length > 0 && (
        <Hint>{t("customs.files-unsent", { names, files: f.list(issued.map((file) => file.document.name)) })}</Hint>
      )}
      {internal.map(({ id, document }) => (
        <Checkbox
          key={id}
          label={t("customs.files-send-scan", { names, file: document.name })}
          checked={scans.includes(id)}
          onChange={(event) => choose(id, event.currentTarget.checked)}
        />
      ))}
      <ButtonRow>
        <SecondaryButton
          disabled={!issued.length && !scans.length}
          loading={send.isPending}
          onClick={() => send.mutate({ call: "certificate-files-send", subject, scans })}
          data-testid="certificate-files-send"
        >
          {t("customs.files-send")}
        </SecondaryButton>
      </ButtonRow>
      <ErrorBanner error={send.error} />
    </Section>
  );
}
