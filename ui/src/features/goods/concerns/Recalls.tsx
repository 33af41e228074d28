// Warning banners for recalled goods.

import { Fragment } from "react";
import type { RecallView } from "../../../api/generated";
import { Banner, Paragraph } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { ProofLink } from "../../../shared/inputs/controls";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";

/** A banner links to this many goods, and counts all. */
const NAMED_SOURCES = 100;

/** Shows the active recalls of a subject, both its own and those inherited from its inputs. */
export function RecallBanners(props: {
  own: RecallView[];
  inherited: Array<[string, RecallView]>;
  names: SubjectNames;
}) {
  const { t, f } = useLocale();
  const all: Array<[string | null, RecallView]> = [
    ...props.own.map((r): [null, RecallView] => [null, r]),
    ...props.inherited,
  ];
  // One recall may name these goods and several of their inputs, in several records.
  const merged = new Map<string, { recall: RecallView; sources: Set<string> }>();
  for (const [subject, recall] of all) {
    const key = JSON.stringify([recall.hazard, recall.reason, recall.instruction, recall.since]);
    const entry = merged.get(key) ?? { recall, sources: new Set<string>() };
    if (subject) entry.sources.add(subject);
    merged.set(key, entry);
  }
  return [...merged].map(([key, { recall, sources }]) => (
    <Banner
      key={key}
      tone="refused"
      id="recall-banner"
      title={
        f.local(recall.reason)
          ? f.pair(t(`values.hazard.${recall.hazard}`), f.local(recall.reason))
          : t(`values.hazard.${recall.hazard}`)
      }
    >
      <Paragraph>{f.local(recall.instruction) || t("records.recall-unshown")}</Paragraph>
      <Paragraph>
        {/* Of a withheld recall only the day is known. */}
        {recall.since && `${t("records.recalled-since", { time: (recall.record ? f.zoned : f.date)(recall.since) })} `}
        {sources.size > 0 && `${t("records.recall-of")} `}
        {[...sources].slice(0, NAMED_SOURCES).map((subject, at) => (
          <Fragment key={subject}>
            {at > 0 && "· "}
            <SubjectLink id={subject} names={props.names} />{" "}
          </Fragment>
        ))}
        {sources.size > NAMED_SOURCES && `… (${f.number(sources.size)}) `}
        {recall.record && <ProofLink record={recall.record} />}
      </Paragraph>
    </Banner>
  ));
}

/** Warns that a recall of another firm's goods cannot be ruled out. */
export function RecallUnknown() {
  const { t } = useLocale();
  return (
    <Banner tone="late" id="recall-unknown" title={t("states.recall-unknown")}>
      {t("disclosed.recall-unknown-why")}
    </Banner>
  );
}
