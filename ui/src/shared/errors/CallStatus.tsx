// Shows the state of a call to the core that has no reply: a placeholder while it runs, a banner if it failed.

import type { UseQueryResult } from "@tanstack/react-query";
import { useTranslation } from "react-i18next";
import { asUserError, errorMessage } from "../../api/errors";
import { Banner, Link, SecondaryButton } from "../../components/Blocks";
import { RepairButton } from "../backup/Repair";
import { RestatedLink } from "../correction/RestatedLink";
import { recordUrl } from "../navigation/route";

/** The errors that have had a banner of their own. */
export const shownErrors = new WeakSet<object>();

/** Shows a translated error, if there is one, with a retry button if retrying may help. */
export function ErrorBanner(props: { error: unknown; onRetry?: () => void }) {
  const { t } = useTranslation();
  if (!props.error) return null;
  if (typeof props.error === "object") shownErrors.add(props.error);
  const error = asUserError(props.error);
  return (
    <Banner tone="refused" title={errorMessage(t, error)} id="problem" isInline>
      {error.code === "node.damaged" && <RepairButton />}
      <RestatedLink problem={error} />
      {error.values.blocker && (
        <Link href={recordUrl(error.values.blocker)} data-testid="blocker">
          {t("correct.blocker", {
            kind: t(`kinds.${error.code === "sales.deposit-held" ? "billing.deposit" : error.values.blocker_kind}`),
            number: error.values.blocker_number,
          })}
        </Link>
      )}
      {props.onRetry && error.retry && (
        <SecondaryButton size="xs" mt={8} onClick={props.onRetry}>
          {t("common.again")}
        </SecondaryButton>
      )}
    </Banner>
  );
}

/** A placeholder shown while data loads. */
export function LoadingSkeleton(props: { lines?: number; label?: string }) {
  const { t } = useTranslation();
  return (
    <div className="sr-shape" role="status" aria-label={props.label ?? t("common.loading")}>
      {Array.from({ length: props.lines ?? 6 }, (_, n) => (
        <span key={n} style={{ width: `${60 + ((n * 37) % 40)}%` }} />
      ))}
    </div>
  );
}

/** Stands for a whole page. It appears only after a moment, so that a quick page does not flicker. */
export function PagePlaceholder() {
  return (
    <div className="sr-page sr-page-placeholder" aria-hidden="true">
      <LoadingSkeleton />
    </div>
  );
}

/** A query's error, if it has one. */
export function QueryError({ query }: { query: UseQueryResult<unknown, unknown> }) {
  return <ErrorBanner error={query.error} onRetry={() => query.refetch()} />;
}

/** A placeholder while a query loads, then its error, if it has one. */
export function QueryStatus({ query, lines }: { query: UseQueryResult<unknown, unknown>; lines?: number }) {
  return query.isPending ? <LoadingSkeleton lines={lines} /> : <QueryError query={query} />;
}
