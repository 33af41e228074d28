// The data that the application puts into the passport page (protocol, section 37). None of it is trusted: the evidence
// is verified, and notices, proofs, files and the picture are checked against it.

import type { LocalText } from "../page/values";

const DATA_START = 'id="passport-data">';

/** A leaf of a list of serial numbers with its audit path, in hex. */
export type LeafProof = { readonly id: string; readonly index: number; readonly path: readonly string[] };

type PagePlace = {
  readonly name?: LocalText;
  readonly point?: { readonly lat_e6: number; readonly lon_e6: number } | null;
};

/** What `sealroad passport serve` says beyond the evidence. */
export type ServerReport = {
  readonly is_copied: boolean;
  readonly alarms: readonly string[];
  readonly asks_code: boolean;
  readonly code_result: string | null;
  readonly first_day: string | null;
};

/** The verifier's own names of UN/LOCODEs and tariff headings. They are never read from a file's data. */
export type Names = {
  readonly places?: Readonly<Record<string, PagePlace>>;
  readonly headings?: Readonly<Record<string, LocalText>>;
  /** The labels of the templates of data sheets in further languages, by their English text. */
  readonly labels?: Readonly<Record<string, LocalText>> | null;
};

export type PageData = {
  readonly evidence?: string | null;
  readonly notices?: readonly string[];
  readonly base_url?: string | null;
  readonly url?: string | null;
  readonly picture?: string;
  readonly former_numbers?: readonly string[];
  readonly serial?: string | null;
  readonly proofs?: readonly LeafProof[];
  readonly unit_sheets?: string | null;
  readonly has_list_files?: boolean;
  readonly has_item_files?: boolean;
  readonly server?: ServerReport | null;
};

/** Fetches a file of the page's own site as text; null if the site does not have it. Throws if it cannot be reached. */
export type FetchFile = (path: string) => Promise<string | null>;

/** The data of a passport's HTML, found as the core finds it; null for any other file. */
export function dataOfFile(text: string): PageData | null {
  const start = text.indexOf(DATA_START);
  if (start < 0 || !text.trimStart().startsWith("<")) return null;
  return readPageData(text.slice(start + DATA_START.length).split("</script", 1)[0] ?? "");
}

/** Damaged data reads as evidence that fails its check. */
export function readPageData(text: string): PageData {
  try {
    return JSON.parse(text) ?? {};
  } catch {
    return { evidence: "{" };
  }
}
