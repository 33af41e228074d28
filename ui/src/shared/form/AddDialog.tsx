// Adds a partner or product from within another form.

import { Button } from "@mantine/core";
import { useContext, useRef, useState } from "react";
import { asUserError } from "../../api/errors";
import type { Row, UserError } from "../../api/generated";
import { call } from "../../api/host";
import { ErrorBanner } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { Dialog } from "../inputs/controls";
import { revealUnpicked } from "../inputs/SearchSelect";
import { useParts } from "../navigation/parts";
import { type Body, buildPayload } from "../records/payload";
import { FormsContext } from "../records/RecordBody";
import { useSigning } from "../signing/signing";
import { assembleBody } from "./assemble";
import { Fields } from "./Fields";
import type { FormValues } from "./spec";

const KINDS = { partner: "parties.partner-named", product: "supply-chain.product-defined" };

interface AddDialogProps {
  type: keyof typeof KINDS;
  values: FormValues;
  onAdded(row: Row, body: Body): void;
  onClose(): void;
}

export function AddDialog({ type, ...props }: AddDialogProps) {
  const { SimilarPartners } = useParts();
  const { t } = useLocale();
  const kind = KINDS[type];
  const signing = useSigning();
  const fields = useContext(FormsContext).find((form) => form.kind === kind)?.fields ?? [];
  const [values, setValues] = useState(props.values);
  const [problems, setProblems] = useState<UserError[]>([]);
  const [busy, setBusy] = useState(false);
  const add = async (body: Body): Promise<UserError[]> => {
    const { review, records, problems } = await call({
      call: "review",
      payloads: [buildPayload(kind, body)],
    });
    const added = records[0]?.subjects.find((row) => row.type === type);
    if (problems.length > 0 || !added) return problems;
    await signing.sign({ review, draft: null, kind, count: 1 });
    props.onClose();
    props.onAdded(added, body);
    return [];
  };
  const box = useRef<HTMLDivElement>(null);
  const save = async () => {
    if (revealUnpicked(box.current)) return;
    const assembled = assembleBody(fields, values);
    setBusy(true);
    setProblems(
      assembled.problems.length ? assembled.problems : await add(assembled.body).catch((error) => [asUserError(error)]),
    );
    setBusy(false);
  };
  const chooseStored = (row: Row) => {
    props.onClose();
    props.onAdded(row, { profile: { name: row.name } } as Body);
  };
  const general = problems.find((problem) => !problem.field);
  return (
    <Dialog opened size="xl" title={t(`actions.${kind}`)} onClose={props.onClose}>
      <div ref={box} data-testid={`new-${type}`}>
        <ErrorBanner error={general} />
        <Fields kind={kind} fields={fields} values={values} problems={problems} detail={null} me="" set={setValues} />
        <SimilarPartners profile={values.profile} action={{ label: t("parties.similar.use"), run: chooseStored }} />
        <Button mt={16} onClick={save} loading={busy} data-testid={`save-${type}`}>
          {t("forms.save")}
        </Button>
      </div>
    </Dialog>
  );
}
