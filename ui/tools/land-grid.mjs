// Writes the land grid of the passport's map: `node ui/tools/land-grid.mjs`. It has one bit for each square degree from
// 84° N to 60° S, row by row from 180° W, in base64. The source is Natural Earth (public domain).

import { readFileSync, writeFileSync } from "node:fs";
import { geoEquirectangular, geoPath } from "d3-geo";
import { feature } from "topojson-client";

const [COLUMNS, ROWS, NORTH] = [360, 144, 84];
const atlas = JSON.parse(readFileSync(new URL("../node_modules/world-atlas/land-110m.json", import.meta.url), "utf8"));

// The projection cuts the outlines at the antimeridian.
const rings = [];
const projection = geoEquirectangular()
  .scale(180 / Math.PI)
  .translate([180, NORTH]);
geoPath(projection, {
  moveTo: (x, y) => rings.push([[x, y]]),
  lineTo: (x, y) => rings.at(-1).push([x, y]),
  closePath: () => rings.at(-1).push(rings.at(-1)[0]),
})(feature(atlas, atlas.objects.land));
const edges = rings.flatMap((ring) => ring.slice(1).map((end, i) => [...ring[i], ...end]));

const bits = new Uint8Array((COLUMNS * ROWS) / 8);
for (let row = 0; row < ROWS; row++) {
  const y = row + 0.5;
  const crossing = edges.filter(([, y1, , y2]) => y1 > y !== y2 > y);
  const crossings = crossing.map(([x1, y1, x2, y2]) => x1 + ((y - y1) / (y2 - y1)) * (x2 - x1));
  for (let column = 0; column < COLUMNS; column++) {
    const cell = row * COLUMNS + column;
    if (crossings.filter((x) => x < column + 0.5).length % 2) bits[cell >> 3] |= 1 << (cell & 7);
  }
}
writeFileSync(new URL("../src/verify/passport/land.txt", import.meta.url), `${Buffer.from(bits).toString("base64")}\n`);
