// Lists, in the form that shares a subject, the firms that read it already and why.

import { useCall } from "../../../api/hooks";
import { Paragraph, Section } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import type { FormExtraProps } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";

function ReaderList({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const readers = useCall({ call: "readers", subject });
  if (!readers.data) return <QueryStatus query={readers} />;
  return (
    <Section title={t("grants.readers")} id="readers">
      <ul className="sr-plain">
        {readers.data.firms.map((firm) => (
          <li key={firm.party}>{t(`grants.reasons.${firm.reason}`, { name: f.local(firm.name) })}</li>
        ))}
      </ul>
      <Paragraph>{t(readers.data.anybody ? "grants.readers-anybody" : "grants.readers-others")}</Paragraph>
    </Section>
  );
}

export function Readers({ values: { subject } }: FormExtraProps) {
  // A credit file is read only by grant, and may not exist yet.
  if (typeof subject !== "string" || subject.startsWith("credit:")) return null;
  return <ReaderList subject={subject} />;
}
