// Offers for correction what was signed under readings that have been changed since.

import { Button } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { MisreadStatus, PastImport, Uncorrected, UserError } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import {
  Banner,
  ButtonRow,
  Hint,
  Link,
  PlainList,
  QuietButton,
  Section,
  Soft,
  Subline,
  TableHead,
} from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { routeUrl, subjectUrl } from "../../../shared/navigation/route";

const PAGE_SUBJECTS = 10;
/** Shipments and parcels that one call corrects, so that a long run shows its progress. */
const BATCH_SUBJECTS = 50;

function useCorrection() {
  const client = useQueryClient();
  const batch = useCallMutation<"import-misread-correct">();
  const [done, setDone] = useState(0);
  const run = useMutation<Uncorrected[], UserError, string[]>({
    async mutationFn(all) {
      const left: Uncorrected[] = [];
      for (let start = 0; start < all.length; start += BATCH_SUBJECTS) {
        setDone(start);
        const subjects = all.slice(start, start + BATCH_SUBJECTS);
        left.push(...(await batch.mutateAsync({ call: "import-misread-correct", subjects })));
      }
      return left;
    },
    onSettled: () => client.invalidateQueries(),
  });
  return { run, done };
}

function StatusTable({ statuses }: { statuses: MisreadStatus[] }) {
  const { t, f } = useLocale();
  const heads = ["import.misread.subject", "import.review.in-file", "import.misread.signed", "import.misread.meant"];
  const label = (subject: string, status: string) =>
    t(subject.startsWith("shipment:") ? `tracking.kinds.${status}` : `parcels.status.${status}`);
  return (
    <table className="sr-grid">
      <TableHead columns={heads.map((key) => t(key))} />
      <tbody>
        {statuses.map(({ subject, number, container, at, text, signed, meant }, position) => (
          <tr key={position}>
            <td>
              <Link href={subjectUrl(subject)}>{number}</Link>
              <Subline>{container}</Subline>
            </td>
            <td>
              {text}
              <Subline>{f.when(at)}</Subline>
            </td>
            <td>{label(subject, signed)}</td>
            <td>{label(subject, meant)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function AffectedImports({ imports }: { imports: PastImport[] }) {
  const { t, f } = useLocale();
  const [offset, setOffset] = useState(0);
  return (
    <>
      <Hint>{t("import.misread.imports")}</Hint>
      <PlainList>
        {imports.slice(offset, offset + PAGE_SUBJECTS).map(({ id, name, when }) => (
          <li key={id} className="sr-line">
            <strong>{name}</strong>
            <Soft>{f.time(when)}</Soft>
            <Link href={routeUrl(["import", "undo"], { id: String(id) })}>{t("import.undo.action")}</Link>
          </li>
        ))}
      </PlainList>
      <Pager offset={offset} size={PAGE_SUBJECTS} total={imports.length} onTurn={setOffset} />
    </>
  );
}

function Outcome({ chosen, left }: { chosen: number; left: Uncorrected[] }) {
  const { t, f } = useLocale();
  const waiting = useCall({ call: "status-problems" }, { fresh: true }).data?.total;
  const title = t("import.misread.corrected", { done: f.number(chosen - left.length), of: f.number(chosen) });
  return (
    <Banner tone={left.length > 0 ? "late" : "agreed"} title={title} id="misread-corrected">
      {left.map(({ subject, number, reason }) => (
        <div key={subject}>
          <Link href={subjectUrl(subject)}>{number}</Link> {reason}
        </div>
      ))}
      {!!waiting && <Link href={routeUrl(["status"])}>{t("import.misread.waiting", { n: f.number(waiting) })}</Link>}
    </Banner>
  );
}

/** Brings the offer into view when it appears, since the reading may have been changed far down the page. */
const reveal = (element: HTMLElement | null) => {
  element?.scrollIntoView({ block: "nearest" });
};

export function MisreadSection() {
  const { t, f } = useLocale();
  const [offset, setOffset] = useState(0);
  const { data, error } = useCall(
    { call: "import-misread", offset, limit: PAGE_SUBJECTS },
    { keepPrevious: true, fresh: true },
  );
  const { run, done } = useCorrection();
  const keep = useRefreshingMutation<"import-misread-keep">();
  const { subjects = [], statuses = [], imports = [] } = data ?? {};
  if (offset > 0 && offset >= subjects.length) setOffset(0);
  return (
    <>
      <ErrorBanner error={error ?? run.error ?? keep.error} />
      {run.isSuccess && <Outcome chosen={run.variables.length} left={run.data} />}
      {subjects.length + imports.length > 0 && (
        <div ref={reveal}>
          <Section title={t("import.misread.title")} id="misread">
            {statuses.length > 0 && <StatusTable statuses={statuses} />}
            <Pager offset={offset} size={PAGE_SUBJECTS} total={subjects.length} onTurn={setOffset} />
            {imports.length > 0 && <AffectedImports key={imports.length} imports={imports} />}
            <ButtonRow style={{ marginTop: 12 }}>
              {subjects.length > 0 && (
                <Button loading={run.isPending} onClick={() => run.mutate(subjects)} data-testid="misread-correct">
                  {t("import.misread.correct", { n: f.number(subjects.length) })}
                </Button>
              )}
              {run.isPending ? (
                <Soft role="status">
                  {t("import.undo.progress", { done: f.number(done), of: f.number(run.variables.length) })}
                </Soft>
              ) : (
                <QuietButton onClick={() => keep.mutate({ call: "import-misread-keep" })}>
                  {t("import.misread.keep")}
                </QuietButton>
              )}
            </ButtonRow>
          </Section>
        </div>
      )}
    </>
  );
}
