// Shows which validators have stored our sealed mail, and lets an operator set the quota of its own mailbox.

import { Button, TextInput } from "@mantine/core";
import { useInputState } from "@mantine/hooks";
import { errorMessage } from "../../../api/errors";
import type { OwnMailbox } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import { Hint, PlainList, Section, SubmitForm } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

/** Polling interval in milliseconds. */
const POLL_INTERVAL_MS = 3_000;

function QuotaForm({ own }: { own: OwnMailbox }) {
  const { t, f } = useLocale();
  const [typed, setTyped] = useInputState(String(own.quota_mib));
  const mutation = useRefreshingMutation<"mailbox-quota">();
  const isValid = /^\d{1,9}$/.test(typed.trim());
  const failure = mutation.isError ? errorMessage(t, mutation.error) : undefined;
  const save = () => {
    if (isValid) mutation.mutate({ call: "mailbox-quota", mib: Number(typed) });
  };
  return (
    <SubmitForm className="sr-exchange-form" onSubmit={save} noValidate>
      <TextInput
        label={t("mailbox.quota")}
        description={t("mailbox.used", { used: f.number(own.used_mib) })}
        inputMode="numeric"
        value={typed}
        error={isValid ? failure : t("mailbox.quota-invalid")}
        onChange={setTyped}
        data-testid="mailbox-quota"
      />
      <Button
        type="submit"
        size="sm"
        variant="default"
        disabled={Number(typed) === own.quota_mib}
        loading={mutation.isPending}
        data-testid="mailbox-quota-save"
      >
        {t("mailbox.quota-save")}
      </Button>
    </SubmitForm>
  );
}

export function MailboxSection() {
  const { t } = useLocale();
  const page = useCall({ call: "mailbox" }, { pollMs: POLL_INTERVAL_MS }).data;
  if (!page?.validators.length) return null;
  return (
    <Section title={t("mailbox.title")} id="mailbox">
      <Hint>{t("mailbox.why")}</Hint>
      <PlainList data-testid="mailboxes">
        {page.validators.map(({ name, complete, problem }, at) => (
          <li key={at} className={problem ? "sr-late-text" : undefined}>
            {problem ? errorMessage(t, problem) : t(complete ? "mailbox.complete" : "mailbox.sending", { name })}
          </li>
        ))}
      </PlainList>
      {page.own && <QuotaForm own={page.own} />}
    </Section>
  );
}
