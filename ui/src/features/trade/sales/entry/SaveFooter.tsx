// The foot of a form that is saved and signed in one step: errors without a field, and the buttons.

import { Button } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { useTranslation } from "react-i18next";
import type { Call, UserError } from "../../../../api/generated";
import { call } from "../../../../api/host";
import { QuietButton } from "../../../../components/Blocks";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import type { Draft } from "../../../../shared/form/draft";
import { replaceRoute } from "../../../../shared/navigation/route";
import "../../../../shared/form/footer.css";

/** Sends a call, if any, then deletes the draft and opens another page. */
export function useSaveAndLeave(draft: Draft, path: string[]): (request?: Call) => Promise<UserError[]> {
  const client = useQueryClient();
  return async (request) => {
    await draft.close(async (id) => {
      if (request) await call(request);
      if (id) await call({ call: "discard-draft", id });
    });
    await client.invalidateQueries();
    replaceRoute(path);
    return [];
  };
}

interface SaveFooterProps {
  busy: boolean;
  refused: UserError[];
  onSave(): void;
  onDiscard(): void;
  children?: ReactNode;
}

export function SaveFooter(props: SaveFooterProps) {
  const { t } = useTranslation();
  return (
    <>
      <ErrorBanner error={props.refused[0]} />
      <footer className="sr-form-foot sr-pinned-foot">
        <Button onClick={props.onSave} data-disabled={props.busy} data-testid="save">
          {t("forms.save")}
        </Button>
        <QuietButton onClick={props.onDiscard} data-testid="discard">
          {t("sales.discard")}
        </QuietButton>
        {props.children}
      </footer>
    </>
  );
}
