// The records that what is signed answers or corrects: nobody should agree to something of which they see only a link.

import { useTranslation } from "react-i18next";
import type { JsonValue, Payload, TimelineEntry } from "../api/generated";
import { useCall } from "../api/hooks";
import { Shape } from "../components/Blocks";
import { ConfidedFacts } from "./Confided";
import { useFormats } from "./format";
import { bodyOf, kindOf } from "./payload";
import { type Names, recordsIn, Said } from "./Said";

interface Props {
  /** What is signed. */
  payload: Payload;
  names: Names;
  /** Private fields that the review shows already. */
  shown: readonly string[];
}

/** Answers that do not name the record they answer: the member on whose time line it stands, and its kind. */
const UNNAMED: Record<string, { on: string; kind: string }> = {
  "marketplace.refund-answered": { on: "order", kind: "marketplace.return-closed" },
  "marketplace.review-answered": { on: "review", kind: "marketplace.reviewed" },
};

function One(props: Props & { id: string }) {
  const { t } = useTranslation();
  const f = useFormats();
  const record = useCall({ call: "record", id: props.id });
  if (record.isLoading) return <Shape lines={3} label={t("common.loading")} />;
  if (!record.data) return null;
  const { entry, subjects } = record.data;
  const names = { ...Object.fromEntries(subjects.map((row) => [row.subject, row])), ...props.names };
  const signed = Object.values(bodyOf(props.payload)).map((value) => JSON.stringify(value));
  // Two numbers can be equal by chance.
  const isRepeated = (value: JsonValue | undefined) =>
    ["string", "object"].includes(typeof value) && signed.includes(JSON.stringify(value));
  const body = bodyOf(entry.payload);
  const repeated = Object.keys(body).filter((name) => isRepeated(body[name]));
  const open = Object.entries(entry.private ?? {}).filter(([name]) => ![...props.shown, "enclosed"].includes(name));
  // No landmark: two of them could have one name.
  return (
    <div className="sr-section" data-testid="review-referred">
      <h2>{t("review.refers", { what: t(`kinds.${kindOf(entry.payload)}`, entry.payload.kind) })}</h2>
      <div className="sr-entry-more">
        <span className="sr-soft">{t("records.by", { name: f.local(entry.party_name) })}</span>
        {repeated.length < Object.keys(body).length && (
          <Said payload={entry.payload} names={names} without={repeated} />
        )}
        {open.length > 0 && <ConfidedFacts payload={entry.payload} fields={Object.fromEntries(open)} names={names} />}
      </div>
    </div>
  );
}

export function Referred(props: Props) {
  const { t } = useTranslation();
  // A customs declaration is pages long, and has its own.
  const { declaration: _, ...body } = bodyOf(props.payload);
  const unnamed = UNNAMED[kindOf(props.payload)];
  const subject = String((unnamed && body[unnamed.on]) ?? "");
  const opened = useCall({ call: "open", subject }, { enabled: subject !== "" });
  const isAnswered = ({ payload }: TimelineEntry) =>
    kindOf(payload) === unnamed?.kind && bodyOf(payload).request === body.request;
  const answered = (opened.data?.timeline ?? []).filter(isAnswered).slice(-1);
  const ids = new Set([...recordsIn(body), ...answered.map((entry) => entry.id)]);
  return (
    <>
      {[...ids].map((id) => (
        <One key={id} {...props} id={id} />
      ))}
      {opened.isLoading && <Shape lines={3} label={t("common.loading")} />}
    </>
  );
}
