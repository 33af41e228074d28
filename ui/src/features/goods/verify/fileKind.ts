// Detects dropped files that are not evidence, by their first bytes and structure, before verification starts.

import { evidenceInPdf, isPdf, MAX_PDF_BYTES, type PdfProblem } from "../../../verify/page/pdf";

export type KnownFileKind = "anchor" | "epcis" | "database" | "keys" | "credit-proof";

/** Larger files are not parsed just to detect an anchor or EPCIS document: 32 MiB. */
const MAX_SNIFF_BYTES = 32 * 1_048_576;

/** Returns null for evidence and for unrecognised files. */
export async function detectFileKind(file: File): Promise<KnownFileKind | null> {
  const head = new TextDecoder().decode(await file.slice(0, 16).arrayBuffer());
  // Database file format, section 1.3: the header string.
  if (head.startsWith("SQLite format 3")) return "database";
  if (/\.sealed$/.test(file.name)) return "keys";
  if (file.size > MAX_SNIFF_BYTES) return null;
  const text = new TextDecoder().decode(await file.arrayBuffer()).trimStart();
  // EPCIS 2.0 is also written in XML.
  if (/^<[^>]*>?\s*<?[^>]*EPCISDocument/.test(text.slice(0, 1_000))) return "epcis";
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value !== "object" || value === null) return null;
    const { form, type } = value as { form?: unknown; type?: unknown };
    if (typeof form === "string" && form.startsWith("sealroad-anchor.")) return "anchor";
    if (typeof form === "string" && form.startsWith("sealroad-credit-proof.")) return "credit-proof";
    return type === "EPCISDocument" || type === "EPCISQueryDocument" ? "epcis" : null;
  } catch {
    return null;
  }
}

export type PdfOutcome = PdfProblem | "found";

/** The file itself, or the evidence inside it if it is a PDF. */
export async function readEvidence(file: File): Promise<{ evidence: Blob | null; pdf: PdfOutcome | null }> {
  // One byte above the limit is enough for the core to refuse it.
  const head = file.slice(0, MAX_PDF_BYTES + 1);
  const bytes = new Uint8Array(await head.arrayBuffer());
  if (!isPdf(bytes)) return { evidence: head, pdf: null };
  const found = await evidenceInPdf(bytes);
  if (typeof found === "string") return { evidence: null, pdf: found };
  return { evidence: new Blob([new Uint8Array(found)]), pdf: "found" };
}
