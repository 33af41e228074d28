// The dialog that sets or removes our limit for a firm.

import { Button } from "@mantine/core";
import { IconAlertTriangle } from "@tabler/icons-react";
import { useState } from "react";
import type { LendingExposure, Money, PartyRef, UserError } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Hint, SubmitForm, UnfoldButton } from "../../../components/Blocks";
import { Chip } from "../../../components/Chip";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { assembleBody } from "../../../shared/form/assemble";
import { Fields } from "../../../shared/form/Fields";
import type { Field, FormValues } from "../../../shared/form/spec";
import { idOf, useLocale } from "../../../shared/format/format";
import { type MoneyInput, toMoneyInput } from "../../../shared/format/money";
import { Dialog } from "../../../shared/inputs/controls";

const FIRM: Field = { path: "firm", type: "who", label: "lending.columns.firm", wide: true };
const AMOUNT: Field = { path: "amount", type: "money", label: "lending.columns.limit", wide: true };

function valuesOf({ firm, currency, limit }: LendingExposure): FormValues {
  const amount = limit === null ? { text: "", currency } : toMoneyInput({ amount: limit, currency });
  return { firm: idOf(firm.id), amount };
}

/** Without `exposure`, the user chooses the firm. */
export function LimitDialog({ exposure, onClose }: { exposure?: LendingExposure; onClose(): void }) {
  const { t, f } = useLocale();
  const [values, setValues] = useState<FormValues>(exposure ? valuesOf(exposure) : {});
  const [problems, setProblems] = useState<UserError[]>([]);
  const save = useRefreshingMutation<"lending-limit-save">();
  const amount = { ...AMOUNT, optional: exposure !== undefined };
  const submit = () => {
    const { body, problems } = assembleBody([FIRM, amount], values);
    setProblems(problems);
    if (problems.length > 0) return;
    const limit = {
      currency: (values.amount as MoneyInput).currency,
      amount: null,
      ...(body.amount as Partial<Money>),
    };
    save.mutate({ call: "lending-limit-save", firm: body.firm as PartyRef, ...limit }, { onSuccess: onClose });
  };
  const title = exposure ? t("lending.change-limit", { name: f.local(exposure.firm.name) }) : t("lending.set-limit");
  const fields = exposure ? [amount] : [FIRM, amount];
  return (
    <Dialog opened title={title} onClose={onClose}>
      <SubmitForm onSubmit={submit} className="sr-stack">
        <ErrorBanner error={save.error} />
        <Fields {...{ fields, values, problems }} kind="" detail={null} me="" set={setValues} />
        <Hint>{t("lending.limit-why")}</Hint>
        <Button type="submit" loading={save.isPending} data-testid="save-limit">
          {t("forms.save")}
        </Button>
      </SubmitForm>
    </Dialog>
  );
}

/** Warns of an exposure without a limit to a firm that has one in another currency, since nothing is converted. */
export function UncoveredChip({ exposure, all }: { exposure: LendingExposure; all: LendingExposure[] }) {
  const { t, f } = useLocale();
  const limited = all.filter((one) => one.limit !== null && idOf(one.firm.id) === idOf(exposure.firm.id));
  if (exposure.limit !== null || limited.length === 0) return null;
  return (
    <Chip tone="late" icon={IconAlertTriangle} id="uncovered">
      {t("lending.uncovered", { currencies: f.list(limited.map((one) => one.currency)) })}
    </Chip>
  );
}

/** A limit as a button that changes it. */
export function LimitButton({ exposure }: { exposure: LendingExposure }) {
  const { t, f } = useLocale();
  const [isOpen, setOpen] = useState(false);
  const { limit, currency, firm } = exposure;
  const title = t("lending.change-limit", { name: f.local(firm.name) });
  return (
    <>
      <UnfoldButton onClick={() => setOpen(true)} title={title} data-testid="limit">
        {limit === null ? t("lending.set-limit") : f.money({ amount: limit, currency })}
      </UnfoldButton>
      {isOpen && <LimitDialog exposure={exposure} onClose={() => setOpen(false)} />}
    </>
  );
}
