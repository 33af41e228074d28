// Says that a part of the page is missing or outdated until the core has read an update or a large import.

import { Progress } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { backlogOf } from "../api/errors";
import { Banner, Paragraph } from "../components/Blocks";
import { useLocale } from "../shared/format/format";

/** A query forgets why it was put off when it is asked anew, and the banner would flicker. */
const DELAY_MS = 200;

/** The longest backlog for which a query in use waits, and the longest since the waiting began. */
function useBacklog() {
  const cache = useQueryClient().getQueryCache();
  const [backlog, setBacklog] = useState<{ left: number; most: number }>();
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const update = () => {
      timer = undefined;
      const waiting = cache.findAll({ type: "active" });
      const left = Math.max(0, ...waiting.map(({ state }) => backlogOf(state.fetchFailureReason) ?? 0));
      setBacklog((before) => (left > 0 ? { left, most: Math.max(left, before?.most ?? 0) } : undefined));
    };
    const schedule = () => {
      timer ??= setTimeout(update, DELAY_MS);
    };
    let hasWaited = false;
    const unsubscribe = cache.subscribe(({ type, query }) => {
      hasWaited ||= backlogOf(query.state.fetchFailureReason) !== undefined;
      if (hasWaited && (type === "updated" || type === "observerRemoved")) schedule();
    });
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, [cache]);
  return backlog;
}

export function UpdatingBanner() {
  const { t, f } = useLocale();
  const backlog = useBacklog();
  if (!backlog) return null;
  return (
    <Banner tone="late" title={t("common.updating")} id="updating">
      <Paragraph>{t("common.updating-left", { left: f.number(backlog.left) })}</Paragraph>
      <Progress value={100 - (100 * backlog.left) / backlog.most} aria-label={t("common.updating")} />
    </Banner>
  );
}
