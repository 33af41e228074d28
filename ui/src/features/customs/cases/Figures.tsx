// What a customs case says first: its risk, the declared value and the goods.

import type { CustomsCase, FilingView, Prices } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { KeyFigures } from "../../../components/Blocks";
import { totalPrice } from "../../../shared/form/prices";
import { useLocale } from "../../../shared/format/format";
import { formatTariffCode } from "../../../shared/format/Tariff";
import { useSession } from "../../../shared/session/session";
import { DOUBTFUL_POINTS } from "./Decide";

export function CaseFigures(props: { view: FilingView; values?: Prices; customsCase?: CustomsCase }) {
  const { view, values, customsCase } = props;
  const { t, f } = useLocale();
  const isAuthority = useSession().party === view.declaration.authority;
  const assessed = useCall({ call: "officer-case", id: view.subject }, { enabled: isAuthority }).data;
  const findings = customsCase?.findings.length ?? 0;
  const { lines } = view.declaration;
  const [code, ...otherCodes] = new Set(lines.map((line) => formatTariffCode(line.tariff)));
  return (
    <KeyFigures
      figures={[
        isAuthority &&
          assessed && {
            label: t("risk.assessment"),
            value: t("customs.points", { count: assessed.points }),
            tone: assessed.points >= DOUBTFUL_POINTS ? "late" : undefined,
          },
        !isAuthority && findings > 0 && { label: t("customs.reasons"), value: f.number(findings), tone: "late" },
        values && {
          label: t("risk.columns.value"),
          value: f.money({ amount: totalPrice({ ...values, freight: 0 }), currency: values.currency }),
        },
        code && { label: t("risk.columns.tariff"), value: otherCodes.length ? `${code} +${otherCodes.length}` : code },
        code && {
          label: t("risk.columns.origin"),
          value: f.list([...new Set(lines.map((line) => f.country(line.origin)))]),
        },
      ]}
    />
  );
}
