// Shows customs risk findings: the message, the severity and a link to the contradicting document. Severity is shown by
// label and icon, never by colour alone.

import { type Icon, IconAlertTriangle, IconEye, IconPencilExclamation } from "@tabler/icons-react";
import type { CaseFinding, CustomsCase, FindingLevel, Papers } from "../../../api/generated";
import { Hint, Link, SoftParagraph } from "../../../components/Blocks";
import { Chip, type Tone } from "../../../components/Chip";
import { useLocale } from "../../../shared/format/format";
import { recordUrl, subjectUrl } from "../../../shared/navigation/route";
import { documentKindOf, recordForCell } from "./cells";
import { useCellName } from "./names";

const LEVEL_STYLES: Record<FindingLevel, [Tone, Icon]> = {
  contradiction: ["refused", IconAlertTriangle],
  missing: ["late", IconPencilExclamation],
  look: ["signed", IconEye],
};
export const LEVELS = Object.keys(LEVEL_STYLES) as FindingLevel[];

export function LevelChip({ level, count }: { level: FindingLevel; count?: number }) {
  const { t } = useLocale();
  const [tone, icon] = LEVEL_STYLES[level];
  const label = t(`customs.levels.${level}`);
  return (
    <Chip tone={tone} icon={icon} id={`level-${level}`}>
      {count === undefined ? label : `${count} × ${label}`}
    </Chip>
  );
}

/** A finding's message, with a link to the record of the contradicting document. */
export function FindingText({ finding, documents }: { finding: CaseFinding; documents: Papers | undefined }) {
  const { t, f } = useLocale();
  const name = useCellName();
  const record = documents && finding.against && recordForCell(documents, finding.against);
  return (
    <>
      {finding.check === "form" && <strong>{t("customs.for-export", { field: name(finding.field) })} </strong>}
      {f.local(finding.reason)} {finding.field.startsWith("particulars.") && t("customs.at-export")}
      {record && (
        <Link href={recordUrl(record)}>
          {t("customs.see", { paper: t(`customs.papers.${documentKindOf(finding.against ?? "")}`) })}
        </Link>
      )}
    </>
  );
}

/** A finding shown next to a form field. */
export function FieldFinding(props: { finding: CaseFinding; documents: Papers | undefined }) {
  const { t } = useLocale();
  const [tone, LevelIcon] = LEVEL_STYLES[props.finding.level];
  return (
    <p className={`sr-finding sr-tone-${tone}`} data-testid={`finding-${props.finding.field}`}>
      <LevelIcon size={14} role="img" aria-label={t(`customs.levels.${props.finding.level}`)} />
      <span>
        <FindingText {...props} />
      </span>
    </p>
  );
}

function RiskWeight({ points, total }: { points: number; total: number }) {
  const { t } = useLocale();
  return (
    <span className="sr-weight" title={t("customs.points", { count: points })}>
      <strong className="sr-num">{points}</strong>
      <span aria-hidden="true">
        <i style={{ width: `${total ? (100 * points) / total : 0}%` }} />
      </span>
    </span>
  );
}

/** Lists only the aspects that were compared and agree. */
export function AgreedAspects({ customsCase }: { customsCase: Pick<CustomsCase, "agreed"> }) {
  const { t, f } = useLocale();
  if (!customsCase.agreed.length) return null;
  return (
    <Hint data-testid="agreed">
      {t("customs.agreed", { what: f.list(customsCase.agreed.map((aspect) => t(`customs.aspects.${aspect}`))) })}
    </Hint>
  );
}

/** All risk findings of a consignment. Their weights add up to its points, or to a part of an officer's. */
export function RiskFindings(props: { customsCase: CustomsCase; isPart: boolean }) {
  const { t, f } = useLocale();
  const { findings, holds, points, file } = props.customsCase;
  const sum = t("customs.points", { count: points });
  if (!findings.length && !holds.length) return <SoftParagraph>{t("customs.nothing-found")}</SoftParagraph>;
  return (
    <ul className="sr-plain sr-reasons" data-testid="reasons">
      {findings.map((one, n) => (
        <li key={n}>
          <RiskWeight points={one.points} total={points} />
          <LevelChip level={one.level} />
          <span>
            <FindingText finding={one} documents={file?.papers} />
          </span>
        </li>
      ))}
      {holds.map((one) => (
        <li key={one.record} data-testid="held-before">
          <RiskWeight points={one.points} total={points} />
          <Chip tone={one.points ? "late" : "draft"} icon={IconEye}>
            {t("customs.held-before")}
          </Chip>
          <span>
            {[t(`values.decision.${one.decision}`), f.eventDay(one.at), f.local(one.reason)].join(" · ")}{" "}
            <Link href={subjectUrl(one.filing)}>{t("customs.see-case")}</Link>
          </span>
        </li>
      ))}
      <li className="sr-reasons-sum">
        <strong className="sr-num" data-testid="points">
          {props.isPart ? f.pair(t("customs.findings-alone"), sum) : sum}
        </strong>
      </li>
    </ul>
  );
}
