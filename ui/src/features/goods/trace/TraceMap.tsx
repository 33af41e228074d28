// Draws a trace on the world map: where goods were made and shipped, in grey where only one party reports it.

import { useQueries } from "@tanstack/react-query";
import { useMemo } from "react";
import type { Detail, Trace, TraceNode } from "../../../api/generated";
import { call } from "../../../api/host";
import { Note, SoftParagraph } from "../../../components/Blocks";
import { WorldMap } from "../../../components/WorldMap";
import { LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useLocate } from "../../../shared/time/LocalTime";
import { useTraceFacts } from "./traceFacts";
import { placesOf, traceGeometry } from "./traceGeometry";

/** Maximum number of trace nodes to locate, nearest first. */
const MAX_NODES = 60;

export function TraceMap({ trace, subject }: { trace: Trace; subject: string }) {
  const { t, f } = useLocale();
  const nearest = [...trace.nodes].sort((a, b) => Math.abs(a.step) - Math.abs(b.step)).slice(0, MAX_NODES);
  const results = useQueries({
    queries: nearest.map(({ row }) => ({
      queryKey: ["open", { call: "open", subject: row.subject }],
      queryFn: () => call({ call: "open", subject: row.subject }),
    })),
    combine: (all) => ({
      waiting: all.some((one) => one.isPending),
      found: all.flatMap((one): Detail[] => (one.data ? [one.data] : [])),
    }),
  });
  const { found, waiting } = results;
  const locate = useLocate(waiting ? [] : found.flatMap(placesOf));
  const factsOf = useTraceFacts();
  const geometry = useMemo(() => {
    const noteFor = (node: TraceNode) => [factsOf(node).firm, factsOf(node).day].filter(Boolean).join(" · ");
    return traceGeometry(trace, new Map(found.map((d) => [d.row.subject, d])), subject, f.town, locate, noteFor);
  }, [trace, found, subject, f, locate, factsOf]);
  if (waiting) return <LoadingSkeleton lines={6} />;
  if (!geometry.points.length) return <SoftParagraph>{t("goods.map-none")}</SoftParagraph>;
  return (
    <>
      <WorldMap label={t("goods.map")} points={geometry.points} lines={geometry.lines} arrows />
      {geometry.missing > 0 && <Note>{t("goods.map-missing", { count: geometry.missing })}</Note>}
      {trace.nodes.length > MAX_NODES && <Note>{t("goods.map-cut", { count: MAX_NODES })}</Note>}
    </>
  );
}
