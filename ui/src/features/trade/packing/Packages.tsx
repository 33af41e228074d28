// Lists the contents of each package, grouped by product name, with lot and serial numbers.

import { useState } from "react";
import type { Content, Package } from "../../../api/generated";
import { PlainList, SoftParagraph, UnfoldButton } from "../../../components/Blocks";
import { nameOf, shortId, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import type { SubjectNames } from "../../../shared/records/RecordBody";
import { rangeLabel } from "./packageRanges";

/** Serialised items listed before the rest are collapsed. */
const MAX_ITEMS_SHOWN = 4;

interface ContentGroup {
  name: string;
  contents: Content[];
}

/** Groups contents by product name, in packing order. */
export function groupContents(contents: Content[], nameFor: (subject: string) => string): ContentGroup[] {
  const groups = new Map<string, Content[]>();
  for (const content of contents) {
    const name = nameFor(content.subject);
    groups.set(name, [...(groups.get(name) ?? []), content]);
  }
  return [...groups].map(([name, list]) => ({ name, contents: list }));
}

function ContentGroupView(props: { group: ContentGroup; names: SubjectNames }) {
  const { t, f } = useLocale();
  const [expanded, setExpanded] = useState(false);
  const { name, contents } = props.group;
  const lots = contents.filter((c) => !c.subject.startsWith("item:"));
  const pieces = contents.filter((c) => c.subject.startsWith("item:"));
  const number = (c: Content) => props.names[c.subject]?.number ?? shortId(c.subject);
  // Collapsing a single item would save no space.
  const shown = expanded || pieces.length <= MAX_ITEMS_SHOWN + 1 ? pieces : pieces.slice(0, MAX_ITEMS_SHOWN);
  const link = (c: Content) => (
    <a key={c.subject} className="sr-link sr-unbroken" href={subjectUrl(c.subject)} title={c.subject}>
      {number(c)}
    </a>
  );
  return (
    <div className="sr-goods">
      <div>{name}</div>
      {lots.map((c) => (
        <div key={c.subject} className="sr-goods-line">
          <span className="sr-num sr-right">{f.quantity(c.quantity)}</span>
          <span>
            {t("types.lot")} {link(c)}
          </span>
        </div>
      ))}
      {pieces.length > 0 && (
        <div className="sr-goods-line">
          <span className="sr-num sr-right">{t("shipments.pieces", { count: pieces.length })}</span>
          <span className="sr-goods-pieces">
            {shown.map(link)}
            {shown.length < pieces.length && (
              <UnfoldButton aria-expanded={false} onClick={() => setExpanded(true)}>
                {t("shipments.more-pieces", { count: pieces.length - shown.length })}
              </UnfoldButton>
            )}
          </span>
        </div>
      )}
    </div>
  );
}

export function PackageList({ packages, names }: { packages: Package[]; names: SubjectNames }) {
  const { t, f } = useLocale();
  if (!packages.length) return <SoftParagraph>{t("shipments.no-packages")}</SoftParagraph>;
  return (
    <PlainList data-testid="package-list">
      {packages.map((one) => (
        <li key={one.mark} className="sr-package">
          <div>
            <strong className="sr-num">{rangeLabel(one)}</strong>
            <div className="sr-soft">
              {t(`values.package.${one.kind}`, one.kind)}
              {one.count !== undefined && ` × ${f.number(one.count)}`}
              {one.gross_grams !== undefined && ` · ${f.mass(one.gross_grams)}`}
            </div>
          </div>
          <div>
            {groupContents(one.contents, (subject) => nameOf(subject, names, f.language)).map((group) => (
              <ContentGroupView key={group.name} group={group} names={names} />
            ))}
          </div>
        </li>
      ))}
    </PlainList>
  );
}
