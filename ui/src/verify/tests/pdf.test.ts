// Tests the extraction of embedded evidence from PDFs, including damaged and oversized ones.

// @vitest-environment node
import { deflateSync } from "node:zlib";
import { expect, test } from "vitest";
import { verifyEvidence } from "../evidence";
import { MAX_EVIDENCE_BYTES } from "../evidence-parser";
import { evidenceInPdf, isPdf, MAX_ATTACHMENTS, MAX_PDF_BYTES } from "../page/pdf";
import { readSample } from "./samples";

const packingList = readSample("packing-list.pdf");
const lot = readSample("lot.json");
const piece = readSample("piece.json");

const joinBytes = (...parts: (string | Uint8Array)[]) =>
  Uint8Array.from(Buffer.concat(parts.map((one) => Buffer.from(one))));
const buildPdf = (...objects: (string | Uint8Array)[]) => joinBytes("%PDF-1.7\n", ...objects, "%%EOF");
const embeddedFileStream = (members: string, data: Uint8Array) =>
  joinBytes(`7 0 obj\n<< /Type /EmbeddedFile ${members} >>\r\nstream\r\n`, data, "\nendstream\nendobj\n");
function compressedStream(file: Uint8Array): Uint8Array {
  const data = deflateSync(file);
  return embeddedFileStream(`/Params << /Size 1 >> /Filter [/FlateDecode] /Length ${data.length}`, data);
}

test("finds and verifies the evidence in a packing list", async () => {
  expect(isPdf(packingList)).toBe(true);
  const { report, evidence } = verifyEvidence((await evidenceInPdf(packingList)) as Uint8Array, {});
  expect(report.verdict).toBe("consistent");
  expect(evidence?.about).toMatch(/^shipment:.*:NB-1$/);
});

test("finds evidence for an audience", async () => {
  const forBuyer = readSample("shipment-for-buyer.json");
  expect(await evidenceInPdf(buildPdf(compressedStream(forBuyer)))).toEqual(forBuyer);
});

test("does not mistake evidence containing a PDF header for a PDF", () => {
  expect(isPdf(joinBytes('{"about":"%PDF-1.7"}'))).toBe(false);
});

test("handles other attachments, uncompressed streams and indirect lengths", async () => {
  expect(
    await evidenceInPdf(
      buildPdf(compressedStream(joinBytes("<invoice/>")), compressedStream(lot), compressedStream(lot)),
    ),
  ).toEqual(lot);
  expect(
    await evidenceInPdf(buildPdf(embeddedFileStream("/Length 8 0 R", lot), `8 0 obj\n${lot.length}\nendobj\n`)),
  ).toEqual(lot);
});

test.each([
  ["none", "no attachment", () => buildPdf()],
  ["none", "another attachment", () => buildPdf(compressedStream(joinBytes("<invoice/>")))],
  ["several", "two evidence files", () => buildPdf(compressedStream(lot), compressedStream(piece))],
  ["damaged", "a file that is cut off", () => buildPdf(compressedStream(lot)).slice(0, 3000)],
  ["damaged", "data that does not unpack", () => buildPdf(embeddedFileStream("/Filter /FlateDecode /Length 99", lot))],
  [
    "damaged",
    "an attachment that unpacks to too much",
    () => buildPdf(compressedStream(new Uint8Array(MAX_EVIDENCE_BYTES + 1))),
  ],
  [
    "limit",
    "too many attachments",
    () => buildPdf(...Array(MAX_ATTACHMENTS + 1).fill(compressedStream(joinBytes("a")))),
  ],
  ["limit", "too many bytes", () => new Uint8Array(MAX_PDF_BYTES + 1)],
])("%s: %s", async (problem, _, file) => expect(await evidenceInPdf(file())).toBe(problem));

test("a flipped bit gives the same evidence or a problem, never an exception", async () => {
  const good = Buffer.from((await evidenceInPdf(packingList)) as Uint8Array);
  const at = Buffer.from(packingList).indexOf("/Type/EmbeddedFile");
  for (let n = -30; n < 170; n++) {
    const bad = packingList.slice();
    const place = at + (n < 130 ? n : n * 50);
    bad[place] = (bad[place] ?? 0) ^ (1 << (n & 7));
    const found = await evidenceInPdf(bad);
    expect(typeof found === "string" || good.equals(found), `byte ${place}`).toBe(true);
  }
}, 60_000);
