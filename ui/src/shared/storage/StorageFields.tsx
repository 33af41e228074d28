// The inputs that name S3-compatible storage and its access key.

import { PasswordInput, SegmentedControl, SimpleGrid, TextInput } from "@mantine/core";
import type { ChangeEvent } from "react";
import { errorMessage } from "../../api/errors";
import type { StorageSetting, UserError } from "../../api/generated";
import { ErrorBanner } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { NO_BUCKET, parseBucketAddress } from "./bucketAddress";

export type StorageValues = StorageSetting & { secret: string };
type TextField = Exclude<keyof StorageValues, "provider">;
type Provider = StorageSetting["provider"];

const BUCKET_FIELDS: Record<Provider, TextField[]> = {
  oss: ["region", "bucket", "folder"],
  cos: ["region", "bucket", "folder"],
  r2: ["endpoint", "bucket", "folder"],
  aws: ["region", "bucket", "folder"],
  other: ["endpoint", "region", "bucket", "folder"],
};

const PRESETS = [
  { value: "oss", label: "Aliyun OSS" },
  { value: "cos", label: "Tencent COS" },
  { value: "r2", label: "Cloudflare R2" },
  { value: "aws", label: "Amazon S3" },
];

export const initialValues = (saved: StorageSetting | null, publicAddress = ""): StorageValues => ({
  ...(saved ?? { ...NO_BUCKET, access_key: "", base_url: publicAddress }),
  secret: "",
});

/** Without a secret, the core uses the saved one. */
export const storageRequest = ({ secret, ...setting }: StorageValues) => ({ setting, secret: secret || undefined });

interface StorageFieldsProps {
  values: StorageValues;
  saved: StorageSetting | null;
  error: UserError | null;
  /** Letters need a public address only if the bucket's own is not public, as with R2. */
  isForLetters?: boolean;
  onChange(values: StorageValues): void;
}

export function StorageFields({ values, saved, error, isForLetters, onChange }: StorageFieldsProps) {
  const { t } = useLocale();
  const update = (changes: Partial<StorageValues>) => onChange({ ...values, ...changes });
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
  const why = t(isForLetters ? "connections.public-address-why" : "website.ui.public-address-why");
  const publicAddress = <TextInput {...field("base_url")} description={why} />;
  return (
    <>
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
          placeholder={saved?.access_key === values.access_key.trim() ? t("website.ui.secret-kept") : undefined}
          visibilityToggleButtonProps={{ "aria-label": t("common.show-passphrase") }}
        />
      </SimpleGrid>
      {isForLetters && values.provider !== "r2" ? (
        <details open={values.base_url !== "" || error?.field === "base_url"}>
          <summary className="sr-soft">{t("connections.public-address")}</summary>
          {publicAddress}
        </details>
      ) : (
        publicAddress
      )}
      <ErrorBanner error={shown.includes(error?.field ?? "") ? null : error} />
    </>
  );
}
