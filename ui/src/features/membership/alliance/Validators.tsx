// Lists validators with their status and double-vote offences, including those voted out for an offence.

import { Button, Menu } from "@mantine/core";
import { IconDots } from "@tabler/icons-react";
import type { NetworkPage, ValidatorLine } from "../../../api/generated";
import { PlainList, Section, Soft } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import { shortId, useLocale } from "../../../shared/format/format";
import { recordUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { StateChip } from "../../../shared/subject/State";
import { NetworkTable } from "./NetworkTable";
import type { ChangeAction } from "./validatorChanges";

/** The changes an operator may propose for a current validator. */
const PROPOSAL_ACTIONS: ChangeAction[] = ["weight", "replace", "remove"];

function ValidatorActions(props: { validator: ValidatorLine; name: string }) {
  const { t } = useLocale();
  const { key, party, weight } = props.validator;
  const propose = (action: ChangeAction) => {
    const change = { key, party, weight: action === "remove" ? 0 : weight, what: action };
    openPrefilled("alliance.validators-proposed", { changes: [change] });
  };
  return (
    <Menu position="bottom-end" shadow="md" width={280}>
      <Menu.Target>
        <Button
          size="compact-xs"
          variant="subtle"
          color="gray"
          aria-label={t("network.steps-for", { name: props.name })}
          data-testid={`validator-steps-${key}`}
        >
          <IconDots size={16} aria-hidden="true" />
        </Button>
      </Menu.Target>
      <Menu.Dropdown>
        {PROPOSAL_ACTIONS.map((action) => (
          <Menu.Item key={action} onClick={() => propose(action)} data-testid={`propose-${action}`}>
            {t(`network.propose.${action}`)}
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
}

/** Double votes: each opens the record that proves it. */
function Offences(props: { validator: ValidatorLine }) {
  const { t, f } = useLocale();
  const { offences } = props.validator;
  if (!offences.length) return <Soft>{t("network.no-offence")}</Soft>;
  return (
    <PlainList>
      {offences.map((offence) => (
        <li key={offence.record}>
          <a className="sr-link sr-net-offence" href={recordUrl(offence.record)} data-testid="offence">
            {t(`network.offence.${offence.kind}`, { height: f.number(offence.height), round: f.number(offence.round) })}
          </a>
        </li>
      ))}
    </PlainList>
  );
}

/** A validator's status. Reachability counts too, since the latest block does not show who has gone offline since. */
function validatorStatus(validator: ValidatorLine): string {
  if (validator.weight === 0) return "voted-out";
  if (!validator.reached) return "unreached";
  return validator.agreed ? "agrees" : "silent";
}

export function ValidatorsSection(props: { page: NetworkPage; showActions: boolean }) {
  const { t, f } = useLocale();
  const { locked } = useSession();
  const { page } = props;
  const showActions = props.showActions && page.operator && !locked;
  return (
    <Section title={t("network.validators")} id="validators">
      <NetworkTable>
        <thead>
          <tr>
            <th scope="col">{t("network.who")}</th>
            <th scope="col" className="sr-right">
              {t("network.weight")}
            </th>
            <th scope="col">{t("network.now")}</th>
            <th scope="col">{t("network.offences")}</th>
            {showActions && (
              <th scope="col">
                <span className="sr-visually-hidden">{t("network.steps")}</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {[...page.validators, ...page.removed].map((v) => {
            const name = f.local(v.name) || shortId(v.party);
            return (
              <tr key={v.key} data-testid={`validator-${v.key}`}>
                <th scope="row">
                  {name} {v.mine && <Soft>{t("network.mine")}</Soft>}
                  <small className="sr-mono sr-soft sr-block" title={v.key}>
                    {shortId(v.key)}
                  </small>
                </th>
                <td className="sr-right">{f.number(v.weight)}</td>
                <td>
                  <StateChip state={validatorStatus(v)} />
                </td>
                <td>
                  <Offences validator={v} />
                </td>
                {showActions && (
                  <td className="sr-right">{v.weight > 0 && <ValidatorActions validator={v} name={name} />}</td>
                )}
              </tr>
            );
          })}
        </tbody>
      </NetworkTable>
    </Section>
  );
}
