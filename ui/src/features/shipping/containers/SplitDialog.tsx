// Moves containers or a part of the packages to a new shipment.

import { Button, Checkbox, TextInput } from "@mantine/core";
import { useState } from "react";
import type { ShipmentProgress, ShipmentView } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { ButtonRow, Hint, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { parseAmount, parseWholeNumber } from "../../../shared/form/numbers";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { ReviewDialog } from "./ReviewDialog";
import { ContainerChoice } from "./StatusDialog";

const EMPTY = { packages: "", gross_grams: "", litres: "", cartons: "", number: "" };

function thousandths(text: string): number | null {
  const amount = parseAmount(text);
  return amount && amount !== "ambiguous" ? Math.round(amount.value * 10 ** (3 - amount.scale)) : null;
}

/** `1-40, 45` */
function cartonRanges(text: string): Array<[number, number]> | null {
  const ranges = text.split(/[,;，、]/).map((part) => /^\s*(\d{1,9})\s*(?:[-–~]\s*(\d{1,9})\s*)?$/.exec(part));
  return ranges.includes(null) ? null : ranges.map((range) => [Number(range?.[1]), Number(range?.[2] ?? range?.[1])]);
}

export function SplitDialog({
  view,
  progress,
  onClose,
}: {
  view: ShipmentView;
  progress: ShipmentProgress;
  onClose(): void;
}) {
  const { t, f } = useLocale();
  const all = progress.containers.flatMap((row) => row.container ?? []);
  const rolled = progress.containers.flatMap((row) => (row.rolled && row.container) || []);
  const [containers, setContainers] = useState(rolled.length < all.length ? rolled : []);
  const [texts, setTexts] = useState(EMPTY);
  const [staysBehind, setStaysBehind] = useState(false);
  const review = useCallMutation<"review-split">();
  const [title, shipment, cargo] = [t("containers.split.title"), view.subject, view.plan?.cargo];
  if (review.data) {
    return (
      <ReviewDialog
        {...{ title, shipment, onClose }}
        summary={f.list(containers)}
        review={review.data}
        onBack={review.reset}
      />
    );
  }
  const values = {
    packages: parseWholeNumber(texts.packages),
    gross_grams: thousandths(texts.gross_grams),
    litres: thousandths(texts.litres),
    cartons: cartonRanges(texts.cartons),
    number: texts.number,
  };
  const isShown = { packages: cargo, gross_grams: cargo, litres: cargo, cartons: view.packages.length, number: true };
  const fields = (Object.keys(EMPTY) as Array<keyof typeof EMPTY>).filter((name) => isShown[name]);
  const unread = fields.filter((name) => texts[name].trim() !== "" && values[name] === null);
  const input = { ...values, containers, stays_behind: staysBehind };
  return (
    <Dialog opened onClose={onClose} title={title} closeOnClickOutside={false}>
      <SubmitForm
        className="sr-container-form"
        onSubmit={() => review.mutate({ call: "review-split", shipment, input })}
      >
        <ContainerChoice all={all} chosen={containers} onChange={setContainers} />
        {fields.map((name) => (
          <TextInput
            key={name}
            label={t(`containers.split.${name}`, { total: f.number(cargo?.packages ?? 0) })}
            value={texts[name]}
            error={unread.includes(name) ? t("containers.split.unread") : review.error?.field === name}
            onChange={(event) => setTexts({ ...texts, [name]: event.currentTarget.value })}
            data-testid={`split-${name}`}
          />
        ))}
        {all.length < 2 && progress.status !== "booked" && (
          <Checkbox
            label={t("containers.split.stays-behind")}
            checked={staysBehind}
            onChange={(event) => setStaysBehind(event.currentTarget.checked)}
          />
        )}
        <Hint>{t("containers.split.hint")}</Hint>
        <ErrorBanner error={review.error} />
        <ButtonRow>
          <Button type="submit" disabled={unread.length > 0} loading={review.isPending} data-testid="split-review">
            {t("containers.review")}
          </Button>
          <QuietButton onClick={onClose}>{t("forms.leave")}</QuietButton>
        </ButtonRow>
      </SubmitForm>
      <HelpTopic page="reference/freight" />
    </Dialog>
  );
}
