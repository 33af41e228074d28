// Discards a draft from Home, since its form may no longer open.

import { Button } from "@mantine/core";
import { useState } from "react";
import { useRefreshingMutation } from "../../../api/hooks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";

export function DiscardDraft({ id }: { id: string }) {
  const { t } = useLocale();
  const [isAsked, setAsked] = useState(false);
  const discard = useRefreshingMutation<"discard-draft">();
  return (
    <div className="sr-todo-action">
      <Button
        size="compact-sm"
        variant={isAsked ? "light" : "default"}
        color={isAsked ? "red" : undefined}
        onBlur={() => setAsked(false)}
        // The second click of a double click confirms nothing.
        onClick={({ detail }) =>
          isAsked && detail < 2 ? discard.mutate({ call: "discard-draft", id }) : setAsked(true)
        }
      >
        {t(isAsked ? "forms.discard-sure" : "forms.discard")}
      </Button>
      <ErrorBanner error={discard.error} />
    </div>
  );
}
