// The inputs for a form's private fields, grouped by their readers.

import type { ReviewPrivateFields } from "../../api/generated";
import { Hint, Section } from "../../components/Blocks";
import { useLocale } from "../format/format";
import { InNetwork } from "../session/alone";
import { Fields, type FieldsProps } from "./Fields";
import { useIsFoldable } from "./Folding";
import { Foldable } from "./MoreFields";
import { INTERNAL_NOTE } from "./notes";
import type { Field } from "./spec";

/** The readers are known once the form can be checked and a shared field is filled in. */
export function PrivateFieldInputs({ checked, ...props }: FieldsProps & { checked?: ReviewPrivateFields | null }) {
  const { t, f } = useLocale();
  const names = (checked?.readers ?? []).map((name) => f.local(name));
  const hasNoReader =
    names.length === 0 && Object.keys(checked?.fields ?? {}).some((name) => name !== INTERNAL_NOTE.path);
  const shared = props.fields.filter((field) => field !== INTERNAL_NOTE);
  const isFoldable = useIsFoldable(props);
  const isEmpty = (fields: Field[]) => props.foldsAll === true && fields.every(isFoldable);
  return (
    <>
      {shared.length > 0 && (
        <Foldable isEmpty={isEmpty(shared)}>
          <Section
            title={
              names.length ? t("forms.private-for", { names: f.list([...names, t("forms.we")]) }) : t("forms.private")
            }
            id="private"
          >
            <InNetwork>
              {names.length > 0 && <Hint>{t("forms.private-why")}</Hint>}
              {hasNoReader && <Hint>{t("forms.private-why-no-reader")}</Hint>}
            </InNetwork>
            <Fields {...props} fields={shared} />
          </Section>
        </Foldable>
      )}
      {props.fields.includes(INTERNAL_NOTE) && (
        <Foldable isEmpty={isEmpty([INTERNAL_NOTE])}>
          <Section title={t("review.private-ours")} id="internal">
            <Hint>{t("review.private-ours-why")}</Hint>
            <Fields {...props} fields={[INTERNAL_NOTE]} />
          </Section>
        </Foldable>
      )}
    </>
  );
}
