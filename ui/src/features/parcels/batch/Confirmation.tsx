// Saves the files with which the shops mark their orders as shipped.

import { Button, TextInput, type TextInputProps } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import type { ChangeEvent } from "react";
import { useCallMutation } from "../../../api/hooks";
import { ButtonRow } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFiles } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { OrderKeyQuestion } from "./OrderKey";
import { Problems } from "./Problems";

/** The carrier that was last typed on this computer. */
export function useCarrier() {
  const [carrier, setCarrier] = useLocalStorage({ key: "sealroad-parcel-carrier", defaultValue: "" });
  return [carrier, (event: ChangeEvent<HTMLInputElement>) => setCarrier(event.currentTarget.value)] as const;
}

export function CarrierInput(props: TextInputProps) {
  const { t } = useLocale();
  return (
    <TextInput
      label={t("parcel-batch.carrier")}
      placeholder={t("parcel-batch.carrier-hint")}
      maxLength={100}
      data-testid="batch-carrier"
      {...props}
    />
  );
}

export function SaveConfirmation(props: { orders: string[]; carrier: string }) {
  const { t } = useLocale();
  const write = useCallMutation<"parcels-confirmation">(({ files, questions }) => {
    if (!questions) saveFiles(files.map(({ file }) => file));
  });
  const submit = () => write.mutate({ call: "parcels-confirmation", ...props });
  const question = write.data?.questions?.[0];
  return (
    <>
      <ButtonRow>
        <Button onClick={submit} loading={write.isPending} data-testid="batch-save-confirmation">
          {t("parcel-batch.confirm-save")}
        </Button>
      </ButtonRow>
      {question && <OrderKeyQuestion {...question} onDone={submit} />}
      <ErrorBanner error={write.error} />
      <Problems problems={write.data?.problems} />
      <Problems problems={write.data?.warnings} title="parcel-batch.to-check" />
    </>
  );
}

export function Confirmation({ orders }: { orders: string[] }) {
  const [carrier, setCarrier] = useCarrier();
  return (
    <>
      <CarrierInput value={carrier} onChange={setCarrier} />
      <SaveConfirmation orders={orders} carrier={carrier} />
    </>
  );
}
