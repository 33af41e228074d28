// Says that a part of the page is missing because its data cannot be read. Without this it would look empty.

import { type Query, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { useTranslation } from "react-i18next";
import { asUserError, errorMessage } from "../api/errors";
import { Banner, Paragraph, SecondaryButton } from "../components/Blocks";
import { RepairButton } from "../shared/backup/Repair";
import { shownErrors } from "../shared/errors/CallStatus";

/** Other errors, such as an unknown subject or a missing consent, are answers that pages expect. */
const READ_FAILURE = /^(node\.(damaged|database|io|disk-full|not-indexed)|details-not-here)$/;
/** The time that a page gets to show an error itself. */
const DELAY_MS = 200;

const hasFailed = ({ state }: Query) => state.errorUpdatedAt > state.dataUpdatedAt;

/** The error of a query in use that no part of the page shows. */
function useUnshownFailure(): object | undefined {
  const cache = useQueryClient().getQueryCache();
  const [failure, setFailure] = useState<object>();
  useEffect(() => {
    // A query forgets its error while it is asked again, and the banner would flicker.
    const lastErrors = new WeakMap<Query, object>();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const update = () => {
      timer = undefined;
      const errors = cache.findAll({ type: "active", predicate: hasFailed }).map((query) => lastErrors.get(query));
      setFailure(
        errors.find((error) => error && !shownErrors.has(error) && READ_FAILURE.test(asUserError(error).code)),
      );
    };
    const unsubscribe = cache.subscribe(({ query }) => {
      if (query.state.error) lastErrors.set(query, query.state.error);
      if (lastErrors.has(query)) timer ??= setTimeout(update, DELAY_MS);
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, [cache]);
  return failure;
}

export function ReadFailureBanner() {
  const { t } = useTranslation();
  const client = useQueryClient();
  const failure = useUnshownFailure();
  if (!failure) return null;
  const retry = () => client.refetchQueries({ type: "active", predicate: hasFailed });
  return (
    <Banner tone="late" title={t("common.page-incomplete")} id="read-failure">
      <Paragraph>{errorMessage(t, failure)}</Paragraph>
      {asUserError(failure).code === "node.damaged" && <RepairButton />}
      <SecondaryButton size="xs" onClick={retry} data-testid="read-again">
        {t("common.again")}
      </SecondaryButton>
    </Banner>
  );
}
