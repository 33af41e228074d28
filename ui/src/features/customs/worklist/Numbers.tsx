// A case's MRN, with the field to record it, and the importer's EORI number.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Facts, Mono, SubmitForm, UnfoldButton } from "../../../components/Blocks";
import type { FormContext } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";

interface NumbersProps {
  id: string;
  mrn: string | null | undefined;
  eori: string | null | undefined;
  editable: boolean;
  /** China's customs assign a declaration number instead of an MRN. */
  isChinese?: boolean;
}

function Mrn({ isChinese, id, mrn, editable }: NumbersProps) {
  const { t } = useLocale();
  const [typed, setTyped] = useState<string | null>(null);
  const recordLabel = isChinese ? "risk.china-number.record" : "risk.mrn.record";
  const save = useRefreshingMutation<"mrn-save">();
  if (typed === null)
    return (
      <span className="sr-line sr-mrn-shown">
        {mrn && <Mono data-testid="mrn">{mrn}</Mono>}
        {editable && (
          <UnfoldButton onClick={() => setTyped(mrn ?? "")} data-testid="mrn-record">
            {t(mrn ? "risk.mrn.change" : recordLabel)}
          </UnfoldButton>
        )}
      </span>
    );
  const submit = () => save.mutate({ call: "mrn-save", id, mrn: typed }, { onSuccess: () => setTyped(null) });
  return (
    <SubmitForm className="sr-mrn" onSubmit={submit}>
      <TextInput
        size="xs"
        autoFocus
        aria-label={t(isChinese ? "risk.china-number.name" : "risk.columns.mrn")}
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
        error={save.error && errorMessage(t, save.error)}
        data-testid="field-mrn"
      />
      <Button type="submit" size="xs" loading={save.isPending} data-testid="mrn-save">
        {t("risk.mrn.save")}
      </Button>
    </SubmitForm>
  );
}

export function CaseNumbers(props: NumbersProps) {
  const { t } = useLocale();
  return (
    <Facts
      items={[
        [
          t(props.isChinese ? "risk.china-number.name" : "risk.columns.mrn"),
          (props.mrn || props.editable) && <Mrn key={props.id} {...props} />,
        ],
        [t("risk.columns.eori"), props.eori && <Mono key="eori">{props.eori}</Mono>],
      ]}
    />
  );
}

export function FilingNumbers(props: Omit<NumbersProps, "mrn">) {
  const mrn = useCall({ call: "filing-mrn", filing: props.id });
  return <CaseNumbers {...props} mrn={mrn.data} />;
}

/** The MRN in the form of a decision. It is a record of its own, and is saved when the field is left. */
export function DecisionMrn({ from }: { from: FormContext }) {
  const { t } = useLocale();
  const id = from.detail?.row.subject ?? "";
  const saved = useCall({ call: "filing-mrn", filing: id }, { enabled: id !== "" }).data ?? "";
  const [typed, setTyped] = useState<string | null>(null);
  const save = useRefreshingMutation<"mrn-save">();
  const leave = () => {
    if (typed?.trim() && typed !== saved)
      save.mutate({ call: "mrn-save", id, mrn: typed }, { onSuccess: () => setTyped(null) });
  };
  return (
    <TextInput
      mt={16}
      label={t("risk.columns.mrn")}
      description={t("risk.mrn.saved-at-once")}
      value={typed ?? saved}
      onChange={(event) => setTyped(event.currentTarget.value)}
      onBlur={leave}
      error={save.error && errorMessage(t, save.error)}
      data-testid="field-mrn"
    />
  );
}
