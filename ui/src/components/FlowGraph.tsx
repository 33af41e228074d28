// A left-to-right graph in SVG: one column per step, with labelled arrows between the nodes.

import type { KeyboardEvent, ReactNode } from "react";

export interface FlowNode {
  id: string;
  step: number;
  title: string;
  /** A short type label. */
  kind: string;
  number: string;
  /** Further lines below the number. */
  notes?: string[];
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

/** Sizes in pixels; `titleWidth` and `subtitleWidth` in letters. */
const NARROW_BOX = { width: 180, height: 74, gapX: 72, gapY: 18, titleLines: 2, titleWidth: 20, subtitleWidth: 23 };
const WIDE_BOX = { width: 360, height: 54, gapX: 72, gapY: 8, titleLines: 1, titleWidth: 46, subtitleWidth: 52 };
type BoxSize = typeof NARROW_BOX;

/** Horizontal margin inside the SVG, because a scroll container drops its trailing padding. */
const MARGIN = 16;

const NOTE_HEIGHT = 15;
/** The room that an edge takes in a column that it crosses. */
const LANE_HEIGHT = 4;
const ARROW_LENGTH = 7;

/** Places the boxes, and for each edge a lane in every column between its ends, so that it passes behind no box. */
function layOut(nodes: FlowNode[], edges: FlowEdge[], box: BoxSize) {
  const steps = [...new Set(nodes.map((n) => n.step))].sort((a, b) => a - b);
  const columnOf = new Map(nodes.map((node) => [node.id, steps.indexOf(node.step)]));
  const boxHeight = box.height + NOTE_HEIGHT * Math.max(0, ...nodes.map((node) => node.notes?.length ?? 0));
  const positions = new Map<string, NodePosition>();
  const lanes = edges.map((): NodePosition[] => []);
  const columns = steps.map((step, at) => {
    const boxes = nodes.filter((node) => node.step === step);
    const crosses = ({ from, to }: FlowEdge) => (columnOf.get(from) ?? at) < at && at < (columnOf.get(to) ?? at);
    const crossing = lanes.filter((_, n) => crosses(edges[n] as FlowEdge));
    const height = boxes.length * (boxHeight + box.gapY) + crossing.length * (LANE_HEIGHT + box.gapY);
    return { boxes, crossing, height };
  });
  const height = Math.max(boxHeight, ...columns.map((column) => column.height)) + box.gapY;
  columns.forEach((column, at) => {
    const x = MARGIN + at * (box.width + box.gapX);
    let y = (height - column.height + box.gapY) / 2;
    for (const node of column.boxes) {
      positions.set(node.id, { x, y });
      y += boxHeight + box.gapY;
    }
    for (const lane of column.crossing) {
      lane.push({ x, y: y + LANE_HEIGHT / 2 });
      y += LANE_HEIGHT + box.gapY;
    }
  });
  const width = columns.length * box.width + Math.max(0, columns.length - 1) * box.gapX;
  return { positions, lanes, boxHeight, height, width: 2 * MARGIN + width };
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
function subtitleOf({ kind, number }: FlowNode, width: number): string {
  const maxWidth = width - displayWidth(kind);
  const short = displayWidth(number) > maxWidth && displayWidth(number) <= 12;
  return short
    ? `${truncateEnd(kind, width - 1 - displayWidth(number))} ${number}`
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
    const across = (x - from.x) * right;
    const along = (y - from.y) * down;
    if (across > 0) return across * 1e4 + Math.abs(y - from.y);
    return along > 0 && x === from.x ? along : Number.POSITIVE_INFINITY;
  });
  const nearest = Math.min(...distances);
  return Number.isFinite(nearest) ? distances.indexOf(nearest) : -1;
}

interface NodeBoxProps {
  node: FlowNode;
  at: NodePosition;
  box: BoxSize;
  height: number;
  /** Whether this node is the graph's single tab stop. */
  isTabStop: boolean;
  open(): void;
  /** Index of the node that an arrow key moves to from here. */
  neighbourIndex(key: string): number;
}

function NodeBox(props: NodeBoxProps) {
  const { node, at, box, open } = props;
  const title =
    box.titleLines > 1 ? wrapTwoLines(node.title, box.titleWidth) : [truncateEnd(node.title, box.titleWidth)];
  const subtitleY = box.height - 13;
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
      <title>{[node.title, `${node.kind} ${node.number}`, ...(node.notes ?? [])].join("\n")}</title>
      <rect width={box.width} height={props.height} rx="6" />
      {title.map((line, n) => (
        <text key={n} x="12" y={24 + n * 17} className="sr-flow-title">
          {line}
        </text>
      ))}
      <text x="12" y={subtitleY} className="sr-flow-under">
        {subtitleOf(node, box.subtitleWidth)}
      </text>
      {node.notes?.map((note, n) => (
        <text key={n} x="12" y={subtitleY + (n + 1) * NOTE_HEIGHT} className="sr-flow-under">
          {truncateEnd(note, 27)}
        </text>
      ))}
    </g>
  );
}

/** An arrow from the right of one box through its lanes to the left of another; the positions are those of the middles. */
function EdgeArrow(props: {
  edge: FlowEdge;
  from: NodePosition;
  lanes: NodePosition[];
  to: NodePosition;
  box: BoxSize;
}) {
  const { edge, from, lanes, to, box } = props;
  const curve = (a: NodePosition, b: NodePosition) => {
    const middle = (a.x + box.width + b.x) / 2;
    return `C${middle},${a.y} ${middle},${b.y} ${b.x},${b.y}`;
  };
  const through = lanes.map((lane, n) => `${curve(lanes[n - 1] ?? from, lane)} h${box.width}`);
  const last = curve(lanes.at(-1) ?? from, { x: to.x - ARROW_LENGTH, y: to.y });
  const [lane] = lanes;
  const label = lane
    ? { x: lane.x + box.width / 2, y: lane.y }
    : { x: (from.x + box.width + to.x) / 2, y: (from.y + to.y) / 2 };
  return (
    <g className={edge.unverified ? "sr-flow-edge sr-flow-unsure" : "sr-flow-edge"}>
      <path d={`M${from.x + box.width},${from.y} ${through.join(" ")} ${last}`} />
      <polygon points={`0,0 ${-ARROW_LENGTH},-4 ${-ARROW_LENGTH},4`} transform={`translate(${to.x},${to.y})`} />
      <text x={label.x} y={label.y - 6} textAnchor="middle">
        {edge.label}
      </text>
    </g>
  );
}

export function FlowGraph({
  nodes,
  label,
  edges,
  isWide,
  onOpen,
}: {
  label: string;
  nodes: FlowNode[];
  edges: FlowEdge[];
  /** Low, wide boxes, for a graph of few columns and many rows. */
  isWide?: boolean;
  onOpen(id: string): void;
}) {
  const box = isWide ? WIDE_BOX : NARROW_BOX;
  const { positions, lanes, boxHeight, width, height } = layOut(nodes, edges, box);
  // Long arrows cross the labels of short ones, so they lie beneath.
  const longestFirst = edges.map((edge, n) => ({ edge, through: lanes[n] ?? [] }));
  longestFirst.sort((a, b) => b.through.length - a.through.length);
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
        {longestFirst.map(({ edge, through }, n) => {
          const [from, to] = [positions.get(edge.from), positions.get(edge.to)].map(
            (at) => at && { x: at.x, y: at.y + boxHeight / 2 },
          );
          return from && to && <EdgeArrow key={n} edge={edge} from={from} lanes={through} to={to} box={box} />;
        })}
        {nodes.map((node, n) => {
          const at = places[n] as NodePosition;
          return (
            <NodeBox
              key={node.id}
              node={node}
              at={at}
              box={box}
              height={boxHeight}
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
