// The form field that selects the clause, claim or offer that a record refers to, among those currently eligible.

import { Radio } from "@mantine/core";
import { errorMessage } from "../../../api/errors";
import type { ContractView, JsonValue } from "../../../api/generated";
import { Hint } from "../../../components/Blocks";
import type { CustomField, CustomFieldProps, FormContext } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format/format";
import { viewOf } from "../../../shared/records/payload";
import { useSession } from "../../../shared/session/session";
import { useOrderValue, useShareFormatter } from "../sales/orderValue";
import { availableActions, type ClauseAction } from "./actions";

export const contractViewOf = (from: Pick<FormContext, "detail">): ContractView | null =>
  viewOf(from.detail, "contract");

/** The currently available actions of this record kind. */
export function actionsOfKind(kind: string, from: FormContext): ClauseAction[] {
  const view = contractViewOf(from);
  return view ? availableActions(view, from.me).filter((step) => step.kind === kind) : [];
}

function TargetChoices(props: CustomFieldProps & { kind: string }) {
  const { t, f } = useLocale();
  const me = useSession().party ?? "";
  const { detail, path, value } = props;
  const view = contractViewOf(props);
  const clauses = view?.clauses ?? [];
  const amount = useShareFormatter(useOrderValue(view?.order ?? ""));
  const options = actionsOfKind(props.kind, { detail, me });
  const problem = props.problems[0];
  const chosen = options.findIndex((step) => step.target === value);
  return (
    <Radio.Group
      label={props.label}
      withAsterisk
      value={chosen < 0 ? null : String(chosen)}
      onChange={(next) => props.set(options[Number(next)]?.target)}
      error={problem && errorMessage(t, problem)}
      data-testid={`field-${path}`}
    >
      <div className="sr-stack sr-clause-choice">
        {options.map(({ clauseIndex: place, share }, n) => {
          const clause = clauses[place];
          const title = [`${place + 1}. ${f.local(clause?.title)}`, share !== null && amount(share)];
          return (
            <Radio
              key={place}
              value={String(n)}
              label={joinParts(...title)}
              description={f.local(clause?.text)}
              data-testid={`choice-${place}`}
            />
          );
        })}
        {!options.length && <Hint>{t("contracts.nothing")}</Hint>}
      </div>
    </Radio.Group>
  );
}

/** Builds the field that selects the target of a record of this kind. */
export function targetField(kind: string): CustomField {
  return {
    Input: (props) => <TargetChoices {...props} kind={kind} />,
    parse: (value) => (value === undefined || value === null ? {} : { value: value as JsonValue }),
    fill: (value) => value,
  };
}
