// Lists, adds, corrects and withdraws the company's bank accounts: in Settings, and wherever a document needs one.

import { Button, TextInput } from "@mantine/core";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { BankAccount, OwnBankAccount, UserError } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { call } from "../../../api/host";
import { ButtonRow, Hint, QuietButton, SecondaryButton, Section, SubmitForm } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, localText, useLocale } from "../../../shared/format/format";
import { CURRENCIES } from "../../../shared/format/money";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { useSigning } from "../../../shared/signing/signing";
import { AccountFacts, groupedNumber } from "./BankNotice";
import "./billing.css";

const KIND = "parties.account-stated";
const TEXT_FIELDS = ["holder", "bank", "address", "number", "bic"] as const;
const ANY_CURRENCY = "any";

/** Signs the record that adds or withdraws an account, and passes on the id of the added one. */
function useStateAccount(onSigned: (id: string | undefined) => void) {
  const signing = useSigning();
  return useMutation<string | undefined, UserError, { account?: BankAccount; withdraws?: string }>({
    async mutationFn(change) {
      const { review, problems } = await call({ call: "bank-account-review", ...change });
      if (problems[0]) throw problems[0];
      await signing.sign({ review, draft: null, kind: KIND, count: 1 });
      return (await call({ call: "bank-accounts" })).at(-1)?.id;
    },
    onSuccess: onSigned,
  });
}

interface AccountButtonProps {
  /** The account that the new one replaces. */
  replaces?: OwnBankAccount;
  /** The currency to propose. */
  currency?: string | null;
  onAdded?(id: string): void;
}

/** A button with the dialog that adds or corrects an account. What was typed stays while the page is open. */
export function BankAccountButton({ replaces, currency, onAdded }: AccountButtonProps) {
  const { t } = useLocale();
  const holder = localText(useSession().party_view?.profile.name, "en");
  const [opened, setOpened] = useState(false);
  const [typed, setTyped] = useState<Partial<BankAccount>>({});
  const blank = { holder, bank: "", address: "", number: "", bic: "", currency: currency || null };
  const account = { ...(replaces?.account ?? blank), ...typed };
  const state = useStateAccount((id) => {
    setOpened(false);
    setTyped({});
    if (id) onAdded?.(id);
  });
  const title = replaces ? t("billing.account.correct") : t(`actions.${KIND}`);
  const isAtField = TEXT_FIELDS.some((name) => name === state.error?.field);
  const save = () => state.isPending || state.mutate({ account, withdraws: replaces?.id });
  return (
    <WhenUnlocked>
      <SecondaryButton onClick={() => setOpened(true)} data-testid={replaces ? "account-correct" : "account-add"}>
        {title}
      </SecondaryButton>
      <Dialog opened={opened} onClose={() => setOpened(false)} title={title} size="lg">
        <SubmitForm onSubmit={save} className="sr-bill-stack" data-testid="account-form">
          <Hint>{t("billing.account.why")}</Hint>
          {TEXT_FIELDS.map((name) => (
            <TextInput
              key={name}
              label={t(`billing.account.${name}`)}
              value={account[name]}
              onChange={(event) => setTyped({ ...typed, [name]: event.currentTarget.value })}
              error={state.error?.field === name && errorMessage(t, state.error)}
              data-autofocus={name === "bank" || undefined}
              data-testid={`field-account.${name}`}
            />
          ))}
          <Select
            label={t("billing.account.currency")}
            data={[{ value: ANY_CURRENCY, label: t("billing.account.any") }, ...CURRENCIES]}
            value={account.currency ?? ANY_CURRENCY}
            onChange={(code) => setTyped({ ...typed, currency: code === ANY_CURRENCY ? null : code })}
            allowDeselect={false}
            data-testid="field-account.currency"
          />
          <ErrorBanner error={!isAtField && state.error} />
          <Button type="submit" loading={state.isPending} data-testid="account-save">
            {t("billing.account.save")}
          </Button>
        </SubmitForm>
        <HelpTopic page="reference/sales" />
      </Dialog>
    </WhenUnlocked>
  );
}

function AccountCard({ own }: { own: OwnBankAccount }) {
  const { t } = useLocale();
  const [confirming, setConfirming] = useState(false);
  const state = useStateAccount(() => setConfirming(false));
  return (
    <div className="sr-card sr-bill-stack" data-testid="bank-account">
      <AccountFacts account={own.account} />
      <ErrorBanner error={state.error} />
      <ButtonRow>
        <BankAccountButton replaces={own} />
        <WhenUnlocked>
          {confirming ? (
            <Button
              size="compact-sm"
              color="red"
              loading={state.isPending}
              onClick={() => state.mutate({ withdraws: own.id })}
              data-testid="account-withdraw-sure"
            >
              {t("billing.account.withdraw-sure", { number: groupedNumber(own.account.number) })}
            </Button>
          ) : (
            <QuietButton size="compact-sm" onClick={() => setConfirming(true)} data-testid="account-withdraw">
              {t("billing.account.withdraw")}
            </QuietButton>
          )}
        </WhenUnlocked>
      </ButtonRow>
    </div>
  );
}

/** The section of Settings. */
export function BankAccountsSection() {
  const { t } = useLocale();
  const accounts = useCall({ call: "bank-accounts" }).data;
  if (!accounts) return null;
  return (
    <Section title={t("billing.accounts")} id="bank-accounts" actions={<BankAccountButton />}>
      {accounts.length === 0 && <Hint>{t("billing.accounts-none")}</Hint>}
      {accounts.map((own) => (
        <AccountCard key={own.id} own={own} />
      ))}
    </Section>
  );
}

interface SelectProps {
  /** The account's id; without one, the first in the currency applies. */
  value: string | null | undefined;
  onChange(id: string): void;
  currency?: string | null;
}

/** Chooses the account that a customer pays into, or adds the first that takes this currency. */
export function BankAccountSelect({ value, onChange, currency }: SelectProps) {
  const { t } = useLocale();
  const accounts = useCall({ call: "bank-accounts" }).data;
  if (!accounts) return null;
  const first = (code: string | null | undefined) => accounts.find((own) => own.account.currency === code);
  const chosen = accounts.find((own) => own.id === value) ?? first(currency) ?? first(null);
  const options = accounts.map(({ id, account }) => ({
    value: id,
    label: joinParts(account.currency, account.bank, groupedNumber(account.number)),
  }));
  return (
    <div className="sr-bill-stack">
      {accounts.length > 0 && (
        <Select
          label={t("fields.bank")}
          data={options}
          value={chosen?.id ?? null}
          onChange={(id) => id && onChange(id)}
          allowDeselect={false}
          data-testid="field-bank"
        />
      )}
      {!chosen && <BankAccountButton currency={currency} onAdded={onChange} />}
    </div>
  );
}
