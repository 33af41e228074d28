// The dialog of a bulk action: its inputs, the live preview, and the one button that signs.

import { Button, Checkbox } from "@mantine/core";
import { useDebouncedValue } from "@mantine/hooks";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useTranslation } from "react-i18next";
import type { BulkAction, BulkDraft, BulkPreview, TrainRun, UserError } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { call } from "../../../api/host";
import { FormFoot, Hint, QuietButton, Soft, SubmitForm } from "../../../components/Blocks";
import { LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { Fields } from "../../../shared/form/Fields";
import { joinParts } from "../../../shared/format/format";
import { Dialog, FieldError } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { useParts } from "../../../shared/navigation/parts";
import { concernsAmong } from "../../../shared/signing/concernWarnings";
import { useSigning } from "../../../shared/signing/signing";
import { ConcernList } from "../../goods/concerns/Concerns";
import { type ActionName, assemble, fieldsOf, initialValues, VESSEL_FIELDS } from "./actions";
import { Preview } from "./Preview";
import "./bulk.css";

/** Whom an action is for. */
type BulkTarget = { shipments: string[] } | { train: TrainRun };

interface DialogProps {
  name: ActionName;
  target: BulkTarget;
  onClose(): void;
  onSigned?(): void;
}

/** Previews are never taken from the cache, since any record may outdate them. */
function usePreview(shipments: string[], action: BulkAction | undefined) {
  return useQuery<BulkPreview, UserError>({
    queryKey: ["bulk-preview", shipments, action],
    queryFn: () => call({ call: "bulk-preview", input: { shipments, action: action as BulkAction } }),
    enabled: action !== undefined && shipments.length > 0,
    placeholderData: (before) => before,
    gcTime: 0,
  });
}

/** The preview of an action as it is typed, and the signing of exactly what that shows. */
function useBulk(props: DialogProps, draft: BulkDraft, typed: BulkAction | undefined, leftOut: string[]) {
  const { t } = useTranslation();
  const client = useQueryClient();
  const signing = useSigning();
  const text = JSON.stringify(typed ?? null);
  const [settled] = useDebouncedValue(text, 200);
  const action: BulkAction | undefined = JSON.parse(settled) ?? undefined;
  const shipments = draft.shipments.filter((one) => !leftOut.includes(one));
  const all = usePreview(draft.shipments, action);
  const chosen = usePreview(shipments, action);
  const shown = typed && action && shipments.length > 0 ? chosen.data : undefined;
  const count = shown?.lines.filter((line) => !line.passed_over).length ?? 0;
  const signer = useCallMutation<"bulk-sign">((result) => {
    const what = joinParts(t(`bulk.action.${props.name}`), t("bulk.shipments", { count: result.changed }));
    const missed = count - result.changed;
    signing.announce(joinParts(what, missed > 0 && t("bulk.passed-over", { number: missed })), result);
    client.invalidateQueries({ predicate: ({ queryKey }) => !String(queryKey[0]).startsWith("bulk-") });
    props.onClose();
    props.onSigned?.();
  });
  const isReady = count > 0 && settled === text && !chosen.isFetching && !signer.isPending;
  const sign = () => {
    if (!isReady || !action) return;
    const onError = () => client.invalidateQueries({ queryKey: ["bulk-preview"] });
    const despite_sanctions = Boolean(shown?.sanctions?.length) || undefined;
    signer.mutate(
      { call: "bulk-sign", input: { shipments, action }, fingerprint: shown?.fingerprint, despite_sanctions },
      { onError },
    );
  };
  const lines = typed && action ? all.data?.lines : undefined;
  const concerns = concernsAmong(shown?.concerns);
  return {
    lines,
    concerns,
    sanctions: shown?.sanctions ?? [],
    count,
    isReady,
    sign,
    isSigning: signer.isPending,
    error: all.error ?? signer.error ?? undefined,
  };
}

function BulkForm(props: DialogProps & { draft: BulkDraft }) {
  const { SanctionsWarnings } = useParts();
  const { t } = useTranslation();
  const { name, draft } = props;
  const [values, setValues] = useState(() => initialValues(name, draft));
  const [leftOut, setLeftOut] = useState<string[]>([]);
  const { action, problems } = assemble(name, draft, values);
  const bulk = useBulk(props, draft, action, leftOut);
  useEffect(() => document.querySelector<HTMLElement>(".sr-bulk input")?.focus(), []);
  const isMovement = name === "depart" || name === "arrive";
  const passedOver = bulk.lines?.filter((line) => line.passed_over).length ?? 0;
  return (
    <SubmitForm className="sr-bulk" onSubmit={bulk.sign} data-testid="bulk-form">
      <Hint>{t(`bulk.hint.${name}`)}</Hint>
      <Fields
        kind="bulk"
        fields={fieldsOf(name, draft, values)}
        values={values}
        problems={problems.filter((problem) => problem.code !== "required")}
        detail={null}
        me=""
        set={setValues}
      />
      {(isMovement || name in VESSEL_FIELDS) && draft.rolled_onto && (
        <Hint>{t("bulk.rolled-onto", { vessels: draft.rolled_onto.join(", ") })}</Hint>
      )}
      {name === "arrive" && (
        <Checkbox
          label={t("bulk.at-next-stop")}
          checked={values.at_next_stop === true}
          onChange={(event) => setValues({ ...values, at_next_stop: event.currentTarget.checked })}
          data-testid="field-at_next_stop"
        />
      )}
      {isMovement && (
        <Checkbox
          label={t("bulk.reported")}
          checked={values.reported === true}
          onChange={(event) => setValues({ ...values, reported: event.currentTarget.checked })}
          data-testid="field-reported"
        />
      )}
      <SanctionsWarnings effects={bulk.sanctions} />
      <ConcernList concerns={bulk.concerns} />
      {bulk.lines ? (
        <Preview lines={bulk.lines} leftOut={leftOut} setLeftOut={setLeftOut} />
      ) : (
        <div className="sr-bulk-preview sr-bulk-waiting">{!action && <Soft>{t("bulk.fill-in")}</Soft>}</div>
      )}
      <FieldError error={bulk.error} />
      <FormFoot>
        <Button type="submit" disabled={!bulk.isReady} loading={bulk.isSigning} data-testid="bulk-confirm">
          {t("bulk.confirm", { count: bulk.lines ? bulk.count : draft.shipments.length })}
        </Button>
        <QuietButton onClick={props.onClose}>{t("common.close")}</QuietButton>
        <Soft role="status">{passedOver > 0 && t("bulk.passed-over", { number: passedOver })}</Soft>
      </FormFoot>
    </SubmitForm>
  );
}

export function BulkDialog(props: DialogProps) {
  const { t } = useTranslation();
  // The shipments stay those for which the dialog was opened, whatever happens to the list behind it.
  const [target] = useState(props.target);
  const draft = useQuery<BulkDraft, UserError>({
    queryKey: ["bulk-draft", target],
    queryFn: () => call({ call: "bulk-draft", ...target }),
    gcTime: 0,
    staleTime: Number.POSITIVE_INFINITY,
  });
  const title = joinParts(t(`bulk.action.${props.name}`), "train" in target && target.train.conveyance);
  return (
    <Dialog opened onClose={props.onClose} title={title} size={920} closeOnClickOutside={false}>
      {draft.data ? <BulkForm {...props} draft={draft.data} /> : draft.isPending && <LoadingSkeleton lines={6} />}
      <FieldError error={draft.error ?? undefined} />
      <HelpTopic page={props.name === "freight" ? "reference/freight" : "tracking"} />
    </Dialog>
  );
}
