// The officer's decision buttons, each with a menu of legal bases that opens the prefilled form.

import { Menu } from "@mantine/core";
import type { CustomsCase, Decision, DecisionBasis, FilingView, JsonValue } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { QuietButton, Subline } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { currentTime } from "../../../shared/time/clock";
import { translateCitation } from "./names";

export const DECISIONS: Decision[] = ["release", "inspect", "hold", "detain", "refuse"];
/** Checks whose messages reveal nothing confidential, since a decision's reason is public. */
const PUBLIC_CHECKS = ["certificate", "description", "identifiers", "mass", "origin", "packages", "quantity", "tariff"];
/** With a reason of this weight, such as a low price or a sanctions hit, release is not suggested. */
export const DOUBTFUL_POINTS = 10;

export function DecisionButtons(props: { customsCase: CustomsCase; filing: string }) {
  const { t, f } = useLocale();
  const { findings, file } = props.customsCase;
  const contradiction = findings.find(
    (finding) => finding.level === "contradiction" && PUBLIC_CHECKS.includes(finding.check),
  );
  const assessed = useCall({ call: "officer-case", id: props.filing });
  const isDoubtful =
    !assessed.isSuccess ||
    findings.some((finding) => finding.check === "certificate" && finding.level === "missing") ||
    assessed.data?.reasons.some((reason) => reason.points >= DOUBTFUL_POINTS || reason.source === "concern");
  const decide = (decision: Decision, basis: DecisionBasis) => {
    const reason = decision === "release" ? basis.about : (contradiction?.reason ?? basis.about);
    const prefill = {
      decision,
      basis: basis.source,
      reason: reason as JsonValue,
      ...(decision === "release" && { at_fault: false }),
    };
    openPrefilled("customs.decided", prefill, { about: props.filing });
  };
  return DECISIONS.map((decision) => {
    const bases = file?.bases.filter((basis) => basis.decisions.includes(decision)) ?? [];
    if (bases.length === 0) return null;
    const items = bases.map((basis) => (
      <Menu.Item key={basis.id} onClick={() => decide(decision, basis)} data-testid={`basis-${basis.id}`}>
        {f.local(basis.about)}
        <Subline>{translateCitation(basis.source, f.language)}</Subline>
      </Menu.Item>
    ));
    return (
      <Action
        key={decision}
        isMain={decision === "release" && !contradiction && !isDoubtful}
        items={items}
        data-testid={`decide-${decision}`}
      >
        {t(`values.decision.${decision}`)}
      </Action>
    );
  });
}

/** Replaces a decision that was entered by mistake, even a final one. */
export function CorrectSlip({ view }: { view: FilingView }) {
  const { t } = useLocale();
  const last = view.decisions.at(-1);
  if (!last?.correctable_until || new Date(last.correctable_until) < currentTime()) return null;
  const correct = () => openPrefilled("customs.decided", { corrects: last.record }, { about: view.subject });
  return (
    <div>
      <QuietButton size="xs" onClick={correct} data-testid="correct-slip">
        {t("customs.correct-slip")}
      </QuietButton>
    </div>
  );
}
