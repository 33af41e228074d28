// Warning banners for recalled goods.

import type { RecallView } from "../api/generated";
import { Banner, Paragraph } from "../components/Blocks";
import { ProofLink } from "./controls";
import { useLocale } from "./format";
import { SubjectLink, type SubjectNames } from "./RecordBody";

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
  return all.map(([subject, recall]) => (
    <Banner
      key={JSON.stringify([subject, recall])}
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
        {subject && (
          <>
            {t("records.recall-of")} <SubjectLink id={subject} names={props.names} />{" "}
          </>
        )}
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
