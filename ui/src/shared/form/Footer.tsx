// The buttons below a form, which stay in view: save, review, leave and discard.

import { Button, Loader } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { call } from "../../api/host";
import { QuietButton, Soft } from "../../components/Blocks";
import { FIRST_PAGES } from "../signing/exchangePages";
import type { Draft } from "./draft";
import "./footer.css";

interface FormFooterProps {
  busy: boolean;
  draft: Draft;
  mayDiscard: boolean;
  resubmits?: string;
  /** The main button may read "Cancel shipment", beside which "Cancel" would be ambiguous. */
  changesStatus?: boolean;
  /** The button that signs without a review, where the form has one. */
  save?: { label: string; run(): void };
  onReview(): void;
  onDiscarded(): void;
}

export function FormFooter(props: FormFooterProps) {
  const { busy, save, onReview, mayDiscard, draft, resubmits, onDiscarded } = props;
  const { t } = useTranslation();
  const loader = busy ? <Loader size={12} /> : null;
  return (
    <footer className="sr-form-foot sr-pinned-foot">
      {save && (
        <Button onClick={save.run} data-disabled={busy} rightSection={loader} data-testid="save">
          {save.label}
        </Button>
      )}
      <Button
        variant={save ? "default" : "filled"}
        onClick={onReview}
        // A natively disabled button would lose the focus and not regain it when the review fails.
        data-disabled={busy}
        rightSection={save ? null : loader}
        data-testid="review"
      >
        {t("forms.review")}
      </Button>
      <QuietButton onClick={() => history.back()} data-testid="leave">
        {t(props.changesStatus ? "common.back" : "forms.leave")}
      </QuietButton>
      {mayDiscard && <DiscardButton draft={draft} resubmits={resubmits} onDiscarded={onDiscarded} />}
      <Soft role="status" data-testid="draft-state">
        {draft.saved !== null ? t("forms.draft-kept") : ""}
      </Soft>
    </footer>
  );
}

function DiscardButton({ draft, resubmits, onDiscarded }: { draft: Draft; resubmits?: string; onDiscarded(): void }) {
  const { t } = useTranslation();
  const client = useQueryClient();
  const [confirming, setConfirming] = useState(false);
  const discard = async () => {
    await draft.close(async (id) => id && call({ call: "discard-draft", id }));
    // Ignore the error if it is already dismissed.
    if (resubmits) await call({ call: "aside-done", pages: FIRST_PAGES, id: resubmits }).catch(() => undefined);
    for (const name of ["drafts", "home", "session", "desks"]) client.invalidateQueries({ queryKey: [name] });
    onDiscarded();
  };
  if (!confirming) {
    return (
      <QuietButton onClick={() => setConfirming(true)} data-testid="discard">
        {t("forms.discard")}
      </QuietButton>
    );
  }
  return (
    <Button variant="light" color="red" onClick={discard} data-testid="discard-sure">
      {t(resubmits ? "forms.discard-again" : "forms.discard-sure")}
    </Button>
  );
}
