// The dialog that adds, changes or removes a carrier's endpoint.

import { Button, NativeSelect, PasswordInput, Stack, TextInput } from "@mantine/core";
import { type ChangeEvent, useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { FeedEndpoint, FeedKey, FeedSetting } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, Hint, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { NEW_SETTING, OAUTH_SECRETS, secretNames, settingOf, type Values, valuesOf } from "./values";

const KEYS: FeedKey[] = ["any", "container", "bill-of-lading", "booking"];
const LOGINS = ["fixed", "oauth", "basic"];
const COLUMNS = { display: "grid", gridTemplateColumns: "1fr 1fr", gap: 12, alignItems: "start" };

interface EndpointProps {
  saved: FeedEndpoint | null;
  /** The names of all endpoints. */
  names: string[];
  presets: Record<string, FeedSetting>;
  onClose(): void;
  onSaved(): void;
}

function useEndpointForm(saved: FeedEndpoint | null) {
  const { t } = useLocale();
  const [values, setValues] = useState(valuesOf(saved?.setting ?? NEW_SETTING));
  const [typed, setTyped] = useState<Record<string, string>>({});
  const mutation = useRefreshingMutation<"feed-save" | "feed-remove">();
  const errorAt = (name: string) => mutation.error?.field === name && errorMessage(t, mutation.error);
  const field = (name: keyof Values) => ({
    label: t(`feeds.${name.replace("_", "-")}`),
    value: values[name],
    error: errorAt(name),
    onChange: (event: ChangeEvent<HTMLInputElement | HTMLSelectElement>) =>
      setValues({ ...values, [name]: event.currentTarget.value }),
    "data-testid": `feed-${name}`,
  });
  const secret = (name: string) => ({
    label: OAUTH_SECRETS.includes(name) ? t(`feeds.${name.replace("_", "-")}`) : name,
    value: typed[name] ?? "",
    error: errorAt(`secrets.${name}`),
    description: saved && secretNames(saved.setting).includes(name) && t("feeds.token-kept"),
    onChange: (event: ChangeEvent<HTMLInputElement>) => setTyped({ ...typed, [name]: event.currentTarget.value }),
    "data-testid": `feed-${name}`,
  });
  // What was typed for one carrier must not go to another.
  const restart = (setting: FeedSetting) => {
    setValues(valuesOf(setting));
    setTyped({});
    mutation.reset();
  };
  const setting = settingOf(values);
  const secrets = Object.fromEntries(secretNames(setting).map((name) => [name, typed[name] ?? ""]));
  return { values, setting, secrets, field, secret, restart, mutation };
}

function ConnectionFields({ field, setting }: ReturnType<typeof useEndpointForm>) {
  const { t } = useLocale();
  return (
    <>
      <TextInput {...field("url")} placeholder="https://api.carrier.example/tnt/v2" />
      <div style={COLUMNS}>
        <NativeSelect {...field("version")} data={["2.2", "3.0"]} />
        <NativeSelect {...field("key")} data={KEYS.map((value) => ({ value, label: t(`feeds.keys.${value}`) }))} />
        <TextInput {...field("minutes")} inputMode="numeric" />
        <TextInput {...field("per_minute")} inputMode="numeric" />
        <NativeSelect
          {...field("login")}
          data={LOGINS.map((value) => ({ value, label: t(`feeds.logins.${value}`) }))}
        />
        <TextInput {...field("secret_headers")} placeholder="X-Client-Id, X-Client-Secret" />
      </div>
      {setting.oauth && (
        <>
          <TextInput {...field("token_url")} />
          <div style={COLUMNS}>
            <TextInput {...field("scope")} />
            <TextInput {...field("id_header")} />
          </div>
        </>
      )}
    </>
  );
}

export function EndpointDialog({ saved, names, presets, onClose, onSaved }: EndpointProps) {
  const { t } = useLocale();
  const form = useEndpointForm(saved);
  const { values, setting, secrets, field, mutation } = form;
  const [showsAll, setShowsAll] = useState(true);
  const isTaken = !saved && !mutation.isSuccess && names.includes(values.name.trim());
  const takesToken = showsAll && (!setting.oauth || saved?.has_token);
  const place = mutation.error?.field ?? "";
  const save = () => {
    const onSuccess = () => {
      onClose();
      onSaved();
    };
    const token = (takesToken && values.token) || null;
    if (!isTaken) mutation.mutate({ call: "feed-save", setting, token, secrets }, { onSuccess });
  };
  const choose = (id: string) => {
    form.restart(presets[id] ?? NEW_SETTING);
    setShowsAll(!id);
  };
  const choices = Object.entries(presets).map(([value, { name }]) => ({ value, label: name }));
  const remove = () => mutation.mutate({ call: "feed-remove", name: values.name }, { onSuccess: onClose });
  return (
    <Dialog opened onClose={onClose} title={saved ? values.name : t("feeds.add")} size="lg">
      <SubmitForm onSubmit={save}>
        <Stack gap="sm">
          {!saved && (
            <NativeSelect
              label={t("feeds.preset")}
              data={[{ value: "", label: t("feeds.no-preset") }, ...choices]}
              onChange={(event) => choose(event.currentTarget.value)}
              data-testid="feed-preset"
              data-autofocus
            />
          )}
          <Hint>{t("feeds.untested")}</Hint>
          {!saved && <TextInput {...field("name")} {...(isTaken && { error: t("feeds.name-taken") })} />}
          <TextInput {...field("carrier")} description={t("feeds.carrier-why")} />
          {showsAll ? <ConnectionFields {...form} /> : <Hint>{values.url}</Hint>}
          {Object.keys(secrets).map((name) => (
            <PasswordInput key={name} {...form.secret(name)} />
          ))}
          {takesToken && (
            <div style={{ ...COLUMNS, alignItems: "end" }}>
              <PasswordInput {...field("token")} description={saved?.has_token && t("feeds.token-kept")} />
              <TextInput {...field("header")} placeholder="Authorization: Bearer" />
            </div>
          )}
          {!(place in values || place.startsWith("secrets.")) && <ErrorBanner error={mutation.error} />}
          <ButtonRow>
            <Button type="submit" loading={mutation.isPending} data-testid="feed-save">
              {t("feeds.save")}
            </Button>
            {!showsAll && <QuietButton onClick={() => setShowsAll(true)}>{t("feeds.all-settings")}</QuietButton>}
            {saved && <QuietButton onClick={remove}>{t("feeds.remove")}</QuietButton>}
          </ButtonRow>
        </Stack>
      </SubmitForm>
    </Dialog>
  );
}
