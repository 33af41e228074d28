// Renews an expiring mandate. Granting it again with only a later expiry extends the same mandate.

import { Button } from "@mantine/core";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import type { KeyLine } from "../../../../api/generated";
import { useCall, useCallMutation } from "../../../../api/hooks";
import { FormFoot, PageFrame, PageHead, QuietButton, SubmitForm } from "../../../../components/Blocks";
import { ErrorBanner, QueryStatus } from "../../../../shared/errors/CallStatus";
import { assembleBody } from "../../../../shared/form/assemble";
import { Fields } from "../../../../shared/form/Fields";
import type { Field, FormValues } from "../../../../shared/form/spec";
import { navigate } from "../../../../shared/navigation/route";
import { buildPayload } from "../../../../shared/records/payload";
import { ReviewScreen } from "../../../../shared/signing/ReviewScreen";

const EXPIRY_FIELDS: Field[] = [{ path: "until", type: "time", optional: true, endOfDay: true }];

function RenewForm(props: { line: KeyLine }) {
  const { t } = useTranslation();
  const { key, label, holder, kinds } = props.line;
  const [values, setValues] = useState<FormValues>({});
  const [submitted, setSubmitted] = useState(false);
  const mutation = useCallMutation<"review">();
  const assembled = assembleBody(EXPIRY_FIELDS, values);
  const submit = () => {
    setSubmitted(true);
    if (assembled.problems.length) return;
    const granted = { key, label, holder, kinds, until: assembled.body.until };
    mutation.mutate({ call: "review", payloads: [buildPayload("parties.mandate-granted", granted)] });
  };
  if (mutation.data) {
    return (
      <ReviewScreen
        review={mutation.data}
        names={{}}
        kind="parties.mandate-granted"
        draft={null}
        after={["keys"]}
        onBack={() => mutation.reset()}
      />
    );
  }
  return (
    <SubmitForm onSubmit={submit} data-testid="renew">
      <PageHead title={t("keyring.renew-title", { label })} subtitle={t("keyring.renew-why")} />
      <ErrorBanner error={mutation.error} />
      <div className="sr-recover">
        <Fields
          kind="parties.mandate-granted"
          fields={EXPIRY_FIELDS}
          values={values}
          problems={submitted ? assembled.problems : []}
          detail={null}
          me=""
          set={setValues}
        />
      </div>
      <FormFoot>
        <Button type="submit" loading={mutation.isPending} data-testid="renew-review">
          {t("forms.review")}
        </Button>
        <QuietButton onClick={() => navigate(["keys"])}>{t("common.back")}</QuietButton>
      </FormFoot>
    </SubmitForm>
  );
}

export function RenewPage(props: { publicKey: string }) {
  const { t } = useTranslation();
  const keys = useCall({ call: "keys" });
  const found = keys.data?.keys.find((key) => key.key === props.publicKey && key.holder !== null);
  return (
    <PageFrame layout="narrow">
      <QueryStatus query={keys} />
      {found && <RenewForm line={found} />}
      {keys.data && !found && <p>{t("keyring.none")}</p>}
    </PageFrame>
  );
}
