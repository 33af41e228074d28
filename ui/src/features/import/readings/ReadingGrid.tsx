// The columns or the statuses of a file, each with its meaning.

import "./readings.css";
import type { Reading } from "../../../api/generated";
import { Section, Subline } from "../../../components/Blocks";
import { joinParts, useLocale } from "../../../shared/format/format";
import { MeaningSelect } from "./MeaningSelect";

/** The import confirms all readings, so none is on another page. Beyond these, searchable pickers would be slow. */
const MAX_SEARCHABLE = 120;

export function ReadingGrid(props: {
  id: string;
  title: string;
  readings: Reading[];
  onChange(reading: Reading, meaning: string): void;
}) {
  const { t, f } = useLocale();
  const { readings } = props;
  if (readings.length === 0) return null;
  const details = ({ topic, samples, rows, is_decisive }: Reading) =>
    topic === "column"
      ? joinParts(...samples) || t("import.answers.rows", { n: f.number(rows) })
      : joinParts(t("import.answers.rows", { n: f.number(rows) }), is_decisive && t("import.review.decisive"));
  return (
    <Section title={joinParts(props.title, f.number(readings.length))} id={props.id}>
      <ul className="sr-readings">
        {readings.map((reading, position) => (
          <li key={`${reading.id} ${position}`}>
            <div title={details(reading)}>
              {reading.is_decisive ? <strong>{reading.text}</strong> : reading.text}
              <Subline>{details(reading)}</Subline>
            </div>
            <MeaningSelect
              reading={reading}
              isNative={readings.length > MAX_SEARCHABLE}
              onChange={(meaning) => props.onChange(reading, meaning)}
            />
          </li>
        ))}
      </ul>
    </Section>
  );
}
