// The banner that shows an error to the user.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { asUserError, errorMessage } from "../api/errors";
import { Banner } from "../components/Blocks";
import { RepairButton } from "./Repair";

/** Shows a translated error, with a retry button if retrying may help. */
export function ErrorBanner(props: { error: unknown; onRetry?: () => void }) {
  const { t } = useTranslation();
  const error = asUserError(props.error);
  return (
    <Banner tone="refused" title={errorMessage(t, error)} id="problem">
      {error.code === "node.damaged" && <RepairButton />}
      {props.onRetry && error.retry && (
        <Button size="xs" variant="default" mt={8} onClick={props.onRetry}>
          {t("common.again")}
        </Button>
      )}
    </Banner>
  );
}
