// The form that tests and connects the website's storage.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { StorageStatus, StorageTest } from "../../../../api/generated";
import { useCallMutation, useRefreshingMutation } from "../../../../api/hooks";
import { ButtonRow, Hint, Paragraph, SecondaryButton, SubmitForm, Warning } from "../../../../components/Blocks";
import { useLocale } from "../../../../shared/format/format";
import {
  initialValues,
  StorageFields,
  type StorageValues,
  storageRequest,
} from "../../../../shared/storage/StorageFields";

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

export function StorageForm({ stored: { setting, base_url: printedUrl }, onConnected }: StorageFormProps) {
  const { t } = useLocale();
  const [values, setValues] = useState(initialValues(setting, printedUrl ?? ""));
  const test = useCallMutation<"storage-test">();
  const connect = useRefreshingMutation<"storage-connect">(onConnected);
  const clearResults = () => {
    test.reset();
    if (connect.isError) connect.reset();
  };
  const update = (next: StorageValues) => {
    clearResults();
    setValues(next);
  };
  const run = (call: "storage-test" | "storage-connect") => {
    clearResults();
    if (call === "storage-test") test.mutate({ call, ...storageRequest(values) });
    else connect.mutate({ call, ...storageRequest(values) });
  };
  return (
    <SubmitForm className="sr-stack" onSubmit={() => run("storage-connect")}>
      <StorageFields values={values} saved={setting} error={connect.error ?? test.error} onChange={update} />
      {printedUrl && values.base_url.trim() && withoutScheme(values.base_url) !== withoutScheme(printedUrl) && (
        <Warning>{t("parcel-page.address-changed", { url: printedUrl })}</Warning>
      )}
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
