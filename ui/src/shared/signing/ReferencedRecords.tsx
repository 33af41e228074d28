// Shows the records that the payload under review answers or corrects, so that the signer sees more than a link.

import type { JsonValue, Payload, TimelineEntry } from "../../api/generated";
import { useCall, useSubject } from "../../api/hooks";
import { Soft } from "../../components/Blocks";
import { LoadingSkeleton } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { PrivateFieldList } from "../records/PrivateFields";
import { bodyOf, kindName, kindOf } from "../records/payload";
import { RecordBody, referencedRecordIds, type SubjectNames } from "../records/RecordBody";

interface ReferencedRecordsProps {
  /** The payload to be signed. */
  payload: Payload;
  names: SubjectNames;
  /** Private fields that the review shows already. */
  shown: readonly string[];
}

/** References that are not embedded: a declaration is too long, facts are packed bytes, and a contest names many. */
const LINKED_ONLY = ["declaration", "facts", "records"];

/**
 * Answers that do not reference their target record: the member naming the subject whose timeline holds it, and its
 * kind.
 */
const IMPLICIT_REFERENCES: Record<string, { on: string; kind: string }> = {
  "marketplace.refund-answered": { on: "order", kind: "marketplace.return-closed" },
  "marketplace.review-answered": { on: "review", kind: "marketplace.reviewed" },
};

function ReferencedRecord(props: ReferencedRecordsProps & { id: string }) {
  const { t, f } = useLocale();
  const record = useCall({ call: "record", id: props.id });
  if (record.isLoading) return <LoadingSkeleton lines={3} />;
  if (!record.data) return null;
  const { entry, subjects } = record.data;
  const names = { ...Object.fromEntries(subjects.map((row) => [row.subject, row])), ...props.names };
  const signed = Object.values(bodyOf(props.payload)).map((value) => JSON.stringify(value));
  // Two numbers can be equal by chance.
  const isRepeated = (value: JsonValue | undefined) =>
    ["string", "object"].includes(typeof value) && signed.includes(JSON.stringify(value));
  const body = bodyOf(entry.payload);
  const repeated = Object.keys(body).filter((name) => isRepeated(body[name]));
  const disclosed = Object.entries(entry.private ?? {}).filter(
    ([name]) => ![...props.shown, "enclosed"].includes(name),
  );
  // Not a landmark, because two of them could have the same name.
  return (
    <div className="sr-section" data-testid="review-referred">
      <h2>{t("review.refers", { what: kindName(t, entry.payload, entry.private) })}</h2>
      <div className="sr-entry-more">
        <Soft>{t("records.by", { name: f.local(entry.party_name) })}</Soft>
        {repeated.length < Object.keys(body).length && (
          <RecordBody payload={entry.payload} names={names} without={repeated} />
        )}
        {disclosed.length > 0 && (
          <PrivateFieldList payload={entry.payload} fields={Object.fromEntries(disclosed)} names={names} />
        )}
      </div>
    </div>
  );
}

export function ReferencedRecords(props: ReferencedRecordsProps) {
  const members = Object.entries(bodyOf(props.payload));
  const body = Object.fromEntries(members.filter(([name]) => !LINKED_ONLY.includes(name)));
  const implicit = IMPLICIT_REFERENCES[kindOf(props.payload)];
  const subject = String((implicit && body[implicit.on]) ?? "");
  const subjectQuery = useSubject(subject || null);
  const isAnswered = ({ payload }: TimelineEntry) =>
    kindOf(payload) === implicit?.kind && bodyOf(payload).request === body.request;
  const answered = (subjectQuery.data?.timeline ?? []).filter(isAnswered).slice(-1);
  const ids = new Set([...referencedRecordIds(body), ...answered.map((entry) => entry.id)]);
  return (
    <>
      {[...ids].map((id) => (
        <ReferencedRecord key={id} {...props} id={id} />
      ))}
      {subjectQuery.isLoading && <LoadingSkeleton lines={3} />}
    </>
  );
}
