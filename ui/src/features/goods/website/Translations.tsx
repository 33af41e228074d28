// Translates a firm's own texts in a passport into any language, and says which readers would get them in another.

import { Button, NativeSelect, Textarea, TextInput } from "@mantine/core";
import { useState } from "react";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, SubmitForm, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";

/** The page's languages, and the other official ones of the EU. */
const LANGUAGES = "en de zh fr es it nl pl bg cs da el et fi ga hr hu lt lv mt pt ro sk sl sv".split(" ");
const OTHER = "";
/** Texts that one warning quotes, and their length there. */
const MAX_QUOTED = 3;
const QUOTE_LENGTH = 40;

function useLanguageName(): (code: string) => string {
  const names = new Intl.DisplayNames(useLocale().f.language, { type: "language" });
  return (code) => names.of(code) ?? code;
}

export function TranslationForm({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const nameOf = useLanguageName();
  const { data, error } = useCall({ call: "passport-translations", subject });
  const save = useRefreshingMutation<"passport-translate">();
  const [chosen, setChosen] = useState("en");
  const [code, setCode] = useState("");
  const [typed, setTyped] = useState<Record<string, Record<string, string>>>({});
  if (!data) return <ErrorBanner error={error} />;
  const language = chosen === OTHER ? code.trim().toLowerCase() : chosen;
  const texts = typed[language] ?? {};
  const codes = new Set([...LANGUAGES, ...data.phrases.flatMap((phrase) => Object.keys(phrase.translations))]);
  const options = [...codes].map((value) => ({ value, label: nameOf(value) }));
  const unsaved = Object.keys(typed).filter((one) => one !== language);
  const forget = () => setTyped(({ [language]: _, ...others }) => others);
  const submit = () => save.mutate({ call: "passport-translate", subject, language, texts }, { onSuccess: forget });
  return (
    <SubmitForm onSubmit={submit} className="sr-stack">
      <Hint>{t("passport.translate-why")}</Hint>
      <NativeSelect
        label={t("passport.text-language")}
        data={[...options, { value: OTHER, label: t("passport.other-language") }]}
        value={chosen}
        onChange={(event) => setChosen(event.currentTarget.value)}
        data-testid="passport-translation-language"
      />
      {chosen === OTHER && (
        <TextInput
          label={t("passport.language-code")}
          value={code}
          onChange={(event) => setCode(event.currentTarget.value)}
        />
      )}
      {data.phrases.map(({ id, kind, text, translations }) => (
        <Textarea
          key={id}
          label={f.local(text)}
          description={t(`passport.phrase.${kind}`)}
          placeholder={(text as Record<string, string | undefined>)[language]}
          rows={kind === "name" || kind === "material" || kind === "data-sheet" ? 1 : 2}
          value={texts[id] ?? translations[language] ?? ""}
          onChange={({ currentTarget: { value } }) => setTyped({ ...typed, [language]: { ...texts, [id]: value } })}
          data-testid={`passport-translation-${kind}`}
        />
      ))}
      {unsaved.length > 0 && <Warning>{t("passport.translations-unsaved", { languages: unsaved.join(", ") })}</Warning>}
      <ErrorBanner error={save.error} />
      <ButtonRow>
        <Button type="submit" disabled={!typed[language]} loading={save.isPending} data-testid="passport-translate">
          {t("forms.save")}
        </Button>
      </ButtonRow>
    </SubmitForm>
  );
}

/** Names the texts that stay untranslated, with the form that mends it. */
export function UntranslatedTexts({ subject }: { subject: string }) {
  const { t, f } = useLocale();
  const nameOf = useLanguageName();
  const groups = useCall({ call: "passport-translations", subject }).data?.untranslated ?? [];
  const [isOpen, setOpen] = useState(false);
  if (groups.length === 0) return null;
  const quote = (text: string) => (text.length > QUOTE_LENGTH ? `${text.slice(0, QUOTE_LENGTH)}…` : text);
  return (
    <div data-testid="passport-untranslated">
      {groups.map(({ languages, texts }) => {
        const quoted = texts.slice(0, MAX_QUOTED).map((text) => quote(f.local(text)));
        const more = texts.length > MAX_QUOTED ? [`+${texts.length - MAX_QUOTED}`] : [];
        const values = { languages: f.list(languages.map(nameOf)), texts: [...quoted, ...more].join(" · ") };
        return <Warning key={languages.join()}>{t("passport.untranslated", values)}</Warning>;
      })}
      <details onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>{t("passport.translate")}</summary>
        {isOpen && <TranslationForm subject={subject} />}
      </details>
    </div>
  );
}
