// Lets the seller dismiss the reminder about delivered goods that it does not mean to invoice.

import { useQueryClient } from "@tanstack/react-query";
import { useTranslation } from "react-i18next";
import type { OrderView } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { ButtonRow, Hint, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { idOf } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

export function InvoiceReminder({ view }: { view: OrderView }) {
  const { t } = useTranslation();
  const { party, locked } = useSession();
  const client = useQueryClient();
  const { mutate, isPending, error } = useCallMutation<"invoice-reminder-dismiss">(() => client.invalidateQueries());
  if (!view.unbilled || locked || party !== idOf(view.seller)) return null;
  const dismiss = () => mutate({ call: "invoice-reminder-dismiss", order: view.subject });
  return (
    <div className="sr-above">
      <Hint>{t("sales.unbilled")}</Hint>
      <ButtonRow>
        <SecondaryButton loading={isPending} onClick={dismiss} data-testid="dismiss-unbilled">
          {t("sales.unbilled-dismiss")}
        </SecondaryButton>
      </ButtonRow>
      {error && <ErrorBanner error={error} />}
    </div>
  );
}
