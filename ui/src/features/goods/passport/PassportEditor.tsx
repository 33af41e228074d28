// Edits what a product's passport says: picture, texts in three languages, and contacts.

import { Button, SegmentedControl, Textarea, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import {
  PASSPORT_SHAPE,
  type PassportContact,
  type PassportStatus,
  type PassportText,
  type UserError,
} from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Fieldset, Hint, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { ChangedMeanwhile, useConcurrentEdits } from "../../../shared/form/ConcurrentEdits";
import { FLAT } from "../../../shared/form/merge";
import { useLocale } from "../../../shared/format/format";
import { PictureField } from "../../../shared/inputs/PictureField";
import { ResponsibleFirm } from "./ResponsibleFirm";
import "./passport.css";

type TextLanguage = keyof PassportText;

const LANGUAGES = [
  { value: "en", label: "English" },
  { value: "de", label: "Deutsch" },
  { value: "zh", label: "中文" },
];

/** In a form the user sees the merged contacts before saving them, so their lines merge too. */
const SHAPE = { members: { ...PASSPORT_SHAPE.members, maker: FLAT, responsible: FLAT } };

const languageOf = ({ field }: UserError) => /\.(en|zh|de)$/.exec(field ?? "")?.[1] as TextLanguage | undefined;

function ContactFields(props: {
  name: string;
  contact: PassportContact;
  error: UserError | null;
  set(contact: PassportContact): void;
}) {
  const { t } = useLocale();
  const { name, contact, error, set } = props;
  return (
    <Fieldset path={name} legend={t(`passport.${name}`)}>
      {(["name", "address", "online"] as const).map((member) => (
        <TextInput
          key={member}
          label={t(`passport.contact.${member}`)}
          value={contact[member]}
          onChange={(event) => set({ ...contact, [member]: event.currentTarget.value })}
          error={error?.field === `${name}.${member}` && errorMessage(t, error)}
          data-testid={`passport-${name}-${member}`}
        />
      ))}
    </Fieldset>
  );
}

export function PassportEditor({ product, status, close }: { product: string; status: PassportStatus; close(): void }) {
  const { t } = useLocale();
  const stored = { ...status.content, picture: status.picture };
  const [values, setValues] = useState(stored);
  const { picture, ...content } = values;
  const set = (changed: Partial<typeof stored>) => setValues((now) => ({ ...now, ...changed }));
  const [language, setLanguage] = useState<TextLanguage>("en");
  const save = useRefreshingMutation<"passport-save">();
  const conflicts = useConcurrentEdits(stored, { values, setValues, busy: save.isPending }, SHAPE);
  const { error } = save;
  // The error may be in a text that is not on show.
  const showError = (refusal: UserError) => setLanguage(languageOf(refusal) ?? language);
  const submit = () =>
    save.mutate({ call: "passport-save", product, content, picture }, { onSuccess: close, onError: showError });
  return (
    <SubmitForm onSubmit={submit} className="sr-stack">
      <Hint>{t("passport.edit-why")}</Hint>
      <div className="sr-passport-top">
        <PictureField
          id="passport-picture"
          label={t("passport.picture")}
          content={picture}
          onChange={(picture) => set({ picture })}
        />
        <div className="sr-stack">
          <SegmentedControl
            size="xs"
            aria-label={t("passport.text-language")}
            data={LANGUAGES}
            value={language}
            onChange={(chosen) => setLanguage(chosen as TextLanguage)}
          />
          {(["about", "warnings"] as const).map((name) => (
            <Textarea
              key={name}
              label={t(`passport.${name}`)}
              rows={3}
              resize="vertical"
              value={content[name][language].join("\n")}
              onChange={({ currentTarget: { value } }) =>
                set({ [name]: { ...content[name], [language]: value.split("\n") } })
              }
              error={error?.field === `${name}.${language}` && errorMessage(t, error)}
              data-testid={`passport-${name}`}
            />
          ))}
        </div>
      </div>
      <div className="sr-passport-contacts">
        {(["maker", "responsible"] as const).map((name) => (
          <ContactFields
            key={name}
            {...{ name, error }}
            contact={content[name]}
            set={(contact) => set({ [name]: contact })}
          />
        ))}
      </div>
      <ResponsibleFirm product={product} firm={status.responsible_firm} />
      {!/^(about|warnings|maker|responsible)\./.test(error?.field ?? "") && <ErrorBanner error={error} />}
      <ChangedMeanwhile conflicts={conflicts} />
      <ButtonRow>
        <Button type="submit" loading={save.isPending} data-testid="passport-save">
          {t("forms.save")}
        </Button>
        <QuietButton onClick={close}>{t("common.close")}</QuietButton>
      </ButtonRow>
    </SubmitForm>
  );
}
