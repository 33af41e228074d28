// The dialog that adds, changes or removes a carrier's endpoint.

import { Button, NativeSelect, PasswordInput, Stack, TextInput } from "@mantine/core";
import { type ChangeEvent, useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { FeedEndpoint, FeedKey, FeedSetting } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { ButtonRow, QuietButton, SubmitForm } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/CallStatus";
import { Dialog } from "../../../shared/controls";
import { useLocale } from "../../../shared/format";

const NEW_SETTING: FeedSetting = { name: "", url: "", carrier: "", key: "container", header: "", minutes: 60 };
const KEYS: FeedKey[] = ["container", "bill-of-lading"];

interface EndpointProps {
  saved: FeedEndpoint | null;
  /** The names of all endpoints. */
  names: string[];
  onClose(): void;
  onSaved(): void;
}

export function EndpointDialog({ saved, names, onClose, onSaved }: EndpointProps) {
  const { t } = useLocale();
  const start = saved?.setting ?? NEW_SETTING;
  const [values, setValues] = useState({ ...start, minutes: String(start.minutes), token: "" });
  const mutation = useRefreshingMutation<"feed-save" | "feed-remove">();
  const { error } = mutation;
  const isTaken = !saved && !mutation.isSuccess && names.includes(values.name.trim());
  const field = (name: keyof typeof values) => ({
    label: t(`feeds.${name}`),
    value: values[name],
    error: error?.field === name && errorMessage(t, error),
    onChange: (event: ChangeEvent<HTMLInputElement | HTMLSelectElement>) =>
      setValues({ ...values, [name]: event.currentTarget.value }),
    "data-testid": `feed-${name}`,
  });
  const save = () => {
    const { token, minutes, ...rest } = values;
    const setting = { ...rest, minutes: /^\d{1,6}$/.test(minutes.trim()) ? Number(minutes) : 0 };
    const onSuccess = () => {
      onClose();
      onSaved();
    };
    if (!isTaken) mutation.mutate({ call: "feed-save", setting, token: token || null }, { onSuccess });
  };
  const remove = () => mutation.mutate({ call: "feed-remove", name: start.name }, { onSuccess: onClose });
  return (
    <Dialog opened onClose={onClose} title={saved ? start.name : t("feeds.add")} size="lg">
      <SubmitForm onSubmit={save}>
        <Stack gap="sm">
          {!saved && <TextInput {...field("name")} {...(isTaken && { error: t("feeds.name-taken") })} data-autofocus />}
          <TextInput {...field("url")} placeholder="https://api.carrier.example/tnt/v3" />
          <PasswordInput {...field("token")} description={saved?.has_token && t("feeds.token-kept")} />
          <TextInput {...field("carrier")} description={t("feeds.carrier-why")} />
          <div style={{ display: "grid", gridTemplateColumns: "repeat(3, 1fr)", gap: 12 }}>
            <NativeSelect {...field("key")} data={KEYS.map((value) => ({ value, label: t(`feeds.keys.${value}`) }))} />
            <TextInput {...field("minutes")} inputMode="numeric" />
            <TextInput {...field("header")} placeholder="Authorization: Bearer" />
          </div>
          {error && !(error.field && error.field in values) && <ErrorBanner error={error} />}
          <ButtonRow>
            <Button type="submit" loading={mutation.isPending} data-testid="feed-save">
              {t("feeds.save")}
            </Button>
            {saved && <QuietButton onClick={remove}>{t("feeds.remove")}</QuietButton>}
          </ButtonRow>
        </Stack>
      </SubmitForm>
    </Dialog>
  );
}
