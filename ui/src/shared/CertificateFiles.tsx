// Offers to send the files of a consignment's certificates to the firms that lack them.

import { useCall, useRefreshingMutation } from "../api/hooks";
import { ButtonRow, Hint, SecondaryButton, Section } from "../components/Blocks";
import { ErrorBanner } from "./CallStatus";
import { useLocale } from "./format";
import { useSession } from "./session";

/** A file arrives without a change to the subject. */
const POLL_MS = 15_000;

/** Asks only in a network, where there is somebody to send them to. */
export function useCertificateFiles(subject: string | undefined) {
  const { shared } = useSession();
  const enabled = Boolean(shared && subject);
  return useCall({ call: "certificate-files", subject: subject ?? "" }, { enabled, pollMs: POLL_MS });
}

/** `subject` is a shipment or our filing. */
export function UnsentCertificateFiles({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const { locked } = useSession();
  const { data, error } = useCertificateFiles(subject);
  const send = useRefreshingMutation<"certificate-files-send">();
  const unsent = data?.files.filter((file) => !file.sent) ?? [];
  if (!data?.readers.length || !unsent.length || locked) return <ErrorBanner error={error} />;
  return (
    <Section title={t("customs.certificate-files")} id="unsent-certificate-files">
      <Hint>
        {t("customs.files-unsent", {
          names: f.list(data.readers.map((name) => f.local(name))),
          files: f.list(unsent.map((file) => file.document.name)),
        })}
      </Hint>
      <ButtonRow>
        <SecondaryButton
          loading={send.isPending}
          onClick={() => send.mutate({ call: "certificate-files-send", subject })}
          data-testid="certificate-files-send"
        >
          {t("customs.files-send")}
        </SecondaryButton>
      </ButtonRow>
      <ErrorBanner error={send.error} />
    </Section>
  );
}
