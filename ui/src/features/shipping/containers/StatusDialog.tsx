// Enters the status, vessel or ETA of containers by hand, or corrects or removes a line of their history.

import { DateField } from "../../../shared/form/DateField";
import { Concerns } from "../../goods/concerns/Concerns";
import "./containers.css";
import { Button, Checkbox, NativeSelect, TextInput } from "@mantine/core";
import { useState } from "react";
import type { ContainerEvent, StatusKind } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, QuietButton, SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { formatTimeInput } from "../../../shared/form/assemble";
import { parseDate } from "../../../shared/form/dates";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { useSigning } from "../../../shared/signing/signing";
import { ReviewDialog } from "./ReviewDialog";
import { useStatusText } from "./statusText";

const KINDS: StatusKind[] = [
  "rolled",
  "empty-picked-up",
  "gate-in",
  "loaded",
  "departed",
  "arrived",
  "discharged",
  "available",
  "gate-out",
  "delivered",
  "returned",
  "empty-returned",
  "held",
  "released",
  "carrier-held",
  "carrier-released",
  "last-free-day",
];
const FIELDS = ["time", "place", "conveyance", "eta"] as const;
type Texts = Record<(typeof FIELDS)[number] | "kind", string>;

interface Props {
  shipment: string;
  container: string | null;
  kind?: StatusKind;
  /** Only the ETA is asked for. */
  isEtaOnly?: boolean;
  /** The line to correct or remove. */
  wrong?: ContainerEvent;
  onClose(): void;
}

/** The core applies the zone of the place, and names a text that is no date. */
function localTime(text: string): string {
  const date = parseDate(text);
  return date ? `${date.day}${date.clock ? `T${date.clock}:00${date.zone ?? ""}` : ""}` : text;
}

function initialTexts({ kind, wrong }: Props): Texts {
  const time = wrong ? formatTimeInput(wrong.at.time, wrong.at.zone) : "";
  return {
    kind: wrong?.kind ?? kind ?? "",
    time: time.replace(" 23:59", ""),
    place: wrong?.place?.name ?? "",
    conveyance: wrong?.conveyance ?? "",
    eta: "",
  };
}

export function ContainerChoice(props: { all: string[]; chosen: string[]; onChange(chosen: string[]): void }) {
  const { t } = useLocale();
  if (props.all.length < 2) return null;
  return (
    <Checkbox.Group label={t("containers.title")} value={props.chosen} onChange={props.onChange}>
      <div className="sr-container-choice">
        {props.all.map((number) => (
          <Checkbox key={number} value={number} label={number} />
        ))}
      </div>
    </Checkbox.Group>
  );
}

function StatusFields({ texts, isEtaOnly, set }: { texts: Texts; isEtaOnly?: boolean; set(texts: Texts): void }) {
  const { t } = useLocale();
  const kinds = [...new Set(["", ...KINDS, texts.kind])];
  const example = t("forms.day-hint");
  const hints = {
    time: texts.kind === "last-free-day" ? example : t("containers.now"),
    place: texts.kind === "arrived" ? "" : t("containers.usual-place"),
    conveyance: "",
    eta: example,
  };
  const label = (kind: string) =>
    kind === "gate-out"
      ? t("containers.status.picked-up")
      : kind
        ? t(`tracking.kinds.${kind}`)
        : t("containers.same-status");
  const input = (name: (typeof FIELDS)[number]) => {
    const props = {
      label: t(`containers.head.${name === "conveyance" && texts.kind === "rolled" ? "new-vessel" : name}`),
      placeholder: hints[name],
      maxLength: 60,
      value: texts[name],
      "data-testid": `status-${name}`,
      "data-autofocus": isEtaOnly,
    };
    const enter = (text: string) => set({ ...texts, [name]: text });
    if (name === "time" || name === "eta") return <DateField key={name} {...props} onChange={enter} />;
    return <TextInput key={name} {...props} onChange={(event) => enter(event.currentTarget.value)} />;
  };
  if (isEtaOnly) return input("eta");
  return (
    <>
      <NativeSelect
        label={t("containers.head.status")}
        data={kinds.map((value) => ({ value, label: label(value) }))}
        value={texts.kind}
        onChange={(event) => set({ ...texts, kind: event.currentTarget.value })}
        data-testid="status-kind"
        data-autofocus
      />
      {FIELDS.slice(texts.kind ? 0 : 2).map(input)}
    </>
  );
}

export function StatusDialog(props: Props) {
  const { shipment, container, wrong, isEtaOnly, onClose } = props;
  const { t, f } = useLocale();
  const describe = useStatusText();
  const signing = useSigning();
  const [texts, setTexts] = useState(() => initialTexts(props));
  const [chosen, setChosen] = useState(container ? [container] : []);
  const all = useCall({ call: "shipment-progress", shipment }).data?.containers.flatMap((row) => row.container ?? []);
  const review = useCallMutation<"review-status">();
  const sign = useRefreshingMutation<"sign">();
  const title = t(wrong ? "containers.correct" : isEtaOnly ? "containers.enter-eta" : "containers.enter");
  const removes = wrong?.id ?? undefined;
  const signAtOnce = (id: string) =>
    sign.mutate(
      { call: "sign", review: id, draft: null },
      {
        onSuccess(signed) {
          signing.announce(t("containers.head.status"), signed);
          onClose();
        },
      },
    );
  const submit = () => {
    const kind = (texts.kind || null) as StatusKind | null;
    const entry = { ...texts, kind, containers: chosen, time: localTime(texts.time), eta: localTime(texts.eta) };
    review.mutate(
      { call: "review-status", shipment, entry, removes },
      { onSuccess: (reply) => !wrong && signAtOnce(reply.review) },
    );
  };
  if (wrong && review.data) {
    const summary = joinParts(wrong.container, describe(wrong), f.when(wrong.at));
    return <ReviewDialog {...{ title, summary, shipment, onClose }} review={review.data} onBack={review.reset} />;
  }
  const isEmpty = !(texts.kind || texts.conveyance || texts.eta) || (container !== null && chosen.length === 0);
  return (
    <Dialog opened onClose={onClose} title={title} closeOnClickOutside={false}>
      <SubmitForm className="sr-container-form" onSubmit={submit}>
        <ContainerChoice all={all ?? []} chosen={chosen} onChange={setChosen} />
        <StatusFields texts={texts} isEtaOnly={isEtaOnly} set={setTexts} />
        {texts.kind === "delivered" && <Concerns subject={shipment} />}
        <ErrorBanner error={review.error ?? sign.error} />
        <ButtonRow>
          <Button
            type="submit"
            disabled={isEmpty}
            loading={review.isPending || sign.isPending}
            data-testid="status-save"
          >
            {t(wrong ? "containers.review" : "review.sign_one")}
          </Button>
          {wrong && (
            <SecondaryButton
              onClick={() => review.mutate({ call: "review-status", shipment, removes })}
              data-testid="status-remove"
            >
              {t("containers.remove")}
            </SecondaryButton>
          )}
          <QuietButton onClick={onClose}>{t("forms.leave")}</QuietButton>
        </ButtonRow>
      </SubmitForm>
      <HelpTopic page="reference/freight" />
    </Dialog>
  );
}
