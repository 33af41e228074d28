// Decides which fields need no input: empty, optional ones, which `MoreFields` folds, and valid, prefilled ones, which
// collapse into read-only text. Everything to be signed stays visible, and one click makes it editable.

import { Button } from "@mantine/core";
import { IconPencil } from "@tabler/icons-react";
import { type ReactNode, type RefObject, useContext, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import type { JsonValue } from "../../api/generated";
import { Facts } from "../../components/Blocks";
import { useStepFocus } from "../../components/focus";
import type { Body } from "../records/payload";
import { MemberValue } from "../records/RecordBody";
import { assembleBody } from "./assemble";
import { type FieldsProps, problemAt } from "./Fields";
import { type Field, FieldHintsContext, type FormValues } from "./spec";

/** Whether an input parses without an error to nothing. */
function holdsNothing(field: Field, values: FormValues): boolean {
  const { body, problems } = assembleBody([field], values);
  const value = body[field.path];
  return problems.length === 0 && (value === undefined || (Array.isArray(value) && value.length === 0));
}

/** Returns whether a field is optional and has no value, error or warning. */
export function useIsFoldable({ values, prefix = "", problems, refused = [] }: Omit<FieldsProps, "fields">) {
  const { hasWarning } = useContext(FieldHintsContext);
  return (field: Field): boolean => {
    const path = `${prefix}${field.path}`;
    // These may show more than an input.
    const isComposite = field.type === "custom" || field.type === "prices";
    if (field.folds === "never" || (isComposite && !field.folds)) return false;
    return holdsNothing(field, values) && !problemAt([...problems, ...refused], path, true) && !hasWarning(path);
  };
}

/** Fields that are all optional are what the user came for, so only those beside a required one are folded. */
export const hasRequiredField = (fields: Field[]): boolean => fields.some((field) => !field.optional);

type Fact = [string, ReactNode];

/** Converts a value to labelled facts, flattening groups. */
function useFacts({ kind, detail }: FieldsProps): (field: Field, value: JsonValue | undefined) => Fact[] {
  const { t } = useTranslation();
  const facts = (field: Field, value: JsonValue | undefined): Fact[] => {
    if (value === undefined || (Array.isArray(value) && !value.length)) return [];
    if (field.type === "group") return (field.fields ?? []).flatMap((one) => facts(one, (value as Body)[one.path]));
    const rendered = (
      <MemberValue name={field.path} value={value} names={detail?.names ?? {}} kind={kind} field={field} />
    );
    return [[t([`fields.${kind}.${field.path}`, `fields.${field.path}`]), rendered]];
  };
  return facts;
}

interface FoldingState {
  facts: Fact[];
  /** The fields shown as inputs. */
  open: Field[];
  unfold(): void;
  containerRef: RefObject<HTMLDivElement | null>;
}

export function useFolding(props: FieldsProps): FoldingState {
  const { fields, values, prefix = "", problems } = props;
  const { hasWarning } = useContext(FieldHintsContext);
  const factsOf = useFacts(props);
  const [unfolded, setUnfolded] = useState(false);
  const containerRef = useStepFocus(unfolded ? "unfolded" : null);
  // A field once shown as an input stays one, so nothing collapses while the user types.
  const everOpen = useRef(new Set<string>());
  const facts: Fact[] = [];
  if (props.collapsible && !unfolded)
    for (const field of fields) {
      const path = `${prefix}${field.path}`;
      const assembled = assembleBody([field], values, prefix);
      if (assembled.problems.length || problemAt(problems, path, true) || hasWarning(path))
        everOpen.current.add(field.path);
      if (!everOpen.current.has(field.path)) facts.push(...factsOf(field, assembled.body[field.path]));
    }
  // With no values yet there is nothing to collapse.
  if (!facts.length) for (const field of fields) everOpen.current.add(field.path);
  const open = facts.length ? fields.filter((field) => everOpen.current.has(field.path)) : fields;
  return { facts, open, unfold: () => setUnfolded(true), containerRef };
}

export function FoldedFields({ prefix, facts, unfold }: { facts: Fact[]; prefix: string | undefined; unfold(): void }) {
  const { t } = useTranslation();
  const entry = /\.(\d+)\.$/.exec(prefix ?? "")?.[1];
  return (
    <div className="sr-folded sr-wide">
      <Facts items={facts} />
      <Button
        size="compact-sm"
        variant="subtle"
        leftSection={<IconPencil size={14} />}
        onClick={unfold}
        aria-label={entry && `${t("forms.change")} ${Number(entry) + 1}`}
        data-testid={`unfold-${prefix}`}
      >
        {t("forms.change")}
      </Button>
    </div>
  );
}
