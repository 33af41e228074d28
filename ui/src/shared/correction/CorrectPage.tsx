// Where Correct leads: on to the record's prefilled form, or else to its void, or to what stands in the way.

import { Button } from "@mantine/core";
import { useEffect, useRef, useState } from "react";
import type { CorrectionOptions } from "../../api/generated";
import { useCall, useCallMutation } from "../../api/hooks";
import { Banner, ButtonRow, PageHead, SecondaryButton, Section, SubmitForm } from "../../components/Blocks";
import { LoadingSkeleton, QueryError } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { navigate, parseRoute, type RouteTarget, replaceRoute } from "../navigation/route";
import { PrivateFields } from "../records/PrivateFields";
import { kindOf } from "../records/payload";
import { RecordBody } from "../records/RecordBody";
import { ReviewScreen } from "../signing/ReviewScreen";
import { Obstacle, ReasonField, useCorrectionTitle } from "./parts";

interface CorrectPageProps {
  record: string;
  query: URLSearchParams;
  formOf(options: CorrectionOptions): RouteTarget | null;
}

export function CorrectPage({ record, query, formOf }: CorrectPageProps) {
  const asked = useCall({ call: "correction", record }, { fresh: true });
  // A cached answer may name an obstacle that is gone.
  const options = asked.isFetchedAfterMount ? asked.data : undefined;
  const isBlocked = options?.remedy === "void" && options.problem !== null;
  const named = options && !query.has("void") ? formOf(options) : null;
  // A form that amends needs no void.
  const form = isBlocked && !named?.query?.amends ? null : named;
  useEffect(() => {
    const role = options?.remedy === "void" ? "corrects" : "amends";
    if (form) replaceRoute(form.parts, { about: options?.about.subject, [role]: record, ...form.query });
  });
  if (asked.isError) return <QueryError query={asked} />;
  return options && !form ? <VoidForm options={options} query={query} /> : <LoadingSkeleton />;
}

function pageAfter({ about }: CorrectionOptions, back: string | null): RouteTarget {
  if (!back) return { parts: ["subject", about.subject] };
  const { parts, query } = parseRoute(back);
  return { parts, query: Object.fromEntries(query) };
}

function VoidForm({ options, query }: { options: CorrectionOptions; query: URLSearchParams }) {
  const { t } = useLocale();
  const { entry, about, remedy } = options;
  const [reason, setReason] = useState(query.get("reason") ?? "");
  const title = useCorrectionTitle(options);
  const review = useCallMutation<"review-void">();
  const requestReview = () => review.mutate({ call: "review-void", record: entry.id, reason });
  const atOnce = useRef(query.has("void") && !options.problem ? requestReview : null);
  useEffect(() => {
    atOnce.current?.();
    atOnce.current = null;
  }, []);
  const after = pageAfter(options, query.get("back"));
  const names = { [about.subject]: about };
  const first = review.data?.records[0];
  if (review.data && first) {
    const signing = { review: review.data, kind: kindOf(first.payload), draft: null, names };
    return <ReviewScreen {...signing} after={after.parts} query={after.query} onBack={review.reset} />;
  }
  const problem = options.problem ?? review.error;
  const hasOwnWay = problem?.code === "shared.void-kind" && !problem.values.blocker;
  return (
    <SubmitForm className="sr-form" onSubmit={requestReview} data-testid="correct-page">
      <PageHead title={title} subtitle={problem ? undefined : t("correct.void-why")} />
      {hasOwnWay && <Banner tone="late" title={t([`correct.how.${remedy}`, "correct.how.final"])} id="correct-how" />}
      {!hasOwnWay && <Obstacle problem={problem} record={entry.id} reason={reason} />}
      <Section title={t("forms.present")}>
        <RecordBody payload={entry.payload} names={names} />
        <PrivateFields entry={entry} names={names} />
      </Section>
      {!options.problem && <ReasonField reason={reason} onChange={setReason} />}
      <ButtonRow>
        {!options.problem && (
          <Button type="submit" loading={review.isPending} data-testid="void">
            {t("correct.void")}
          </Button>
        )}
        <SecondaryButton onClick={() => navigate(after.parts, after.query)}>{t("correct.back")}</SecondaryButton>
      </ButtonRow>
    </SubmitForm>
  );
}
