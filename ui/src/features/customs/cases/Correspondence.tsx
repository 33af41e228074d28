// The top of a case for both sides: the authority's requests with their answers, and the files that were sent.

import type { FilingDocuments, FilingRequestView, FilingView } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, PlainList, Section, Soft } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { NoteFiles } from "../../../shared/files/Documents";
import { joinParts, useLocale } from "../../../shared/format/format";
import { SubjectLinks, type SubjectNames } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import "../../../shared/subject/conversation.css";

/** Files and texts arrive without a change to the filing. */
const POLL_MS = 5_000;

function RequestItem(props: { request: FilingRequestView; sent: FilingDocuments | undefined; names: SubjectNames }) {
  const { t, f } = useLocale();
  const { what, until, open, answer } = props.request;
  const text = answer ? props.sent?.answers[answer.record] : undefined;
  return (
    <li className="sr-message" data-testid="case-request">
      <Soft>{joinParts(t("customs.asked"), open && t("turn.until", { time: f.zoned(until) }))}</Soft>
      <p>
        <strong>{f.local(what)}</strong>
      </p>
      <Soft>{answer ? joinParts(t("customs.answered"), f.stamp(answer.at)) : t("customs.unanswered")}</Soft>
      {text !== undefined && <p>{text ?? t("notes.not-here")}</p>}
      {answer && answer.certificates.length > 0 && (
        <div>
          <SubjectLinks ids={answer.certificates} names={props.names} />
        </div>
      )}
      <NoteFiles documents={props.sent?.documents.filter((file) => file.record === answer?.record) ?? []} />
    </li>
  );
}

export function Correspondence({ view, names }: { view: FilingView; names: SubjectNames }) {
  const { t } = useLocale();
  const { shared } = useSession();
  const { data, error } = useCall(
    { call: "filing-documents", filing: view.subject },
    shared ? { pollMs: POLL_MS } : {},
  );
  const answers = view.requests.map((request) => request.answer?.record);
  const files = data?.documents.filter((file) => !answers.includes(file.record)) ?? [];
  const awaited = data?.awaited ?? 0;
  if (!view.requests.length && !files.length && !awaited) return <ErrorBanner error={error} />;
  return (
    <Section title={t("customs.correspondence")} id="case-correspondence">
      <PlainList>
        {[...view.requests].reverse().map((request) => (
          <RequestItem key={request.record} request={request} sent={data} names={names} />
        ))}
      </PlainList>
      <NoteFiles documents={files} />
      {awaited > 0 && <Hint>{t("customs.files-awaited", { number: awaited })}</Hint>}
      <ErrorBanner error={error} />
    </Section>
  );
}
