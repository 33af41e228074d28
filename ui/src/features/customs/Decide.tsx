// What an officer can decide now, each on a law that allows it. The form comes with all that is known.

import { Button, Menu } from "@mantine/core";
import { IconChevronDown } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import type { CustomsCase, Decision, DecisionBasis, JsonValue } from "../../api/generated";
import { openPrepared } from "../../shared/form/open";
import { useFormats } from "../../shared/format";
import { cited } from "./names";

const DECISIONS: Decision[] = ["release", "inspect", "hold", "detain", "refuse"];
/** Checks whose sentences tell nothing that is sealed: a reason stands in clear. */
const CLEAR = ["certificate", "description", "identifiers", "mass", "origin", "packages", "quantity", "tariff"];

export function Decide(props: { of: CustomsCase; filing: string }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { findings, file } = props.of;
  const grave = findings.find((finding) => finding.level === "contradiction" && CLEAR.includes(finding.check));
  const decide = (decision: Decision, basis: DecisionBasis) => {
    const reason = decision === "release" ? basis.about : (grave?.reason ?? basis.about);
    const said = { decision, basis: basis.source, reason: reason as JsonValue };
    openPrepared("customs.decided", said, { about: props.filing });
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
                variant={decision === "release" && !grave ? "filled" : "default"}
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
                  <small className="sr-soft sr-block">{cited(basis.source, f.language)}</small>
                </Menu.Item>
              ))}
            </Menu.Dropdown>
          </Menu>
        );
      })}
    </div>
  );
}
