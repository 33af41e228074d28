// A dialog whose fields become one call that signs, with each error beside its field.

import { Button } from "@mantine/core";
import { type ReactNode, useState } from "react";
import type { Call, Detail, UserError } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { ChangedMeanwhile, useConcurrentEdits } from "../../../shared/form/ConcurrentEdits";
import { parseDate } from "../../../shared/form/dates";
import { Fields } from "../../../shared/form/Fields";
import * as numbers from "../../../shared/form/numbers";
import type { Field, FormValues } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";

type SigningCall = "conformity-change" | "supplier-claim-save" | "ticket-save";
export type Entry = Extract<Call, { call: SigningCall }>;

/** Reads typed values, and notes those that are missing or unreadable. An empty optional one is null. */
export class Reader {
  constructor(
    private readonly fields: Field[],
    private readonly values: FormValues,
    readonly problems: UserError[] = [],
    private readonly prefix = "",
  ) {}

  private fail(path: string, code: string, values = {}): null {
    this.problems.push({ code, field: this.prefix + path, values, retry: false });
    return null;
  }

  text(path: string): string | null {
    const text = String(this.values[path] ?? "").trim();
    if (text) return text;
    return this.fields.some((field) => field.path === path && !field.optional) ? this.fail(path, "required") : null;
  }

  day(path: string): string | null {
    const text = this.text(path);
    if (text === null) return null;
    const day = parseDate(text)?.day;
    return day && day >= "2000" ? day : this.fail(path, "not-a-day");
  }

  count(path: string): number | null {
    const text = this.text(path);
    if (text === null) return null;
    const count = numbers.parseWholeNumber(text);
    return count !== null && count < 65_536 ? count : this.fail(path, "not-a-count");
  }

  /** `isSmall`: it cannot be in the thousands, so `1.875` has one reading. */
  decimal(path: string, isSmall = true): string | null {
    const text = this.text(path);
    if (text === null) return null;
    const amount = isSmall ? numbers.parseDecimal(text) : numbers.parseAmount(text);
    if (amount === "ambiguous") return this.fail(path, "ambiguous-number", numbers.ambiguousNumberError(text).values);
    if (!amount) return this.fail(path, "not-a-number");
    const digits = String(amount.value).padStart(amount.scale + 1, "0");
    return amount.scale ? `${digits.slice(0, -amount.scale)}.${digits.slice(-amount.scale)}` : digits;
  }

  rows(path: string): Reader[] {
    const fields = this.fields.find((field) => field.path === path)?.fields ?? [];
    const rows = (this.values[path] ?? []) as FormValues[];
    return rows.map((row, n) => new Reader(fields, row, this.problems, `${path}.${n}.`));
  }
}

/** Fields whose labels are `PREFIX.PATH`. */
export const labelled = (prefix: string, fields: Field[]): Field[] =>
  fields.map((field) => ({ label: `${prefix}.${field.path}`, ...field }));

interface EntryDialogProps {
  title: string;
  hint?: string;
  fields: Field[];
  initial: FormValues;
  detail?: Detail;
  entry(read: Reader, values: FormValues): Entry;
  /** Withdraws what is being edited. */
  withdrawal?: Entry;
  children?: ReactNode;
  close(): void;
}

export function EntryDialog({ fields, withdrawal, close, ...props }: EntryDialogProps) {
  const { t } = useLocale();
  const save = useRefreshingMutation<SigningCall>();
  const [values, set] = useState(props.initial);
  const conflicts = useConcurrentEdits(props.initial, { values, setValues: set, busy: save.isPending });
  const [unread, setUnread] = useState<UserError[]>([]);
  const [confirming, setConfirming] = useState(false);
  const sign = (entry: Entry) => !save.isPending && save.mutate(entry, { onSuccess: close });
  const submit = () => {
    const reader = new Reader(fields, values);
    const entry = props.entry(reader, values);
    setUnread(reader.problems);
    if (reader.problems.length === 0) sign(entry);
  };
  const isAtField = fields.some(({ path }) => path === save.error?.field?.split(".")[0]);
  const problems = save.error && isAtField ? [...unread, save.error] : unread;
  return (
    <Dialog opened onClose={close} title={props.title} size={720} closeOnClickOutside={false}>
      <SubmitForm className="sr-stack" onSubmit={submit} noValidate>
        <Fields kind="entry" {...{ fields, values, problems, set }} detail={props.detail ?? null} me="" />
        {props.children}
        {props.hint && <Hint>{props.hint}</Hint>}
        <ChangedMeanwhile conflicts={conflicts} />
        <ErrorBanner error={isAtField ? null : save.error} />
        <ButtonRow>
          <Button type="submit" loading={save.isPending} data-testid="entry-save">
            {t("forms.save")}
          </Button>
          <QuietButton onClick={close}>{t("common.close")}</QuietButton>
          {withdrawal && (
            <QuietButton
              onClick={() => (confirming ? sign(withdrawal) : setConfirming(true))}
              data-testid="entry-withdraw"
            >
              {t(confirming ? "conformity.withdraw-sure" : "conformity.withdraw")}
            </QuietButton>
          )}
        </ButtonRow>
      </SubmitForm>
      <HelpTopic page="reference/goods" />
    </Dialog>
  );
}
