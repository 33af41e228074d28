// Shows that a shipment's whole cargo is lost, and states that it is lost or found.

import { Button, TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { useState } from "react";
import type { ShipmentView } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Banner, ButtonRow, Hint, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { DateField } from "../../../shared/form/DateField";
import { dayOrText } from "../../../shared/form/dates";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { ReviewScreen } from "../../../shared/signing/ReviewScreen";

const useLoss = (shipment: string) => useCall({ call: "cargo-loss", shipment }).data;

export function CargoLossBanner({ shipment }: { shipment: string }) {
  const { t, f } = useLocale();
  const loss = useLoss(shipment);
  if (!loss) return null;
  return (
    <Banner tone="refused" id="cargo-loss" title={t("cargo-loss.banner", { day: f.date(loss.day) })}>
      {loss.reason}
    </Banner>
  );
}

function LossDialog({ shipment, found, onClose }: { shipment: string; found: boolean; onClose(): void }) {
  const { t } = useLocale();
  const [day, setDay] = useState("");
  const [reason, setReason] = useInputState("");
  const review = useCallMutation<"review-cargo-loss">();
  const statement = found ? { found } : { day: dayOrText(day) };
  const title = t(found ? "cargo-loss.found" : "cargo-loss.lost");
  return (
    <Dialog opened onClose={onClose} title={title} size={review.data ? 820 : undefined} closeOnClickOutside={false}>
      {review.data ? (
        <ReviewScreen
          review={review.data}
          names={{}}
          kind="logistics.annotated"
          draft={null}
          after={["subject", shipment]}
          onBack={review.reset}
          onSigned={onClose}
        />
      ) : (
        <SubmitForm
          className="sr-stack"
          onSubmit={() => review.mutate({ call: "review-cargo-loss", shipment, reason, ...statement })}
        >
          {!found && (
            <>
              <Hint>{t("cargo-loss.hint")}</Hint>
              <DateField label={t("fields.day")} value={day} onChange={setDay} data-testid="loss-day" />
            </>
          )}
          <TextInput label={t("fields.reason")} value={reason} onChange={setReason} data-testid="loss-reason" />
          <ErrorBanner error={review.error} />
          <ButtonRow>
            <Button type="submit" disabled={!found && !day} loading={review.isPending} data-testid="loss-review">
              {t("containers.review")}
            </Button>
            <QuietButton onClick={onClose}>{t("forms.leave")}</QuietButton>
          </ButtonRow>
        </SubmitForm>
      )}
    </Dialog>
  );
}

export function CargoLossAction({ view }: { view: ShipmentView }) {
  const { t } = useLocale();
  const loss = useLoss(view.subject);
  // The dialog keeps its purpose while signing changes the answer.
  const [opened, setOpened] = useState<{ found: boolean }>();
  if (loss === undefined || !["packed", "under-way", "at-place"].includes(view.stage)) return null;
  const found = loss !== null;
  return (
    <WhenUnlocked>
      <Action place="more" onClick={() => setOpened({ found })} data-testid="action-cargo-loss">
        {t(found ? "cargo-loss.found" : "cargo-loss.lost")}
      </Action>
      {opened && <LossDialog shipment={view.subject} found={opened.found} onClose={() => setOpened(undefined)} />}
    </WhenUnlocked>
  );
}
