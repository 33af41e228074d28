// Sections of a customs case: declared lines, amendments, status, certificates and the origin of the goods.

import { IconAlertTriangle } from "@tabler/icons-react";
import type { CaseFile, Detail, FilingVersionView, FilingView, Prices } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Facts, Hint, Link, PlainList, Section, Subline, TableHead } from "../../../components/Blocks";
import { Chip } from "../../../components/Chip";
import { joinParts, useLocale } from "../../../shared/format/format";
import { formatTariffCode, TariffCode } from "../../../shared/format/Tariff";
import { recordUrl } from "../../../shared/navigation/route";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { BadgeLine } from "../../goods/conformity/Badges";
import { SerialWarnings } from "../../goods/sightings/SerialWarnings";
import { translateCitation, useCellName, useFormatHours } from "./names";

/** The goods as currently declared. */
export function DeclaredLines({
  values,
  names,
  view,
}: {
  view: FilingView;
  values: Prices | undefined;
  names: SubjectNames;
}) {
  const { t, f } = useLocale();
  const { lines } = view.declaration;
  return (
    <div className="sr-trade-scroll">
      <table className="sr-trade sr-declared" data-testid="declared-lines">
        <TableHead
          columns={["product", "tariff", "origin", "quantity", "net_grams", "gross_grams", "values"].map((name) =>
            t([`fields.customs.filed.${name}`, `fields.${name}`]),
          )}
        />
        <tbody>
          {lines.map((line, n) => (
            <tr key={n}>
              <th scope="row">
                <SubjectLink id={line.product} names={names} />
                <ConcernChips filing={view.subject} goods={line.product} />
                <Subline>{joinParts(line.description, ...line.procedures)}</Subline>
              </th>
              <td>
                <TariffCode code={line.tariff} />
              </td>
              <td>{f.country(line.origin)}</td>
              <td>{f.quantity(line.quantity)}</td>
              <td>{f.mass(line.net_grams)}</td>
              <td>{f.mass(line.gross_grams)}</td>
              <td>{values && f.money({ amount: values.lines[n] ?? 0, currency: values.currency })}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** The values are private, so the view's own list of changes lacks them. */
function ValueChanges({ before, after }: { before: Prices; after: Prices }) {
  const { t, f } = useLocale();
  const name = useCellName();
  const money = ({ currency }: Prices, amount?: number) => (amount ? f.money({ amount, currency }) : t("common.none"));
  const cells = Array.from({ length: Math.max(before.lines.length, after.lines.length) }, (_, n) => ({
    label: name(`declaration.lines.${n}.total`),
    old: money(before, before.lines[n]),
    now: money(after, after.lines[n]),
  }));
  cells.push({ label: t("fields.freight"), old: money(before, before.freight), now: money(after, after.freight) });
  return cells
    .filter(({ old, now }) => old !== now)
    .map(({ label, old, now }) => (
      <li key={label}>
        {label} <del>{old}</del> <ins>{now}</ins>
      </li>
    ));
}

/** The values of one version of a declaration, if they were disclosed to us. */
export function declaredValues(detail: Detail, version: FilingVersionView | undefined): Prices | undefined {
  const entry = detail.timeline.find((one) => one.id === version?.record);
  return entry?.private?.values as Prices | undefined;
}

function FilingVersion({
  version,
  previous,
  detail,
}: {
  version: FilingVersionView;
  previous: FilingVersionView | undefined;
  detail: Detail;
}) {
  const before = declaredValues(detail, previous);
  const after = declaredValues(detail, version);
  const { t, f } = useLocale();
  const name = useCellName();
  const text = (path: string, value: string | null) => {
    if (value === null) return t("common.none");
    if (value.startsWith("product:")) return <SubjectLink id={value} names={detail.names} />;
    if (path.endsWith("tariff")) return formatTariffCode(value);
    return path.endsWith("_grams") ? f.mass(Number(value)) : value;
  };
  return (
    <li data-testid="version">
      <Link href={recordUrl(version.record)}>{f.stamp(version.at)}</Link> {version.reason}
      <ul className="sr-plain sr-changes">
        {version.changes.map((change) => (
          <li key={change.path}>
            {name(`declaration.${change.path}`)} <del>{text(change.path, change.before)}</del>{" "}
            <ins>{text(change.path, change.after)}</ins>
          </li>
        ))}
        {before && after && <ValueChanges before={before} after={after} />}
      </ul>
    </li>
  );
}

export function AmendmentList({ view, detail }: { view: FilingView; detail: Detail }) {
  const { t } = useLocale();
  const later = view.versions.slice(1).reverse();
  if (!later.length) return null;
  return (
    <Section title={t("customs.versions")} id="versions">
      <PlainList>
        {later.map((version, n) => (
          <FilingVersion
            key={version.record}
            version={version}
            previous={later[n + 1] ?? view.versions[0]}
            detail={detail}
          />
        ))}
      </PlainList>
    </Section>
  );
}

/** The decision in force, and the times. */
export function CaseStatus({ view }: { view: FilingView }) {
  const { t, f } = useLocale();
  const last = view.decisions.at(-1);
  // A decision may be appealed after it was superseded.
  const appealed = view.decisions.findLast((one) => one.appeal);
  const slip = view.decisions.findLast((one) => one.is_corrected);
  const hours = useFormatHours();
  return (
    <Facts
      items={[
        [t("customs.decided"), last && `${t(`values.decision.${last.decision}`)} · ${f.when(last.at)}`],
        [t("fields.reason"), last && f.local(last.reason)],
        [t("fields.basis"), last && translateCitation(last.basis, f.language)],
        [t("customs.was-slip"), slip && `${t(`values.decision.${slip.decision}`)} · ${f.when(slip.at)}`],
        [t("customs.fault"), last?.at_fault && t("common.yes")],
        [
          t("customs.appeal"),
          appealed && `${t(`values.decision.${appealed.decision}`)} · ${f.local(appealed.appeal?.grounds)}`,
        ],
        [t("customs.answer"), appealed && f.local(appealed.appeal?.reason)],
        [t("states.withdrawn"), view.withdrawn],
        [t("customs.waited"), view.clock && hours(view.clock.waited)],
        [t("customs.held"), view.clock && view.clock.held > 0 && hours(view.clock.held)],
      ]}
    />
  );
}

/** How a signed certificate stands to the declaration. Its badge says how it stands today. */
function AsDeclared({ file, subject }: { file: CaseFile; subject: string }) {
  const { t } = useLocale();
  const isNamed = file.papers.declaration?.lines.some((line) => line.certificates.includes(subject));
  const changed = file.certificates.find((one) => one.subject === subject && one.declared !== one.today);
  const before = changed && t("customs.then", { state: t(`customs.validity.${changed.declared}`) });
  return <Subline>{joinParts(!isNamed && t("customs.not-named"), before)}</Subline>;
}

export function Certificates({ file }: { file: CaseFile }) {
  const { t } = useLocale();
  if (!file.badges) return null;
  return (
    <Section title={t("tables.certificates")} id="case-certificates">
      <PlainList>
        {file.badges.map((badge, n) => (
          <BadgeLine key={n} badge={badge}>
            {badge.certificate && <AsDeclared file={file} subject={badge.certificate} />}
          </BadgeLine>
        ))}
      </PlainList>
    </Section>
  );
}

/** Marks a product or lot with what stands against it. */
function ConcernChips({ filing, goods }: { filing: string; goods: string }) {
  const { t } = useLocale();
  const found = useCall({ call: "concerns", subject: filing }).data?.found ?? [];
  const kinds = new Set(found.filter((concern) => concern.subject === goods).map((concern) => concern.kind));
  return [...kinds].map((kind) => (
    <Chip key={kind} tone="refused" icon={IconAlertTriangle} id={`marked-${kind}`}>
      {t(`concerns.kinds.${kind}`)}
    </Chip>
  ));
}

/** Each production step back to the raw material, linked to its record. */
export function OriginSteps(props: { file: CaseFile; filing: string }) {
  const { t, f } = useLocale();
  const { origins, names } = props.file;
  if (!origins.length) return null;
  return (
    <Section title={t("customs.origins")} id="case-origins">
      <ol className="sr-plain">
        {origins.map((one) => (
          <li key={one.lot} className="sr-line">
            <SubjectLink id={one.lot} names={names} />
            <ConcernChips filing={props.filing} goods={one.lot} />
            {one.place && <span>{f.place(one.place)}</span>}
            {one.origin && <span>{f.country(one.origin)}</span>}
            {one.at &&
              (one.record ? <Link href={recordUrl(one.record)}>{f.eventDay(one.at)}</Link> : f.eventDay(one.at))}
          </li>
        ))}
      </ol>
      <Hint>{t("customs.origins-stated")}</Hint>
    </Section>
  );
}

/** The serials that the makers of the packed lots warn of, for the officer to look for. */
export function CaseSerialWarnings({ file }: { file: CaseFile }) {
  const { t } = useLocale();
  if (!file.serial_warnings) return null;
  return (
    <Section title={t("sightings.warnings")} id="case-serial-warnings">
      {file.serial_warnings.map((warnings) => (
        <div key={warnings.lot}>
          <SubjectLink id={warnings.lot} names={file.names} />
          <SerialWarnings warnings={warnings} />
        </div>
      ))}
    </Section>
  );
}
