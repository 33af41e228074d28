// A case's MRN, with the field to record it, and the importer's EORI number.

import { Button, TextInput } from "@mantine/core";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Facts, Mono, SubmitForm, UnfoldButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format";

interface NumbersProps {
  id: string;
  mrn: string | null | undefined;
  eori: string | null | undefined;
  editable: boolean;
}

function Mrn({ id, mrn, editable }: NumbersProps) {
  const { t } = useLocale();
  const [typed, setTyped] = useState<string | null>(null);
  const save = useRefreshingMutation<"mrn-save">();
  if (typed === null)
    return (
      <span className="sr-line sr-mrn-shown">
        {mrn && <Mono data-testid="mrn">{mrn}</Mono>}
        {editable && (
          <UnfoldButton onClick={() => setTyped(mrn ?? "")} data-testid="mrn-record">
            {t(mrn ? "risk.mrn.change" : "risk.mrn.record")}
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
        aria-label={t("risk.columns.mrn")}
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
        [t("risk.columns.mrn"), (props.mrn || props.editable) && <Mrn key={props.id} {...props} />],
        [t("risk.columns.eori"), props.eori && <Mono key="eori">{props.eori}</Mono>],
      ]}
    />
  );
}

export function FilingNumbers(props: Omit<NumbersProps, "mrn">) {
  const mrn = useCall({ call: "filing-mrn", filing: props.id });
  return <CaseNumbers {...props} mrn={mrn.data} />;
}
