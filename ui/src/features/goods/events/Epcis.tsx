// Shows the identifiers and terms of EPCIS events, and what the events say is in a container now.

import type { EpcContent, EpcPage, Row } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Hint, Link, Section, Soft, SoftParagraph, Subline } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { decodeEscapes } from "../../../shared/format/escapes";
import { useLocale } from "../../../shared/format/format";
import { epcUrl, subjectUrl } from "../../../shared/navigation/route";
import { RowStates } from "../../../shared/subject/State";
import "./epcis.css";

const INDENT_PIXELS = 20;

/** Translates a vocabulary term. A custom term is shown as the last segment of its URI. */
export function useVocabularyTerm() {
  const { t } = useLocale();
  return (list: string, term: string) => t(`epcis.${list}.${term}`, term.slice(term.search(/[^:/#]*$/)));
}

/**
 * The application identifier and value pairs of a canonical GS1 Digital Link (GS1 Digital Link URI Syntax 1.5); empty
 * for other URIs.
 */
function parseDigitalLink(id: string): Array<[string, string]> {
  const path = /^https:\/\/id\.gs1\.org((?:\/\d{2,4}\/[^/?#]+)+)$/.exec(id)?.[1];
  const parts = path?.slice(1).split("/") ?? [];
  return parts.flatMap((part, n) => (n % 2 ? [[parts[n - 1] ?? "", decodeEscapes(part)] as [string, string]] : []));
}

/** Names a GS1 key by its parts, a container or one of our own names by its number, and any other identifier verbatim. */
export function useIdentifierText() {
  const { t } = useLocale();
  return (id: string, keys?: Array<[string, string]>) => {
    const number = /^urn:epc:id:bic:(.+)$/.exec(id)?.[1];
    if (number) return t("mapping.container", { number });
    if (id.startsWith("urn:sealroad:")) return decodeEscapes(id.slice(id.lastIndexOf(":") + 1));
    const pairs = keys?.length ? keys : parseDigitalLink(id);
    return pairs.map(([ai, value]) => `${t(`epcis.ai.${ai}`, `(${ai})`)} ${value}`).join(" · ") || id;
  };
}

/** An identifier, linked to its subject if that is known, or else with `linked` to its events. */
export function EpcisIdentifier(props: { id: string; keys?: Array<[string, string]>; row?: Row; linked?: boolean }) {
  const { f } = useLocale();
  const { id, row } = props;
  const text = useIdentifierText()(id, props.keys);
  if (!row) return <span title={id}>{props.linked ? <Link href={epcUrl(id)}>{text}</Link> : text}</span>;
  return (
    <>
      <Link href={subjectUrl(row.subject)} title={id}>
        {f.local(row.name) || row.number}
      </Link>{" "}
      <Soft>{text}</Soft>
    </>
  );
}

function ContentLine({ line }: { line: EpcContent }) {
  const { t, f } = useLocale();
  const { goods, serials, quantity } = line;
  const hasMore = serials.length > 0 && serials.length < (quantity?.value ?? 0);
  return (
    <li style={{ paddingInlineStart: line.depth * INDENT_PIXELS }}>
      <span>
        {goods?.type === "lot" ? (
          <Link href={subjectUrl(goods.subject)}>
            {f.local(goods.name)} · {t("types.lot")} {goods.number}
          </Link>
        ) : (
          <EpcisIdentifier id={line.id} row={goods ?? undefined} linked={serials.length === 0} />
        )}{" "}
        {goods?.recalled && <RowStates row={goods} />}
        {serials.length > 0 && <Subline>{[...serials, ...(hasMore ? ["…"] : [])].join(", ")}</Subline>}
      </span>
      <span className="sr-num">{quantity && f.quantity(quantity)}</span>
    </li>
  );
}

export function EpcContents({ page }: { page: EpcPage }) {
  const { t } = useLocale();
  return (
    <Section title={t("mapping.contents")} id="epc-contents">
      {page.contents.length === 0 && <SoftParagraph>{t("mapping.empty")}</SoftParagraph>}
      <ul className="sr-plain sr-epc-lines">
        {page.contents.map((line, n) => (
          <ContentLine key={`${line.id} ${n}`} line={line} />
        ))}
      </ul>
      {page.contents_cut && <Hint>{t("mapping.contents-cut")}</Hint>}
    </Section>
  );
}

/** The contents of a scanned container that only events describe; nothing for any other row. */
export function ScannedContents({ row }: { row: Row | null | undefined }) {
  const isContainer = row?.type === "epc";
  const page = useCall({ call: "epc", id: row?.subject ?? "" }, { enabled: isContainer });
  if (!isContainer) return null;
  return page.data ? <EpcContents page={page.data} /> : <ErrorBanner error={page.error} />;
}
