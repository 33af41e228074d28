// Surrounds a form that Correct has opened: names the record, takes the reason, and offers to void it instead.

import { type ReactNode, useMemo, useState } from "react";
import type { CorrectionOptions } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { SecondaryButton } from "../../components/Blocks";
import { QueryStatus } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { navigate } from "../navigation/route";
import { ReplacedContext } from "./context";
import { Obstacle, ReasonField, useCorrectionTitle } from "./parts";
import "./correction.css";

interface FrameProps {
  record: string;
  reason?: string;
  /** Whether the form takes the record's place. Otherwise it amends the record's subject. */
  replaces: boolean;
  children: ReactNode;
}

export function CorrectionFrame(props: FrameProps) {
  const asked = useCall({ call: "correction", record: props.record });
  return asked.data ? <Frame {...props} options={asked.data} /> : <QueryStatus query={asked} />;
}

function Frame({ record, replaces, options, children, ...saved }: FrameProps & { options: CorrectionOptions }) {
  const { t } = useLocale();
  const [reason, setReason] = useState(saved.reason ?? "");
  const title = useCorrectionTitle(options);
  const { entry, problem } = options;
  const replaced = useMemo(() => ({ entry, corrects: { record, ...(reason && { reason }) } }), [entry, record, reason]);
  return (
    <ReplacedContext.Provider value={replaces ? replaced : undefined}>
      <section className="sr-card sr-correcting" aria-label={title} data-testid="correcting">
        <strong>{title}</strong>
        {replaces && <ReasonField reason={reason} onChange={setReason} />}
        {problem?.code !== "shared.void-kind" && (
          <SecondaryButton onClick={() => navigate(["correct", record], { void: "1", reason })} data-testid="void">
            {t("correct.void-only")}
          </SecondaryButton>
        )}
      </section>
      {replaces && <Obstacle problem={problem} record={record} reason={reason} />}
      {children}
    </ReplacedContext.Provider>
  );
}
