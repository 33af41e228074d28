// Shows the upstream and downstream trace of goods as a flow graph, an indented list or a map.

import { SegmentedControl } from "@mantine/core";
import { useState } from "react";
import type { Row, Trace, TraceEdge } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Link, PlainList, Section, Soft, SoftParagraph } from "../../../components/Blocks";
import { type FlowEdge, FlowGraph, type FlowNode } from "../../../components/FlowGraph";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { navigate, recordUrl, subjectUrl } from "../../../shared/navigation/route";
import { useWorksAlone } from "../../../shared/session/session";
import { RowStates, StateChip } from "../../../shared/subject/State";
import { useShipmentRows } from "./shipmentRows";
import { TraceMap } from "./TraceMap";
import { traceColumns } from "./traceColumns";
import { useTraceFacts } from "./traceFacts";
import { traceLines } from "./traceLines";

/** Formats an edge's quantity. For a shared input, gives the total it is part of. */
function useEdgeLabel(form: "trace-shared" | "trace-shared-short"): (edge: TraceEdge) => string {
  const { t, f } = useLocale();
  return ({ quantity, shared }) => {
    if (shared) return t(`goods.${form}`, { quantity: f.quantity(shared.quantity), lots: shared.lots });
    return quantity ? f.quantity(quantity) : "EPCIS";
  };
}

function useTraceGraph(trace: Trace, subject: string): { nodes: FlowNode[]; edges: FlowEdge[] } {
  const { t, f } = useLocale();
  const edgeLabel = useEdgeLabel("trace-shared-short");
  const oneSided = useWorksAlone() ? [] : trace.nodes.filter((n) => n.row.single_sourced);
  const unverifiedSubjects = new Set(oneSided.map((n) => n.row.subject));
  const factsOf = useTraceFacts();
  const columns = traceColumns(trace);
  const nodes = trace.nodes.map((node): FlowNode => {
    const { row } = node;
    const { firm, when } = factsOf(node);
    return {
      id: row.subject,
      step: columns.get(row.subject) ?? node.step,
      title: f.local(row.name) || row.number,
      kind: t(`types.${row.type}`),
      number: row.number,
      notes: [firm, when].filter(Boolean),
      tone:
        row.status === "recalled"
          ? "bad"
          : unverifiedSubjects.has(row.subject) || row.recall_unknown
            ? "unverified"
            : "plain",
      self: row.subject === subject,
    };
  });
  const edges = trace.edges.map((e) => ({
    from: e.from,
    to: e.to,
    label: edgeLabel(e),
    unverified: unverifiedSubjects.has(e.from),
  }));
  return { nodes, edges };
}

/** A shipment's stage may contradict its working status, so it shows none until that is known. */
function LineStatus({ row, shipment }: { row: Row; shipment?: Row }) {
  if (shipment) return <RowStates row={shipment} brief />;
  return row.type !== "shipment" && row.status !== "ok" && <StateChip state={row.status} />;
}

function TraceList(props: { trace: Trace; direction: -1 | 1; title: string }) {
  const { t, f } = useLocale();
  const edgeLabel = useEdgeLabel("trace-shared");
  const lines = traceLines(props.trace, props.direction);
  const shipments = useShipmentRows(lines.map((line) => line.row));
  const factsOf = useTraceFacts();
  const facts = new Map(
    props.trace.nodes.map((node) => {
      const { firms, when } = factsOf(node);
      return [node.row.subject, [firms, when].filter(Boolean).join(" · ")];
    }),
  );
  if (!lines.length) return null;
  return (
    <>
      <h3 className="sr-h3">{props.title}</h3>
      <PlainList>
        {lines.map(({ row, depth, edge, totals }) => (
          <li key={`${edge.from} ${edge.to}`} className="sr-line" style={{ paddingLeft: depth * 24 }}>
            <Link href={subjectUrl(row.subject)}>{f.local(row.name) || row.number}</Link>
            <Soft>{`${t(`types.${row.type}`)} ${row.number}`}</Soft>
            <a className="sr-num sr-link" href={recordUrl(edge.record)}>
              {edgeLabel(edge)}
            </a>
            {totals.length > 0 && (
              <Soft>{t("goods.trace-total", { quantity: totals.map((total) => f.quantity(total)).join(" + ") })}</Soft>
            )}
            <Soft>{facts.get(row.subject)}</Soft>
            <LineStatus row={row} shipment={shipments.get(row.subject)} />
          </li>
        ))}
      </PlainList>
    </>
  );
}

function TraceContent({ trace, subject, mode }: { trace: Trace; subject: string; mode: string }) {
  const { t } = useLocale();
  const { nodes, edges } = useTraceGraph(trace, subject);
  if (trace.nodes.length < 2 && mode !== "map") return <SoftParagraph>{t("goods.trace-alone")}</SoftParagraph>;
  return (
    <>
      {mode === "flow" ? (
        <FlowGraph label={t("goods.trace")} nodes={nodes} edges={edges} onOpen={(id) => navigate(["subject", id])} />
      ) : mode === "map" ? (
        <TraceMap trace={trace} subject={subject} />
      ) : (
        <>
          <TraceList trace={trace} direction={-1} title={t("goods.from")} />
          <TraceList trace={trace} direction={1} title={t("goods.into")} />
        </>
      )}
      {trace.cut && <SoftParagraph>{t("goods.trace-cut")}</SoftParagraph>}
    </>
  );
}

export function TraceView({ subject }: { subject: string; full: boolean }) {
  const { t } = useLocale();
  const [mode, setMode] = useState("flow");
  const trace = useCall({ call: "trace", subject });
  const modeSwitch = (
    <SegmentedControl
      size="xs"
      value={mode}
      onChange={setMode}
      aria-label={t("goods.trace-form")}
      data={["flow", "tree", "map"].map((value) => ({ value, label: t(`goods.trace-${value}`) }))}
    />
  );
  return (
    <Section title={t("goods.trace")} actions={modeSwitch} id="trace">
      <ErrorBanner error={trace.error} />
      {trace.isPending && <LoadingSkeleton lines={4} />}
      {trace.data && <TraceContent trace={trace.data} subject={subject} mode={mode} />}
    </Section>
  );
}
