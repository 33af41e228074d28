// The form that tests and connects S3-compatible storage.

import { Button, PasswordInput, SegmentedControl, SimpleGrid, TextInput } from "@mantine/core";
import { type ChangeEvent, useState } from "react";
import { errorMessage } from "../../../../api/errors";
import type { StorageSetting, StorageStatus, StorageTest } from "../../../../api/generated";
import { useCallMutation, useRefreshingMutation } from "../../../../api/hooks";
import { ButtonRow, Hint, Paragraph, SecondaryButton, SubmitForm, Warning } from "../../../../components/Blocks";
import { ErrorBanner } from "../../../../shared/errors/CallStatus";
import { useLocale } from "../../../../shared/format/format";
import { NO_BUCKET, parseBucketAddress } from "./bucketAddress";

type Values = StorageSetting & { secret: string };
type TextField = Exclude<keyof Values, "provider">;
type Provider = StorageSetting["provider"];

const BUCKET_FIELDS: Record<Provider, TextField[]> = {
  oss: ["region", "bucket", "folder"],
  r2: ["endpoint", "bucket", "folder"],
  aws: ["region", "bucket", "folder"],
  other: ["endpoint", "region", "bucket", "folder"],
};

const PRESETS = [
  { value: "oss", label: "Aliyun OSS" },
  { value: "r2", label: "Cloudflare R2" },
  { value: "aws", label: "Amazon S3" },
];

const withoutScheme = (url: string) => url.trim().replace(/^https:\/\/|\/+$/g, "");

export function TestResult({ result }: { result: StorageTest }) {
  const { t } = useLocale();
  return (
    <>
      <Paragraph role="status" data-testid="storage-tested">
        {t("website.ui.tested")}
      </Paragraph>
      {!result.has_error_page && <Hint>{t("website.ui.error-page")}</Hint>}
    </>
  );
}

interface StorageFormProps {
  stored: StorageStatus;
  onConnected(result: StorageTest): void;
}

function useStorageForm({ stored, onConnected }: StorageFormProps) {
  const { t } = useLocale();
  const empty = { ...NO_BUCKET, access_key: "", base_url: stored.base_url ?? "" };
  const [values, setValues] = useState<Values>({ ...(stored.setting ?? empty), secret: "" });
  const test = useCallMutation<"storage-test">();
  const connect = useRefreshingMutation<"storage-connect">(onConnected);
  const error = connect.error ?? test.error;
  const clearResults = () => {
    test.reset();
    if (connect.isError) connect.reset();
  };
  const update = (changes: Partial<Values>) => {
    clearResults();
    setValues({ ...values, ...changes });
  };
  const run = (call: "storage-test" | "storage-connect") => {
    const { secret, ...setting } = values;
    const request = { setting, secret: secret || undefined };
    clearResults();
    if (call === "storage-test") test.mutate({ call, ...request });
    else connect.mutate({ call, ...request });
  };
  const field = (name: TextField) => ({
    label: t(`website.ui.field.${name === "region" && values.provider === "other" ? "optional-region" : name}`),
    value: values[name],
    error: error?.field === name && errorMessage(t, error),
    onChange: (event: ChangeEvent<HTMLInputElement>) => update({ [name]: event.currentTarget.value }),
    spellCheck: false,
    autoComplete: "off",
    "data-testid": `storage-${name}`,
  });
  const shown: string[] = [...BUCKET_FIELDS[values.provider], "access_key", "secret", "base_url"];
  const otherError = shown.includes(error?.field ?? "") ? null : error;
  return { values, update, run, field, test, connect, otherError };
}

export function StorageForm(props: StorageFormProps) {
  const { t } = useLocale();
  const { values, update, run, field, test, connect, otherError } = useStorageForm(props);
  const { setting, base_url: printedUrl } = props.stored;
  return (
    <SubmitForm className="sr-stack" onSubmit={() => run("storage-connect")}>
      <TextInput
        label={t("website.ui.bucket-address")}
        description={t("website.ui.bucket-address-why")}
        placeholder="https://lamps.oss-eu-central-1.aliyuncs.com"
        onChange={({ currentTarget: { value } }) => value.trim() && update(parseBucketAddress(value))}
        data-testid="storage-address"
      />
      <SegmentedControl
        aria-label={t("website.ui.provider")}
        data={[...PRESETS, { value: "other", label: t("website.ui.provider-other") }]}
        value={values.provider}
        onChange={(provider) => update({ provider: provider as Provider, endpoint: "", region: "" })}
      />
      <SimpleGrid cols={2}>
        {BUCKET_FIELDS[values.provider].map((name) => (
          <TextInput key={name} {...field(name)} />
        ))}
      </SimpleGrid>
      <SimpleGrid cols={2}>
        <TextInput {...field("access_key")} />
        <PasswordInput
          {...field("secret")}
          autoComplete="new-password"
          placeholder={setting?.access_key === values.access_key.trim() ? t("website.ui.secret-kept") : undefined}
          visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
        />
      </SimpleGrid>
      <TextInput {...field("base_url")} description={t("website.ui.public-address-why")} />
      {printedUrl && values.base_url.trim() && withoutScheme(values.base_url) !== withoutScheme(printedUrl) && (
        <Warning>{t("parcel-page.address-changed", { url: printedUrl })}</Warning>
      )}
      <ErrorBanner error={otherError} />
      {test.data && <TestResult result={test.data} />}
      <ButtonRow>
        <Button type="submit" loading={connect.isPending} disabled={test.isPending} data-testid="storage-connect">
          {t("website.ui.connect")}
        </Button>
        <SecondaryButton
          size="sm"
          loading={test.isPending}
          disabled={connect.isPending}
          onClick={() => run("storage-test")}
          data-testid="storage-test"
        >
          {t("website.ui.test")}
        </SecondaryButton>
      </ButtonRow>
    </SubmitForm>
  );
}
