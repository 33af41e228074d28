// Compares two conflicting records side by side so that the user can choose one. Neither is deleted.

import { IconArrowsDiff } from "@tabler/icons-react";
import { type ReactNode, useState } from "react";
import type { ConflictLine, PendingRecordLine } from "../../../api/generated";
import { Hint, Note, SecondaryButton, Section, Soft, TableHead } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { bodyOf } from "../../../shared/records/payload";
import { RecordMember, useRecordMembers } from "../../../shared/records/RecordBody";
import { FIRST_PAGES } from "../../../shared/signing/exchangePages";
import { useExchangeMutation, useRecordTitles } from "../direct-exchange/exchangeHelpers";

interface ComparisonRow {
  key: string;
  label: string;
  ours: ReactNode;
  theirs: ReactNode;
  differs: boolean;
}

/** Builds the comparison rows: kind, subject, claimed time and every field of either record. */
function useComparisonRows(choice: ConflictLine): ComparisonRow[] {
  const { t, f } = useLocale();
  const titles = useRecordTitles();
  const members = useRecordMembers();
  const { ours, theirs } = choice;
  const both = (read: (line: PendingRecordLine) => string) => ({ ours: read(ours), theirs: read(theirs) });
  const kinds = both((line) => titles.kind(line.payload));
  const about = both((line) => titles.subject(line.subject));
  const ourFields = members.namesOf(ours.payload);
  const theirFields = members.namesOf(theirs.payload);
  const fieldRows = [...ourFields, ...theirFields.filter((name) => !ourFields.includes(name))].map((name) => {
    const cell = (line: PendingRecordLine) =>
      name in bodyOf(line.payload) ? (
        <RecordMember payload={line.payload} name={name} names={{ [line.subject.subject]: line.subject }} />
      ) : (
        <Soft>{t("desks.not-said")}</Soft>
      );
    const texts = both((line) => JSON.stringify(bodyOf(line.payload)[name] ?? null));
    return {
      key: name,
      label: members.label((ourFields.includes(name) ? ours : theirs).payload, name),
      ours: cell(ours),
      theirs: cell(theirs),
      differs: texts.ours !== texts.theirs,
    };
  });
  const claimed = both((line) => f.stamp(line.claimed));
  const pairs = [
    { key: "kind", label: t("desks.record"), ...kinds, differs: kinds.ours !== kinds.theirs },
    { key: "about", label: t("desks.about"), ...about, differs: about.ours !== about.theirs },
    // Different times are expected and are not a conflict.
    { key: "claimed", label: t("records.claimed-time"), ...claimed, differs: false },
    ...fieldRows,
  ];
  // A shared subject is already in the heading.
  return pairs.filter((pair) => pair.differs || !["about", "shipment"].includes(pair.key));
}

function ComparisonTable({ choice }: { choice: ConflictLine }) {
  const { t, f } = useLocale();
  const pairs = useComparisonRows(choice);
  return (
    <div className="sr-net-scroll">
      <table className="sr-net-table sr-exchange-pairs">
        <TableHead columns={[null, t("desks.ours"), t("desks.theirs", { name: f.local(choice.theirs.name) })]} />
        <tbody>
          {pairs.map((pair) => (
            <tr
              key={pair.key}
              className={pair.differs ? "sr-exchange-differs" : undefined}
              data-testid={`pair-${pair.key}`}
            >
              <th scope="row">
                {pair.label}
                {pair.differs && (
                  <span className="sr-exchange-mark">
                    <IconArrowsDiff size={13} aria-hidden="true" /> {t("desks.differs")}
                  </span>
                )}
              </th>
              <td>{pair.ours}</td>
              <td>{pair.theirs}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface ConflictCardProps {
  choice: ConflictLine;
  onChosen(theirs: boolean): void;
}

function ConflictCard({ choice, onChosen }: ConflictCardProps) {
  const { t } = useLocale();
  const titles = useRecordTitles();
  const [pendingChoice, setPendingChoice] = useState<boolean | null>(null);
  const mutation = useExchangeMutation<"desk-choose">();
  const choose = (theirs: boolean) => {
    setPendingChoice(theirs);
    const callbacks = { onSuccess: () => onChosen(theirs) };
    mutation.mutate({ call: "desk-choose", pages: FIRST_PAGES, rival: choice.theirs.id, theirs }, callbacks);
  };
  const about = titles.subject(choice.ours.subject);
  const options = [
    { key: "take-theirs", theirs: true },
    { key: "keep-ours", theirs: false },
  ];
  return (
    <article className="sr-card sr-exchange-card" aria-label={about} data-testid={`choice-${choice.theirs.id}`}>
      <strong>{about}</strong>
      <ComparisonTable choice={choice} />
      <ErrorBanner error={mutation.error} />
      <div className="sr-exchange-ways">
        {options.map(({ key, theirs }) => (
          <div key={key}>
            <SecondaryButton
              size="sm"
              onClick={() => choose(theirs)}
              loading={mutation.isPending && pendingChoice === theirs}
              disabled={mutation.isPending}
              aria-label={`${t(`desks.${key}`)}: ${about}`}
              data-testid={`${key}-${choice.theirs.id}`}
            >
              {t(`desks.${key}`)}
            </SecondaryButton>
            <Note>{t(`desks.${key}-why`)}</Note>
          </div>
        ))}
      </div>
    </article>
  );
}

export function RecordConflicts({ conflicts }: { conflicts: ConflictLine[] }) {
  const { t } = useLocale();
  const [chosen, setChosen] = useState<boolean | null>(null);
  if (!conflicts.length && chosen === null) return null;
  return (
    <Section title={t("desks.choices")} id="desk-choices">
      {chosen !== null && (
        <p className="sr-net-well" role="status" data-testid="chosen">
          {t(chosen ? "desks.took-theirs" : "desks.kept-ours")}
        </p>
      )}
      {conflicts.length > 0 && <Hint>{t("desks.choices-why")}</Hint>}
      <div className="sr-stack">
        {conflicts.map((choice) => (
          <ConflictCard key={choice.theirs.id} choice={choice} onChosen={setChosen} />
        ))}
      </div>
    </Section>
  );
}
