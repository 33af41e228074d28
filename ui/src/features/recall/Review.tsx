// The review of a recall before it is signed, and the parts that it shares with the recall's page.

import { Checkbox } from "@mantine/core";
import { useState } from "react";
import type { RecallReview, RecallScope, RecallTerms } from "../../api/generated";
import { useCallMutation } from "../../api/hooks";
import { Action } from "../../components/ActionBar";
import { Facts, Hint, Section, Warning } from "../../components/Blocks";
import { ErrorBanner } from "../../shared/errors/CallStatus";
import { saveFile } from "../../shared/files/saving";
import { useLocale } from "../../shared/format/format";
import { ReviewScreen } from "../../shared/signing/ReviewScreen";
import { AffectedLots, Holders } from "./Holdings";
import { addressees } from "./PossibleHolders";

export const RECALL_KIND = "supply-chain.recalled";
const PASSPORT_EFFECT = /^consequence\.recall-(passports|old-ledger|not-from-here)$/;

/** With `everyLanguage`, all that will be signed; otherwise what the user reads best. */
export function TermsFacts({ terms, everyLanguage }: { terms: RecallTerms; everyLanguage?: boolean }) {
  const { t, f } = useLocale();
  const texts = (text: RecallTerms["reason"]) =>
    everyLanguage
      ? Object.entries(text)
          .sort(([a], [b]) => Number(b === f.language) - Number(a === f.language))
          .map(([tag, one]) => (
            <div key={tag} lang={tag} className={tag === f.language ? undefined : "sr-soft"}>
              {one}
            </div>
          ))
      : f.local(text);
  return (
    <div className="sr-recall-terms" data-testid="recall-terms">
      <Facts
        items={[
          [t("fields.hazard"), <strong key="h">{t(`values.hazard.${terms.hazard}`)}</strong>],
          [t("fields.reason"), texts(terms.reason)],
          [t("fields.instruction"), texts(terms.instruction)],
          [t("recall.remedies"), f.list(terms.remedies.map((one) => t(`recall.remedy.${one}`)))],
          [t("recall.contact-given"), terms.contact],
        ]}
      />
    </div>
  );
}

export function ContactWarning({ terms }: { terms: Partial<RecallTerms> }) {
  const { t } = useLocale();
  if (!terms.hazard || terms.hazard === "quality" || terms.contact?.trim()) return null;
  return <Warning>{t("recall.contact-missing")}</Warning>;
}

export function SpreadsheetButton({ scope, id }: { scope: RecallScope; id?: string }) {
  const { t, f } = useLocale();
  const made = useCallMutation<"recall-list">((file) => saveFile(file.name, file.content));
  const save = () => made.mutate({ call: "recall-list", scope, id, language: f.language });
  return (
    <>
      <Action onClick={save} loading={made.isPending} data-testid="recall-list">
        {t("recall.list")}
      </Action>
      <ErrorBanner error={made.error} />
    </>
  );
}

/** What it takes for printed labels to show the recall. The records that say so are folded away. */
function PassportWarnings({ review }: Pick<RecallReview, "review">) {
  const { t } = useLocale();
  const texts = review.records
    .flatMap((record) => record.consequences)
    .filter(({ code }) => PASSPORT_EFFECT.test(code))
    .map(({ code, values }) => t(code.replace("consequence.", "consequences."), { lots: values.lots }));
  return [...new Set(texts)].map((text) => <Warning key={text}>{text}</Warning>);
}

export function RecallReviewScreen(props: { prepared: RecallReview; draft: string | null; onBack(): void }) {
  const { t } = useLocale();
  const { id, review, holdings } = props.prepared;
  const signed = review.records.at(-1)?.private?.fields.recall_case as { terms: RecallTerms } | undefined;
  const reached = id ? addressees(holdings) : [];
  const hasConsumers = reached.some((holder) => holder.is_shop);
  const needsLetters = reached.some((holder) => !holder.is_shop && !holder.has_app);
  const [savesMailing, setSavesMailing] = useState(hasConsumers);
  const [savesLetters, setSavesLetters] = useState(needsLetters);
  const save = [savesLetters && "letters", savesMailing && "mailing"].filter(Boolean).join(",");
  const query = save ? { save } : undefined;
  const summary = (
    <article className="sr-card" data-testid="recall-summary">
      <h2>{t("recall.title")}</h2>
      {signed && <TermsFacts terms={signed.terms} everyLanguage />}
      {signed && <ContactWarning terms={signed.terms} />}
      {!id && <Warning>{t("recall.without-case")}</Warning>}
      <Hint>{t("recall.public")}</Hint>
      <PassportWarnings review={review} />
      {needsLetters && (
        <Checkbox
          mt={12}
          label={t("recall.letters-after")}
          checked={savesLetters}
          onChange={() => setSavesLetters(!savesLetters)}
        />
      )}
      {hasConsumers && (
        <Checkbox
          mt={12}
          label={t("after-sale.mailing-after")}
          checked={savesMailing}
          onChange={() => setSavesMailing(!savesMailing)}
        />
      )}
      <Section title={t("recall.holders")}>
        <Holders holdings={holdings} />
      </Section>
      <AffectedLots holdings={holdings} />
    </article>
  );
  const after = id ? ["recall", id] : ["goods", "recalls"];
  return <ReviewScreen {...props} {...{ review, summary, query, after }} kind={RECALL_KIND} names={{}} />;
}
