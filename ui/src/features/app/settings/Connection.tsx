// The company's proxy, and a test of the connection to the validators that names what is in the way.

import { PasswordInput, Stack, TextInput } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { ProxySetting } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { ButtonRow, Facts, Hint, SecondaryButton, Section, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

function ProxyForm({ saved }: { saved: ProxySetting }) {
  const { t } = useLocale();
  const { shared } = useSession();
  const client = useQueryClient();
  const [address, setAddress] = useState(saved.address);
  const [user, setUser] = useState(saved.user);
  // Null keeps the saved password.
  const [password, setPassword] = useState<string | null>(null);
  const test = useCallMutation<"test-connection">();
  const save = useCallMutation<"set-proxy">(() => {
    void client.invalidateQueries({ queryKey: ["proxy"] });
    if (shared) test.mutate({ call: "test-connection" });
  });
  const submit = () => {
    test.reset();
    save.mutate({ call: "set-proxy", address, user, password });
  };
  return (
    <SubmitForm onSubmit={submit}>
      <Stack gap="sm">
        <Hint>{t("connection.why")}</Hint>
        <TextInput
          label={t("connection.address")}
          placeholder="proxy.example:8080"
          value={address}
          onChange={(event) => setAddress(event.currentTarget.value)}
        />
        {address.trim() !== "" && (
          <>
            <TextInput
              label={t("connection.user")}
              value={user}
              onChange={(event) => setUser(event.currentTarget.value)}
            />
            <PasswordInput
              label={t("connection.password")}
              description={saved.user !== "" && t("connection.password-kept")}
              value={password ?? ""}
              onChange={(event) => setPassword(event.currentTarget.value || null)}
            />
          </>
        )}
        <ButtonRow>
          <SecondaryButton
            size="sm"
            type="submit"
            loading={save.isPending || test.isPending}
            data-testid="test-connection"
          >
            {t(shared ? "connection.test" : "connection.save")}
          </SecondaryButton>
        </ButtonRow>
        <ErrorBanner error={save.error ?? test.error} />
        <div role="status">
          {!shared && save.isSuccess && t("connection.saved")}
          {test.data?.length === 0 && t("connection.no-others")}
          {test.data && (
            <Facts
              items={test.data.map((one) => [
                `${one.name} (${one.addresses.join(", ")})`,
                t(`connection.outcomes.${one.outcome}`),
              ])}
            />
          )}
        </div>
      </Stack>
    </SubmitForm>
  );
}

export function ConnectionSection() {
  const { t } = useLocale();
  const proxy = useCall({ call: "proxy" });
  return (
    <Section title={t("connection.title")}>
      <ErrorBanner error={proxy.error} />
      {!proxy.isPending && <ProxyForm saved={proxy.data ?? { address: "", user: "" }} />}
    </Section>
  );
}
