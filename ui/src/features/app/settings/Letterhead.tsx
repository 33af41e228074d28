// Settings for what our documents carry: logo, stamp, signature and standard texts. Each change is signed at once.

import { Textarea } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { LetterheadSettings } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Hint, Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { ChangedMeanwhile, useConcurrentEdits } from "../../../shared/form/ConcurrentEdits";
import { useLocale } from "../../../shared/format/format";
import { PictureField } from "../../../shared/inputs/PictureField";
import { useSession } from "../../../shared/session/session";
import "./letterhead.css";

const PICTURES = ["logo", "stamp", "signature"] as const;
const TEXTS = ["signatory", "contact", "contract_terms"] as const;

const textOf = (value: string | string[]) => [value].flat().join("\n");

/** A signed text holds neither tabs nor line breaks. */
function typed(name: string, text: string): string | string[] {
  const lines = text.replaceAll("\t", " ").split("\n");
  return name === "signatory" ? lines.join(" ") : lines;
}

function LetterheadFields({ stored }: { stored: LetterheadSettings }) {
  const { t } = useLocale();
  const { locked } = useSession();
  const client = useQueryClient();
  const [shown, setShown] = useState(stored);
  const save = useCallMutation<"letterhead-save">(() => client.invalidateQueries({ queryKey: ["letterhead"] }));
  const conflicts = useConcurrentEdits(stored, { values: shown, setValues: setShown, busy: save.isPending });
  const sign = (letterhead: LetterheadSettings) => save.mutate({ call: "letterhead-save", letterhead });
  const setPicture = (name: string, content: string) => {
    setShown((before) => ({ ...before, [name]: content }));
    sign({ ...shown, [name]: content });
  };
  const textError = TEXTS.find((name) => name === save.error?.field);
  return (
    <div className="sr-stack sr-above">
      <div className="sr-letterhead-pictures">
        {PICTURES.map((name) => (
          <PictureField
            key={name}
            id={`letterhead-${name}`}
            label={t(`letterhead.${name}`)}
            content={shown[name]}
            disabled={locked}
            onChange={(content) => setPicture(name, content)}
          />
        ))}
      </div>
      {TEXTS.map((name) => (
        <Textarea
          key={name}
          label={t(`letterhead.${name}`)}
          description={name === "contract_terms" && t("letterhead.terms-why")}
          rows={{ signatory: 1, contact: 2, contract_terms: 4 }[name]}
          resize="vertical"
          value={textOf(shown[name])}
          disabled={locked}
          error={save.error && textError === name && errorMessage(t, save.error)}
          onChange={({ currentTarget: { value } }) => setShown((before) => ({ ...before, [name]: typed(name, value) }))}
          onBlur={() => textOf(shown[name]) !== textOf(stored[name]) && sign(shown)}
          data-testid={`letterhead-${name}`}
        />
      ))}
      <ChangedMeanwhile conflicts={conflicts} />
      {!textError && <ErrorBanner error={save.error} />}
      {save.isSuccess && <Hint role="status">{t("letterhead.saved")}</Hint>}
    </div>
  );
}

export function LetterheadSection() {
  const { t } = useLocale();
  const letterhead = useCall({ call: "letterhead" });
  return (
    <Section title={t("letterhead.title")} id="letterhead">
      <Hint>{t("letterhead.why")}</Hint>
      <ErrorBanner error={letterhead.error} />
      {letterhead.data && <LetterheadFields stored={letterhead.data} />}
    </Section>
  );
}
