// Places labels on a map so that they cover neither markers nor each other.

export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export const LINE_HEIGHT = 14;

/** An estimate for 12 px type, in which Chinese characters are about twice as wide. */
export const textWidth = (text: string): number => [...text].reduce((sum, c) => sum + (c > "\u2e7f" ? 12 : 6.6), 0);

const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** The free area of a map. Whatever asks first gets its place. */
export class LabelSpace {
  private readonly taken: Box[] = [];
  private readonly size: { width: number; height: number };

  constructor(size: { width: number; height: number }) {
    this.size = size;
  }

  reserve(x: number, y: number, radius: number): void {
    this.taken.push({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius });
  }

  /** Takes a box if it is free and within the map. */
  take(box: Box): boolean {
    const { width, height } = this.size;
    const inside = box.x >= 2 && box.y >= 2 && box.x + box.width <= width - 2 && box.y + box.height <= height - 2;
    if (!inside || this.taken.some((other) => overlap(box, other))) return false;
    this.taken.push(box);
    return true;
  }

  /** A box for lines of text next to a marker, over as few of the points to `avoid` as possible. */
  beside(x: number, y: number, radius: number, lines: string[], avoid: Array<[number, number]> = []): Box | undefined {
    const width = Math.max(...lines.map(textWidth)) + 10;
    const height = lines.length * LINE_HEIGHT + 5;
    const gap = radius + 2;
    const rows = [y + gap, y - gap - height];
    const corners = [
      ...[x - width / 2, x - gap, x + gap - width].flatMap((left) => rows.map((top) => ({ x: left, y: top }))),
      ...[x + gap, x - gap - width].flatMap((left) => [y - height / 2, ...rows].map((top) => ({ x: left, y: top }))),
    ];
    const covered = (box: Box) => avoid.filter(([x, y]) => overlap(box, { x, y, width: 0, height: 0 })).length;
    const boxes = corners.map((corner) => ({ ...corner, width, height }));
    return boxes.sort((one, other) => covered(one) - covered(other)).find((box) => this.take(box));
  }
}
