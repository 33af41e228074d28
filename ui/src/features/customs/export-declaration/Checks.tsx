// The pre-filing check of an export declaration: what is still missing, apart from what is wrong.

import { errorMessage } from "../../../api/errors";
import type { DeclarationBox, DeclarationDraft, UserError } from "../../../api/generated";
import { Banner, Hint, PlainList, Section } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { AgreedAspects, FindingText, LevelChip } from "../cases/Findings";
import { RulesDate } from "../filings/Rules";

const GAPS = ["missing", "for-messages", "cost", "brand-type"].map((code) => `declaration.${code}`);
const isGap = ({ code }: UserError) => GAPS.includes(code);

/** Customs want these too, but they are often known only later, so signing does not wait for them. */
const LATER_BOXES: DeclarationBox[] = ["bill", "conveyance", "contract", "package-kind", "port", "exit-port"];
/** Article numbers named after a label. */
const MAX_ARTICLES = 3;

/** Names each field once; a cell of the goods is followed by its products. */
function useLines({ rows }: DeclarationDraft) {
  const { t } = useLocale();
  const label = ({ code, field }: UserError) => {
    const [group, name, cell] = field?.split(".") ?? [];
    if (code === "declaration.brand-type") return t("declaration.brand-and-preference");
    if (group === "goods") return t(`declaration.cells.${cell}`);
    if (group === "boxes") return t(`declaration.boxes.${name}`);
    if (group === "costs") return t([`declaration.costs.${name}`, `customs.costs.${name}`]);
    return group === "reason" ? t("declaration.reason") : "";
  };
  return (problems: UserError[]) => {
    const lines = new Map<string, string[]>();
    for (const problem of problems) {
      const text = [label(problem), !isGap(problem) && errorMessage(t, problem)].filter(Boolean).join(" · ");
      const row = rows[Number(/^goods\.(\d+)/.exec(problem.field ?? "")?.[1])];
      lines.set(text, [...(lines.get(text) ?? []), ...(row ? [row.number] : [])]);
    }
    return [...lines].map(([text, articles]) => {
      const many = articles.length > MAX_ARTICLES;
      const which = many ? t("declaration.products", { number: articles.length }) : articles.join(", ");
      return <li key={text}>{which ? `${text} (${which})` : text}</li>;
    });
  };
}

export function Checks({ draft }: { draft: DeclarationDraft }) {
  const { t, f } = useLocale();
  const lines = useLines(draft);
  const all = [...draft.problems, ...draft.warnings];
  const missing = all.filter(isGap);
  const wrong = all.filter((problem) => !isGap(problem));
  const later = draft.asked
    .filter(([box, need]) => need !== "required" && LATER_BOXES.includes(box) && !draft.form.boxes[box])
    .map(([box]) => t(`declaration.boxes.${box}`));
  const isClean = !all.length && !later.length && !draft.findings.length;
  return (
    <Section title={t("customs.look")} id="customs-look">
      {wrong.length > 0 && (
        <Banner tone="refused" id="check-wrong" title={t("declaration.wrong", { number: wrong.length })}>
          <PlainList>{lines(wrong)}</PlainList>
        </Banner>
      )}
      {missing.length + later.length > 0 && (
        <Banner
          tone="late"
          id="check-missing"
          title={t("declaration.missing", { number: missing.length + later.length })}
        >
          <PlainList>
            {lines(missing)}
            {later.length > 0 && <li>{t("declaration.later", { boxes: f.list(later) })}</li>}
          </PlainList>
        </Banner>
      )}
      {isClean && <Hint>{t("customs.nothing-found")}</Hint>}
      {draft.findings.length > 0 && <Hint>{t("declaration.findings-why")}</Hint>}
      <PlainList>
        {draft.findings.map((finding, n) => (
          <li key={n}>
            <LevelChip level={finding.level} /> <FindingText finding={finding} documents={undefined} />
          </li>
        ))}
      </PlainList>
      <AgreedAspects customsCase={draft} />
      <RulesDate />
    </Section>
  );
}
