// A left-to-right graph in SVG: one column per step, with labelled curves between the nodes.

import type { KeyboardEvent, ReactNode } from "react";

export interface FlowNode {
  id: string;
  step: number;
  title: string;
  /** A short type label. */
  kind: string;
  number: string;
  mark?: ReactNode;
  tone: "plain" | "unverified" | "bad";
  self: boolean;
}
export interface FlowEdge {
  from: string;
  to: string;
  label: string;
  unverified: boolean;
}

const NODE_BOX = { width: 180, height: 74, gapX: 72, gapY: 18 };
/** Horizontal margin inside the SVG, because a scroll container drops its trailing padding. */
const MARGIN = 16;

function layOutNodes(nodes: FlowNode[]) {
  const steps = [...new Set(nodes.map((n) => n.step))].sort((a, b) => a - b);
  const columns = steps.map((step) => nodes.filter((n) => n.step === step));
  const maxRows = Math.max(1, ...columns.map((c) => c.length));
  const height = maxRows * (NODE_BOX.height + NODE_BOX.gapY) + NODE_BOX.gapY;
  const positions = new Map<string, NodePosition>();
  columns.forEach((column, at) => {
    const free = height - column.length * (NODE_BOX.height + NODE_BOX.gapY) + NODE_BOX.gapY;
    column.forEach((node, line) => {
      positions.set(node.id, {
        x: MARGIN + at * (NODE_BOX.width + NODE_BOX.gapX),
        y: free / 2 + line * (NODE_BOX.height + NODE_BOX.gapY),
      });
    });
  });
  const width = columns.length * NODE_BOX.width + Math.max(0, columns.length - 1) * NODE_BOX.gapX;
  return { positions, height, width: 2 * MARGIN + width };
}

/** Display width of a text; a Chinese character counts as two letters. */
const displayWidth = (text: string) => [...text].reduce((sum, c) => sum + (c > "\u2e80" ? 2 : 1), 0);

/** Truncates the end of a text to fit the width. */
function truncateEnd(text: string, maxWidth: number): string {
  if (displayWidth(text) <= maxWidth) return text;
  const letters = [...text];
  while (letters.length && displayWidth(letters.join("")) > maxWidth - 1) letters.pop();
  return `${letters.join("").trimEnd()}…`;
}

/** Truncates the start of a text, because numbers differ at their end. */
function truncateStart(text: string, maxWidth: number): string {
  if (displayWidth(text) <= maxWidth) return text;
  const letters = [...text];
  while (letters.length && displayWidth(letters.join("")) > maxWidth - 1) letters.shift();
  return `…${letters.join("").trimStart()}`;
}

/** Truncates a name at its end and a number at its start. */
const truncateNameOrNumber = (text: string, maxWidth: number) =>
  (/[\s\u2e80-\uffff]/.test(text) ? truncateEnd : truncateStart)(text, maxWidth);

/** The kind and number on one line. A short number identifies the node, so a long kind is truncated instead. */
function subtitleOf({ kind, number }: FlowNode): string {
  const maxWidth = 23 - displayWidth(kind);
  const short = displayWidth(number) > maxWidth && displayWidth(number) <= 12;
  return short
    ? `${truncateEnd(kind, 22 - displayWidth(number))} ${number}`
    : `${kind} ${truncateNameOrNumber(number, maxWidth)}`.trimStart();
}

/** Wraps a text onto two lines, breaking between words and between Chinese characters. */
export function wrapTwoLines(text: string, maxWidth: number): [string, string] {
  const words = text.match(/[\u2e80-\uffff]|[^\s\u2e80-\uffff]+\s*|\s+/g) ?? [];
  let first = "";
  while (words.length && displayWidth((first + words[0]).trimEnd()) <= maxWidth) first += words.shift();
  if (!first) return [truncateEnd(text, maxWidth), ""];
  return [first.trimEnd(), truncateEnd(words.join(""), maxWidth)];
}

interface NodePosition {
  x: number;
  y: number;
}

/** The direction of each arrow key. */
const ARROW_DIRECTIONS: Record<string, [x: number, y: number]> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/**
 * Index of the position that an arrow key moves to: the nearest in the next column, or the neighbour in the same
 * column. Returns -1 if there is none.
 */
export function nextNodeIndex(positions: NodePosition[], from: NodePosition, key: string): number {
  const [right, down] = ARROW_DIRECTIONS[key] ?? [0, 0];
  const distances = positions.map(({ x, y }) => {
    const [across, along] = [(x - from.x) * right, (y - from.y) * down];
    if (across > 0) return across * 1e4 + Math.abs(y - from.y);
    return along > 0 && x === from.x ? along : Number.POSITIVE_INFINITY;
  });
  const nearest = Math.min(...distances);
  return Number.isFinite(nearest) ? distances.indexOf(nearest) : -1;
}

interface NodeBoxProps {
  node: FlowNode;
  at: NodePosition;
  /** Whether this node is the graph's single tab stop. */
  isTabStop: boolean;
  open(): void;
  /** Index of the node that an arrow key moves to from here. */
  neighbourIndex(key: string): number;
}

function NodeBox(props: NodeBoxProps) {
  const { node, at, open } = props;
  const press = (event: KeyboardEvent<SVGGElement>) => {
    const next = props.neighbourIndex(event.key);
    const boxes = event.currentTarget.parentElement?.querySelectorAll<SVGElement>('[role="button"]');
    if (event.key === "Enter" || event.key === " ") open();
    else if (next >= 0) boxes?.[next]?.focus();
    else return;
    event.preventDefault();
  };
  return (
    <g
      role="button"
      tabIndex={props.isTabStop ? 0 : -1}
      transform={`translate(${at.x},${at.y})`}
      className={`sr-flow-node sr-flow-${node.tone}${node.self ? " sr-flow-self" : ""}`}
      onClick={open}
      onKeyDown={press}
      data-testid={`trace-${node.id}`}
    >
      {/* The accessible name, which also shows the untruncated text. */}
      <title>{`${node.title}\n${node.kind} ${node.number}`}</title>
      <rect width={NODE_BOX.width} height={NODE_BOX.height} rx="6" />
      {wrapTwoLines(node.title, 20).map((line, n) => (
        <text key={n} x="12" y={24 + n * 17} className="sr-flow-title">
          {line}
        </text>
      ))}
      <text x="12" y="61" className="sr-flow-under">
        {subtitleOf(node)}
      </text>
    </g>
  );
}

export function FlowGraph({
  nodes,
  label,
  edges,
  onOpen,
}: {
  label: string;
  nodes: FlowNode[];
  edges: FlowEdge[];
  onOpen(id: string): void;
}) {
  const { positions, width, height } = layOutNodes(nodes);
  const places = nodes.map((node) => positions.get(node.id) ?? { x: 0, y: 0 });
  const first = Math.max(
    0,
    nodes.findIndex((node) => node.self),
  );
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a box that scrolls must be reachable by keyboard
    <div className="sr-flow" tabIndex={0} role="group" aria-label={label}>
      <svg
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
        role="group"
        aria-label={label}
        data-testid="trace-flow"
      >
        {edges.map((edge, n) => {
          const a = positions.get(edge.from);
          const b = positions.get(edge.to);
          if (!a || !b) return null;
          const [x1, y1, x2, y2] = [a.x + NODE_BOX.width, a.y + NODE_BOX.height / 2, b.x, b.y + NODE_BOX.height / 2];
          const bend = (x2 - x1) / 2;
          return (
            <g key={n} className={edge.unverified ? "sr-flow-edge sr-flow-unsure" : "sr-flow-edge"}>
              <path d={`M${x1},${y1} C${x1 + bend},${y1} ${x2 - bend},${y2} ${x2},${y2}`} />
              <text x={(x1 + x2) / 2} y={(y1 + y2) / 2 - 5} textAnchor="middle">
                {edge.label}
              </text>
            </g>
          );
        })}
        {nodes.map((node, n) => {
          const at = places[n] as NodePosition;
          return (
            <NodeBox
              key={node.id}
              node={node}
              at={at}
              isTabStop={n === first}
              open={() => onOpen(node.id)}
              neighbourIndex={(key) => nextNodeIndex(places, at, key)}
            />
          );
        })}
      </svg>
    </div>
  );
}
