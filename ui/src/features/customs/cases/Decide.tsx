// The officer's decision buttons, each with a menu of legal bases that opens the prefilled form.

import { Button, Menu } from "@mantine/core";
import { IconChevronDown } from "@tabler/icons-react";
import type { CustomsCase, Decision, DecisionBasis, JsonValue } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Subline } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format";
import { translateCitation } from "./names";

export const DECISIONS: Decision[] = ["release", "inspect", "hold", "detain", "refuse"];
/** Checks whose messages reveal nothing confidential, since a decision's reason is public. */
const PUBLIC_CHECKS = ["certificate", "description", "identifiers", "mass", "origin", "packages", "quantity", "tariff"];
/** With a reason of this weight, such as a low price or a sanctions hit, release is not suggested. */
const DOUBTFUL_POINTS = 10;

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
  return (
    <div className="sr-actions sr-decide" data-testid="decide">
      {DECISIONS.map((decision) => {
        const bases = file?.bases.filter((basis) => basis.decisions.includes(decision)) ?? [];
        return (
          <Menu key={decision} position="bottom-start" shadow="md" width={360}>
            <Menu.Target>
              <Button
                size="sm"
                variant={decision === "release" && !contradiction && !isDoubtful ? "filled" : "default"}
                rightSection={<IconChevronDown size={14} />}
                disabled={!bases.length}
                data-testid={`decide-${decision}`}
              >
                {t(`values.decision.${decision}`)}
              </Button>
            </Menu.Target>
            <Menu.Dropdown>
              <Menu.Label>{t("fields.basis")}</Menu.Label>
              {bases.map((basis) => (
                <Menu.Item key={basis.id} onClick={() => decide(decision, basis)} data-testid={`basis-${basis.id}`}>
                  {f.local(basis.about)}
                  <Subline>{translateCitation(basis.source, f.language)}</Subline>
                </Menu.Item>
              ))}
            </Menu.Dropdown>
          </Menu>
        );
      })}
    </div>
  );
}
