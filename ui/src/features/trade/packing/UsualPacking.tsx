// Shows and edits how a product is usually packed. Shipments propose their cartons from it.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { ProductView, UserError, UsualPacking } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Facts, QuietButton, SecondaryButton, SubmitForm } from "../../../components/Blocks";
import { OptionalSection } from "../../../components/OptionalSection";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { ChangedMeanwhile, useConcurrentEdits } from "../../../shared/form/ConcurrentEdits";
import { Fields } from "../../../shared/form/Fields";
import { decimalToInput, sizeText } from "../../../shared/form/numbers";
import type { Field, FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { cellReader, gramsText, readAmount, readGrams, readSize } from "./cartonCells";

/** The measures of one carton. */
export const CARTON_FIELDS: Field[] = ["per_carton", "net_grams", "gross_grams", "size"].map((path) => ({
  path,
  type: "text",
  label: `packing.carton.${path}`,
  optional: true,
  folds: "never",
}));
const FIELDS = CARTON_FIELDS.map((field) => ({ ...field, optional: field.path !== "per_carton" }));

function PackingEditor({ view, usual, close }: { view: ProductView; usual?: UsualPacking | null; close(): void }) {
  const { t } = useLocale();
  const save = useRefreshingMutation<"set-usual-packing">();
  const [unread, setUnread] = useState<UserError[]>([]);
  const stored = {
    per_carton: usual ? decimalToInput(usual.per_carton.value, usual.per_carton.scale) : "",
    net_grams: gramsText(usual?.net_grams),
    gross_grams: gramsText(usual?.gross_grams),
    size: sizeText(usual?.size),
  };
  const [values, setValues] = useState<FormValues>(stored);
  const conflicts = useConcurrentEdits(stored, { values, setValues, busy: save.isPending });
  const submit = () => {
    const problems: UserError[] = [];
    const read = cellReader(problems);
    const each = read("per_carton", values.per_carton, (text) => readAmount(text, view.unit));
    const measures = {
      net_grams: read("net_grams", values.net_grams, readGrams),
      gross_grams: read("gross_grams", values.gross_grams, readGrams),
      size: read("size", values.size, readSize),
    };
    setUnread(each ? problems : [...problems, { code: "required", field: "per_carton", values: {}, retry: false }]);
    if (!each || problems.length > 0) return;
    const packing = { per_carton: { ...each, unit: view.unit }, ...measures };
    save.mutate({ call: "set-usual-packing", product: view.subject, packing }, { onSuccess: close });
  };
  const isAtField = FIELDS.some(({ path }) => path === save.error?.field);
  const problems = save.error && isAtField ? [...unread, save.error] : unread;
  return (
    <SubmitForm onSubmit={submit}>
      <Fields kind="packing" fields={FIELDS} {...{ values, problems }} detail={null} me="" set={setValues} />
      <ChangedMeanwhile conflicts={conflicts} />
      <ErrorBanner error={isAtField ? null : save.error} />
      <ButtonRow style={{ marginTop: 12 }}>
        <Button type="submit" loading={save.isPending} data-testid="usual-packing-save">
          {t("forms.save")}
        </Button>
        <QuietButton onClick={close}>{t("common.close")}</QuietButton>
      </ButtonRow>
    </SubmitForm>
  );
}

export function UsualPackingSection({ view }: { view: ProductView }) {
  const { t, f } = useLocale();
  const isOurs = useSession().party === view.owner;
  const [editing, setEditing] = useState(false);
  const query = useCall({ call: "usual-packing", product: view.subject }, { enabled: isOurs });
  if (!isOurs || !query.isSuccess) return null;
  const usual = query.data;
  const edit = (
    <WhenUnlocked>
      <SecondaryButton onClick={() => setEditing(true)} data-testid="usual-packing-edit">
        {t("packing.usual-edit")}
      </SecondaryButton>
    </WhenUnlocked>
  );
  return (
    <OptionalSection
      key={view.subject}
      isEmpty={!usual}
      title={t("packing.usual")}
      id="usual-packing"
      actions={!editing && edit}
    >
      {editing && <PackingEditor view={view} usual={usual} close={() => setEditing(false)} />}
      {!editing && usual && (
        <Facts
          items={[
            [t("packing.carton.per_carton"), f.quantity(usual.per_carton)],
            [t("packing.carton.net_grams"), gramsText(usual.net_grams)],
            [t("packing.carton.gross_grams"), gramsText(usual.gross_grams)],
            [t("packing.carton.size"), sizeText(usual.size)],
          ]}
        />
      )}
    </OptionalSection>
  );
}
