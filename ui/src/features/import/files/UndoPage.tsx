// Undoes an import: what would be removed, restored and kept, then the progress and the outcome.

import { Button, Progress } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { UndoReport } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import {
  ButtonRow,
  Facts,
  Link,
  PageFrame,
  PageHead,
  PlainList,
  Section,
  Subline,
  Warning,
} from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton, QueryError } from "../../../shared/errors/CallStatus";
import { ImportButton } from "../../../shared/files/ImportButton";
import { clearImport } from "../../../shared/files/importStore";
import { displayNumber, joinParts, useLocale } from "../../../shared/format/format";
import { recordUrl, subjectUrl } from "../../../shared/navigation/route";
import { LockedForm, WhenUnlocked } from "../../../shared/session/Unlock";

function Counts({ report, group }: { report: UndoReport; group: "removed" | "restored" }) {
  const { t, f } = useLocale();
  const counts = Object.entries(report[group]);
  if (counts.length === 0) return null;
  return (
    <Section title={t(`import.undo.${group}`)} id={`undo-${group}`}>
      <Facts items={counts.map(([type, count]) => [t(`types.${type}`), f.number(count ?? 0)])} />
    </Section>
  );
}

function RemainingRecords({ report }: { report: UndoReport }) {
  const { t, f } = useLocale();
  if (report.kept_total === 0) return null;
  return (
    <Section title={t("import.undo.kept", { n: f.number(report.kept_total) })} id="undo-kept">
      <PlainList>
        {report.kept.map(({ row, reason }) => (
          <li key={row.subject}>
            <Link href={subjectUrl(row.subject)}>
              {joinParts(t(`types.${row.type}`), displayNumber(row), f.local(row.name))}
            </Link>
            <Subline>
              {errorMessage(t, reason)}{" "}
              {reason.values.blocker && (
                <Link href={recordUrl(reason.values.blocker)}>
                  {t("correct.blocker", {
                    kind: t(`kinds.${reason.values.blocker_kind}`),
                    number: reason.values.blocker_number,
                  })}
                </Link>
              )}
            </Subline>
          </li>
        ))}
      </PlainList>
    </Section>
  );
}

function Report({ report, busy, onStart }: { report: UndoReport; busy: boolean; onStart(): void }) {
  const { t, f } = useLocale();
  const { state, done, of } = report;
  const isEmpty = Object.keys({ ...report.removed, ...report.restored }).length === 0;
  // An interrupted undoing is finished even if nothing is left of it.
  const canStart = state === "failed" || (state === "planned" && (!isEmpty || report.import.state === "undoing"));
  return (
    <>
      <PageHead title={t("import.undo.title", { name: report.import.name })} subtitle={f.time(report.import.when)} />
      <p role="status" data-testid={`undo-${state}`}>
        {state === "planned" && t(isEmpty ? "import.undo.nothing" : "import.undo.why")}
        {state === "running" && t("import.undo.progress", { done: f.number(done), of: f.number(of) })}
        {state === "done" && t(`import.history.states.${report.import.state}`)}
      </p>
      {state === "running" && <Progress value={of ? (done / of) * 100 : 0} aria-label={t("import.undo.action")} />}
      <ErrorBanner error={report.error} />
      {state !== "failed" && <Counts report={report} group="removed" />}
      {state !== "failed" && <Counts report={report} group="restored" />}
      <RemainingRecords report={report} />
      {report.earlier_year && <Warning>{t("import.undo.earlier-year", { year: String(report.earlier_year) })}</Warning>}
      {!!report.answers && <p>{t("import.undo.answers", { n: f.number(report.answers) })}</p>}
      <ButtonRow>
        {canStart && (
          <Button onClick={onStart} loading={busy} data-testid="undo-start">
            {t(state === "failed" ? "import.undo.rest" : "import.undo.confirm")}
          </Button>
        )}
        {state !== "running" && <ImportButton />}
      </ButtonRow>
    </>
  );
}

function Running({ first, onStart }: { first: UndoReport; onStart(): void }) {
  const progress = useCall(
    { call: "import-undo-progress", import: first.import.id },
    { fresh: true, pollMs: 500, pollUntil: ({ state }) => state !== "running" },
  );
  if (progress.isError) return <QueryError query={progress} />;
  return <Report report={(progress.isFetchedAfterMount && progress.data) || first} busy={false} onStart={onStart} />;
}

function Undo({ id }: { id: number }) {
  const preview = useCall({ call: "import-undo-preview", import: id }, { fresh: true });
  const start = useCallMutation<"import-undo">(clearImport);
  const onStart = () => start.mutate({ call: "import-undo", import: id });
  if (preview.isError) return <QueryError query={preview} />;
  if (!preview.data || !preview.isFetchedAfterMount) return <LoadingSkeleton />;
  const report = start.data ?? preview.data;
  return (
    <>
      {report.state === "running" && !start.isPending ? (
        <Running first={report} onStart={onStart} />
      ) : (
        <Report report={report} busy={start.isPending} onStart={onStart} />
      )}
      <ErrorBanner error={start.error} />
    </>
  );
}

export function UndoPage({ id }: { id: number }) {
  return (
    <PageFrame layout="narrow">
      <WhenUnlocked fallback={<LockedForm />}>
        <Undo id={id} />
      </WhenUnlocked>
    </PageFrame>
  );
}
