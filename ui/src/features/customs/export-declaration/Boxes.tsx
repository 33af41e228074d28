// The fields for the boxes of an export declaration that the records do not fill, and for the costs of its FOB value.

import { TextInput } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { errorMessage } from "../../../api/errors";
import type { BoxNeed, DeclarationBox, DeclarationDraft, UserError } from "../../../api/generated";
import { Foldable } from "../../../shared/form/MoreFields";
import { useLocale } from "../../../shared/format/format";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";
import { formatDecimalInput } from "../cases/amounts";
import { forEditing, type Typed } from "./input";

export interface FieldsProps {
  draft: DeclarationDraft;
  typed: Typed;
  problems: UserError[];
  set(change: Partial<Typed>): void;
}

/** The boxes that are a choice, with their codes. */
const CHOICES: Partial<Record<DeclarationBox, string[]>> = {
  "brand-type": ["0", "1", "2", "3", "4"],
  preference: ["0", "1", "2"],
  transport: ["6", "5", "4", "3", "2"],
};
export const isAboutGoods = (box: DeclarationBox): boolean => box === "brand-type" || box === "preference";

export const isNeeded = (need: BoxNeed): boolean => need === "required" || need === "messages";

/** The error and test id of the field at a path. */
function useField(problems: UserError[]) {
  const { t } = useTranslation();
  return (path: string) => {
    const problem = problems.find(({ field }) => field === path);
    return { error: problem && errorMessage(t, problem), "data-testid": `field-${path}` };
  };
}

export function BoxFields(props: FieldsProps & { which(box: DeclarationBox, need: BoxNeed): boolean }) {
  const { t } = useTranslation();
  const { draft, typed, set } = props;
  const field = useField(props.problems);
  const asked = draft.asked.filter(([box, need]) => props.which(box, need));
  return asked.map(([box, need]) => {
    const known = forEditing(box, draft.form.boxes[box]);
    const put = (text: string) => set({ boxes: { ...typed.boxes, [box]: text } });
    const common = { ...field(`boxes.${box}`), label: t(`declaration.boxes.${box}`), value: typed.boxes[box] ?? known };
    const codes = CHOICES[box];
    const input = codes ? (
      <SearchSelect
        {...common}
        value={common.value || null}
        withAsterisk={need === "required"}
        placeholder={t(`declaration.hints.${box}`, "")}
        data={codes.map((value) => ({ value, label: `${value} ${t(`declaration.${box}.${value}`)}` }))}
        clearable={need !== "required"}
        allowDeselect={need !== "required"}
        onChange={(code) => put(code ?? "")}
      />
    ) : (
      <TextInput
        {...common}
        withAsterisk={isNeeded(need)}
        placeholder={known || t(`declaration.hints.${box}`, "")}
        onChange={(e) => put(e.currentTarget.value)}
      />
    );
    const isOptional = !isNeeded(need) && !isAboutGoods(box);
    return (
      <Foldable key={box} name={common.label} isEmpty={isOptional && !common.value && !common.error}>
        {input}
      </Foldable>
    );
  });
}

/** The costs that the Incoterm implies. */
export function CostFields({ draft: { valuation }, typed, problems, set }: FieldsProps) {
  const { t } = useTranslation();
  const field = useField(problems);
  const steps = valuation?.steps.filter(({ cost }) => cost !== "invoiced-freight") ?? [];
  const shown = steps.filter(({ cost, amount }) => cost !== "on-carriage" || amount !== null);
  return shown.map(({ cost, amount, required }) => (
    <TextInput
      key={cost}
      {...field(`costs.${cost}`)}
      label={`${t([`declaration.costs.${cost}`, `customs.costs.${cost}`])} (${valuation?.currency})`}
      withAsterisk={required}
      placeholder={required ? t("declaration.hints.cost") : undefined}
      inputMode="decimal"
      value={typed.costs[cost] ?? (amount === null ? "" : formatDecimalInput(amount))}
      onChange={(e) => set({ costs: { ...typed.costs, [cost]: e.currentTarget.value } })}
    />
  ));
}

/** The authority of a new filing, where the alliance has one, or the reason for an amendment. */
export function FilingFields({ draft, typed, problems, set }: FieldsProps) {
  const { t, f } = useLocale();
  const field = useField(problems);
  if (draft.amends)
    return (
      <TextInput
        {...field("reason")}
        label={t("declaration.reason")}
        withAsterisk
        value={typed.reason ?? ""}
        onChange={(e) => set({ reason: e.currentTarget.value })}
      />
    );
  if (!draft.authorities.length) return null;
  const only = draft.authorities.length === 1 ? draft.authorities[0]?.[0] : undefined;
  return (
    <SearchSelect
      {...field("authority")}
      label={t("fields.authority")}
      data={draft.authorities.map(([value, name]) => ({ value, label: f.local(name) }))}
      value={(typed.authority ?? only) || null}
      placeholder={t("customs.no-authority")}
      clearable
      onChange={(authority) => set({ authority: authority ?? "" })}
    />
  );
}
