// What an authority alone sees of a case: the reasons that add up to its points, and its prices against other trade.

import type { OfficerCase, PriceComparison } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { PlainList, Section, SoftParagraph, TableHead } from "../../../components/Blocks";
import { QueryStatus } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { formatTariffCode } from "../../../shared/format/Tariff";
import { SanctionsHits } from "../sanctions/SanctionsHits";

function PriceTable({ prices }: { prices: PriceComparison[] }) {
  const { t, f } = useLocale();
  const price = (line: PriceComparison, amount: string) => {
    const [whole = "0", fraction = ""] = amount.split(".");
    const scale = whole === "0" ? 4 : 2;
    const carry = fraction.charAt(scale) >= "5" ? 1 : 0;
    const digits = f.digits({ value: Number(whole + fraction.padEnd(scale, "0").slice(0, scale)) + carry, scale });
    return t(line.per_kg ? "risk.prices.per-kg" : "risk.prices.per-unit", { price: `${digits} ${line.currency}` });
  };
  const [first, ...others] = ["line", "declared", "median", "percent", "count"].map((name) => t(`risk.prices.${name}`));
  return (
    <table className="sr-worklist" data-testid="price-comparison">
      <TableHead columns={[first ?? null, t("risk.columns.tariff"), ...others]} />
      <tbody>
        {prices.map((line) => (
          <tr key={line.line}>
            <th scope="row">{line.line}</th>
            <td>{formatTariffCode(line.tariff)}</td>
            <td>{price(line, line.price)}</td>
            <td>{price(line, line.median)}</td>
            <td>{f.share(line.percent * 100)}</td>
            <td>{f.number(line.count)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function Assessment({ one }: { one: OfficerCase }) {
  const { t, f } = useLocale();
  // A filing's page has the points among its figures.
  const title = one.row
    ? t("risk.columns.reasons")
    : f.pair(t("risk.assessment"), t("customs.points", { count: one.points }));
  return (
    <>
      {one.sanctions_names.length > 0 && <SanctionsHits names={one.sanctions_names} />}
      <Section title={title} id="assessment">
        {!one.reasons.length && <SoftParagraph>{t("customs.nothing-found")}</SoftParagraph>}
        <PlainList>
          {one.reasons.map((reason, n) => (
            <li key={n} className="sr-case-reason">
              <strong className="sr-num">{reason.points}</strong>
              {f.local(reason.text)}
            </li>
          ))}
        </PlainList>
      </Section>
      {one.prices.length > 0 && (
        <Section title={t("risk.prices.title")}>
          <PriceTable prices={one.prices} />
        </Section>
      )}
    </>
  );
}

export function FilingAssessment({ filing }: { filing: string }) {
  const query = useCall({ call: "officer-case", id: filing });
  return query.data ? <Assessment one={query.data} /> : <QueryStatus query={query} lines={2} />;
}
