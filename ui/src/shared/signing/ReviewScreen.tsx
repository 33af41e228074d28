// The review screen before signing, rendered from the exact bytes: content, affected subjects, effects and a
// fingerprint for a second person to compare. One key press signs.

import { Button } from "@mantine/core";
import { IconAlertTriangle, IconArrowRight, IconSignature } from "@tabler/icons-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { asUserError, errorMessage } from "../../api/errors";
import type {
  Concern,
  LocalText,
  Payload,
  Review,
  ReviewPrivateFields,
  ReviewRecord,
  Row,
  SigningEffect,
  UserError,
} from "../../api/generated";
import { Banner, Hint, PageHead, PlainList, Section, Soft, UnfoldButton, Warning } from "../../components/Blocks";
import { useShortcuts } from "../../components/shortcuts";
import { RestatedLink } from "../correction/RestatedLink";
import { AttachmentPreview } from "../files/Documents";
import { displayNumber, useLocale } from "../format/format";
import { useParts } from "../navigation/parts";
import { replaceRoute } from "../navigation/route";
import { AmendmentChanges } from "../records/AmendmentChanges";
import { PrivateFieldList, useAdoptedFields } from "../records/PrivateFields";
import { kindName, voidedPayload } from "../records/payload";
import { RecordBody, type SubjectNames, useCodeText } from "../records/RecordBody";
import { titleKey } from "../records/versions";
import { InNetwork, useIsShown } from "../session/alone";
import { useSession } from "../session/session";
import { isConcernWarning } from "./concernWarnings";
import { ReferencedRecords } from "./ReferencedRecords";
import {
  isInvoiceDifference,
  isRecallWarning,
  isWordedAsWarning,
  SIGN_KEY_QUIET_MS,
  sanctionsWarnings,
  useSigning,
} from "./signing";
import "../form/footer.css";

/** Records with these private fields can be corrected, which their kind does not tell. */
const CORRECTABLE_FIELDS = ["payable_entry", "cargo_loss"];

interface ReviewProps {
  review: Review;
  names: SubjectNames;
  kind: string;
  draft: string | null;
  /** The path to open after signing. */
  after: string[];
  query?: Record<string, string>;
  /** The version that an amendment replaces. */
  previous?: Payload | null;
  /** The rejected record that this one resubmits. */
  resubmits?: string | null;
  /** Stands for all records, which then unfold below it. */
  summary?: ReactNode;
  /** What the form has warned of. */
  warning?: ReactNode;
  /** Whether the summary shows a concern already. */
  isInSummary?(concern: Concern): boolean;
  /** Told when signing begins, and when it has failed. */
  onSigning?(isSigning: boolean): void;
  onSigned?(): void;
  onBack(): void;
}

/** Effect values that are timestamps. */
const TIMESTAMP_VALUES = ["by", "until"];

export function SigningEffects(props: { effects: SigningEffect[] }) {
  const { t, f } = useLocale();
  const isShown = useIsShown();
  const formatTimestamps = ({ values }: SigningEffect) =>
    Object.fromEntries(
      TIMESTAMP_VALUES.filter((name) => values[name]).map((name) => [name, f.zoned(values[name], undefined, true)]),
    );
  return (
    <ul className="sr-follows" data-testid="consequences">
      {props.effects
        .filter(({ code }) => isShown(code))
        .map((c, n) => (
          <li key={n} data-warning={isWordedAsWarning(c) || undefined}>
            {isWordedAsWarning(c) ? (
              <IconAlertTriangle size={14} aria-hidden="true" />
            ) : (
              <IconArrowRight size={14} aria-hidden="true" />
            )}
            <span>
              {t([`consequences.${c.code.replace(/^consequence\./, "")}`, "consequences.other"], {
                ...f.values(c),
                ...formatTimestamps(c),
                ...(/^\d{4}-\d\d-\d\d$/.test(c.values.day ?? "") && { day: f.date(c.values.day) }),
                ...(c.values.date && { date: f.date(c.values.date) }),
                code: c.code,
              })}
            </span>
          </li>
        ))}
    </ul>
  );
}

function AffectedSubjects(props: { rows: Row[] }) {
  const { t, f } = useLocale();
  const code = useCodeText();
  return (
    <PlainList>
      {props.rows.map((row) => (
        <li key={row.subject} title={row.subject}>
          <Soft>{t(`types.${row.type}`, row.type)}</Soft> {displayNumber(row) && code(row.number)} {f.local(row.name)}
        </li>
      ))}
    </PlainList>
  );
}

/**
 * Shows the private fields with their readers, warns of readers that cannot be reached yet, and lists internal fields
 * separately.
 */
function PrivateFieldsReview(props: { review: ReviewPrivateFields; payload: Payload; names: SubjectNames }) {
  const { t, f } = useLocale();
  const { fields, readers, unknown, internal = [] } = props.review;
  const local = (names: LocalText[]) => names.map((name) => f.local(name));
  const shared = Object.entries(fields).filter(([name]) => !internal.includes(name));
  const internalFields = Object.entries(fields).filter(([name]) => internal.includes(name));
  return (
    <>
      {shared.length > 0 && (
        <Section
          title={
            readers.length
              ? t("forms.private-for", { names: f.list([...local(readers), t("forms.we")]) })
              : t("review.private-unsent")
          }
          id="review-private"
        >
          <Hint>{t("review.private-printed")}</Hint>
          <PrivateFieldList payload={props.payload} fields={Object.fromEntries(shared)} names={props.names} />
          {unknown.length > 0 && (
            <Warning data-testid="review-unknown">
              {t("review.private-unknown", { names: f.list(local(unknown)) })}
            </Warning>
          )}
        </Section>
      )}
      {internalFields.length > 0 && (
        <Section title={t("review.private-ours")} id="review-internal">
          <Hint>{t("review.private-ours-why")}</Hint>
          <PrivateFieldList payload={props.payload} fields={Object.fromEntries(internalFields)} names={props.names} />
        </Section>
      )}
    </>
  );
}

/** Such an effect is about the whole review, and must not be folded away with the record that carries it. */
const namesRecipients = ({ code }: SigningEffect) => code.endsWith("-to-connected");

function RecordToSign(props: { record: ReviewRecord; names: SubjectNames; previous?: Payload | null }) {
  const { membersShownPrivately } = useParts();
  const { t } = useLocale();
  const { record } = props;
  const isShown = useIsShown();
  const [raw, setRaw] = useState(false);
  const names = { ...props.names, ...Object.fromEntries(record.subjects.map((row) => [row.subject, row])) };
  const adopted = useAdoptedFields({ payload: record.payload, written: record.subjects, names });
  const previous = props.previous?.kind === record.payload.kind ? props.previous : undefined;
  const shown = Object.keys({ ...adopted?.fields });
  const isCorrectable = CORRECTABLE_FIELDS.some((name) => record.private?.fields[name] !== undefined);
  const consequences = record.consequences
    .filter((effect) => isShown(effect.code) && !namesRecipients(effect))
    .filter(({ code }) => !isCorrectable || code !== "consequence.final");
  const repeated = membersShownPrivately(record.payload, record.private?.fields);
  return (
    <article className="sr-card" data-testid="review-record">
      <h2>{t(titleKey(record.payload, previous, record.private?.fields), record.payload.kind)}</h2>
      {previous && <AmendmentChanges previous={previous} amendment={record.payload} names={names} />}
      {!previous && <RecordBody payload={record.payload} names={names} without={[...shown, ...repeated]} />}
      {repeated.includes("lines") && <Hint>{t("sales.lines-below")}</Hint>}
      {adopted && (
        <div className="sr-above" data-testid="review-sealed">
          <PrivateFieldList {...adopted} />
        </div>
      )}
      {record.private && <PrivateFieldsReview review={record.private} payload={record.payload} names={names} />}
      {record.documents.length > 0 && (
        <Section title={t("documents.review")}>
          <AttachmentPreview documents={record.documents} />
        </Section>
      )}
      <ReferencedRecords payload={record.payload} names={names} shown={shown} />
      {consequences.length > 0 && (
        <Section title={t("review.follows")}>
          <SigningEffects
            effects={consequences.filter((effect) => !isConcernWarning(effect) && !isInvoiceDifference(effect))}
          />
        </Section>
      )}
      <UnfoldButton aria-expanded={raw} onClick={() => setRaw(!raw)} data-testid="review-bytes">
        {t("review.bytes")}
      </UnfoldButton>
      {raw && (
        <Section title={t("review.writes")}>
          <AffectedSubjects rows={record.subjects} />
          <pre className="sr-raw">{record.text}</pre>
        </Section>
      )}
    </article>
  );
}

/** Kinds that a use case signs only because its main record needs them. */
const SUPPORTING_KIND = /\.(annotated|voided|change-answered|product-defined|partner-named|lot-made)\./;

/** What a correction takes back, and what follows from all its steps. */
function CorrectionSummary({ review }: { review: Review }) {
  const { t, f } = useLocale();
  const voided = review.records.flatMap((record) => voidedPayload(record.payload) ?? []);
  const main = voided.filter((payload) => !payload.kind.includes(".annotated."));
  const titles = main.map((payload) => kindName(t, payload));
  const effects = (review.correction ?? []).filter((effect) => !isRecallWarning(effect));
  if (!main.length && !effects.length) return null;
  return (
    <article className="sr-card" data-testid="review-correction">
      <h2>{t("correct.changes")}</h2>
      <SigningEffects effects={effects} />
      {main.length > 0 && <Hint>{t("correct.voids", { records: f.list(counted(titles)) })}</Hint>}
    </article>
  );
}

const counted = (titles: string[]): string[] =>
  [...new Set(titles)].map((title) => `${title} × ${titles.filter((other) => other === title).length}`);

/** The records that matter, and below them a count of the supporting ones, which unfolds. */
function ReviewedRecords({ review, names: known, previous, summary }: ReviewProps) {
  const { withCartonNumbers } = useParts();
  const { t, f } = useLocale();
  const [unfolded, setUnfolded] = useState(false);
  const all = withCartonNumbers(review.records);
  const hasMain = all.some((record) => !SUPPORTING_KIND.test(record.payload.kind));
  const isSupporting = (record: ReviewRecord) => SUPPORTING_KIND.test(record.payload.kind) && !record.documents.length;
  const supporting = summary ? all : hasMain ? all.filter(isSupporting) : [];
  const main = all.filter((record) => !supporting.includes(record));
  const written = all.flatMap((record) => record.subjects).map((row) => [row.subject, row] as const);
  const names = { ...Object.fromEntries(written), ...known };
  const cards = (records: ReviewRecord[]) =>
    records.map((record) => <RecordToSign key={record.text} record={record} names={names} previous={previous} />);
  const titles = supporting.map((record) =>
    t(titleKey(record.payload, undefined, record.private?.fields), record.payload.kind),
  );
  const recipients = all.flatMap((record) => record.consequences).filter(namesRecipients);
  return (
    <>
      {recipients.length > 0 && <SigningEffects effects={recipients} />}
      <CorrectionSummary review={review} />
      {summary}
      {cards(main)}
      {supporting.length > 0 && (
        <UnfoldButton aria-expanded={unfolded} onClick={() => setUnfolded(!unfolded)} data-testid="review-supporting">
          {t(summary ? "packing.records" : "review.supporting", { records: f.list(counted(titles)) })}
        </UnfoldButton>
      )}
      {unfolded && cards(supporting)}
    </>
  );
}

function Fingerprint({ review }: { review: Review }) {
  const { t } = useLocale();
  return (
    <InNetwork>
      <details className="sr-fingerprint">
        <summary className="sr-soft">{t("review.fingerprint")}</summary>
        <strong data-testid="fingerprint">{review.fingerprint}</strong>
      </details>
    </InNetwork>
  );
}

/** Signs the review once and leaves; after a failure the screen stays, with the reason. */
function useSignAndLeave({ review, draft, kind, resubmits, after, query, onSigning, onSigned }: ReviewProps) {
  const signing = useSigning();
  const [busy, setBusy] = useState(false);
  const [failed, setFailed] = useState<UserError | null>(null);
  // A ref, because state updates too late to block the second click of a double click.
  const started = useRef(false);
  const sign = async () => {
    if (started.current || review.problems.length > 0) return;
    started.current = true;
    setBusy(true);
    onSigning?.(true);
    try {
      const despiteSanctions = sanctionsWarnings(review).length > 0 || undefined;
      await signing.sign({
        review: review.review,
        draft,
        kind,
        count: review.records.length,
        resubmits,
        despiteSanctions,
      });
      replaceRoute(after, query);
      onSigned?.();
    } catch (problem) {
      const error = asUserError(problem);
      // The review stays open after a passing fault, such as a full disk.
      started.current = !error.retry;
      setFailed(error);
      setBusy(false);
      onSigning?.(false);
    }
  };
  return { sign, busy, failed };
}

export function ReviewScreen(props: ReviewProps) {
  const { ReviewWarnings } = useParts();
  const { t, f } = useLocale();
  const session = useSession();
  const { review } = props;
  const { sign, busy, failed } = useSignAndLeave(props);
  // Several records often fail for one reason.
  const problems = new Map(review.problems.map((p) => [`${errorMessage(t, p)} ${p.values.restated}`, p]));
  const canSign = review.problems.length === 0 && (!failed || failed.retry);
  useEffect(() => {
    document.getElementById("page")?.scrollTo?.(0, 0);
  }, []);
  useShortcuts({ s: sign, e: props.onBack, Escape: props.onBack }, true, SIGN_KEY_QUIET_MS);
  return (
    <div className="sr-form" data-testid="review-screen">
      <PageHead
        title={t("review.title")}
        subtitle={t("review.lead", { name: f.local(session.party_view?.profile.name) })}
      />
      {[...problems].map(([key, p]) => (
        <Banner key={key} tone="refused" title={errorMessage(t, p)} id={`broken-${p.code}`}>
          <RestatedLink problem={p} />
        </Banner>
      ))}
      <ReviewWarnings review={review} isInSummary={props.isInSummary} />
      {props.warning}
      <ReviewedRecords {...props} />
      <Fingerprint review={review} />
      {failed && <Banner tone="refused" title={errorMessage(t, failed)} id="signing-failed" />}
      <footer className="sr-form-foot sr-pinned-foot">
        <Button
          size="md"
          onClick={sign}
          disabled={!canSign}
          loading={busy}
          leftSection={<IconSignature size={18} />}
          rightSection={<kbd>S</kbd>}
          data-testid="sign"
        >
          {review.records.length === 1 ? t("review.sign_one") : t("review.sign", { count: review.records.length })}
        </Button>
        <Button size="md" variant="default" onClick={props.onBack} rightSection={<kbd>E</kbd>} data-testid="edit">
          {t("review.edit")}
        </Button>
      </footer>
    </div>
  );
}
