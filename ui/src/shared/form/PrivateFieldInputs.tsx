// The inputs for a form's private fields, grouped by their readers.

import { useTranslation } from "react-i18next";
import type { LocalText } from "../../api/generated";
import { Section } from "../../components/Blocks";
import { useFormats } from "../format";
import { Fields, type FieldsProps } from "./Fields";
import { INTERNAL_NOTE } from "./notes";

/** The readers are known once the form can be checked. */
export function PrivateFieldInputs(props: FieldsProps & { readers: Array<LocalText> }) {
  const { t } = useTranslation();
  const f = useFormats();
  const names = props.readers.map((name) => f.local(name));
  const shared = props.fields.filter((field) => field !== INTERNAL_NOTE);
  return (
    <>
      {shared.length > 0 && (
        <Section
          title={
            names.length ? t("forms.private-for", { names: f.list([...names, t("forms.we")]) }) : t("forms.private")
          }
          id="private"
        >
          <p className="sr-soft sr-tight">{t("forms.private-why")}</p>
          <Fields {...props} fields={shared} />
        </Section>
      )}
      {props.fields.includes(INTERNAL_NOTE) && (
        <Section title={t("review.private-ours")} id="internal">
          <p className="sr-soft sr-tight">{t("review.private-ours-why")}</p>
          <Fields {...props} fields={[INTERNAL_NOTE]} />
        </Section>
      )}
    </>
  );
}
