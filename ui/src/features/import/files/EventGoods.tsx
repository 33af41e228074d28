// What the events of an EPCIS file come to in products, lots and serial numbers, with fields for what they leave out.

import { Checkbox, TextInput } from "@mantine/core";
import type { EventGoodsLine, EventGoodsReport, ImportOptions, ImportReport } from "../../../api/generated";
import { Soft } from "../../../components/Blocks";
import { countryChoices } from "../../../shared/form/countries";
import { useLocale } from "../../../shared/format/format";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";
import { ValuesGrid } from "./Values";

const COUNTS = ["products", "lots", "serials", "changed", "matched", "skipped", "containers"] as const;

interface Answers {
  values: Partial<Record<string, string>>;
  set(option: string, value: string): void;
}

export const hasGoodsToSign = ({ goods }: ImportReport) =>
  goods !== undefined && goods.products + goods.lots + goods.serials + goods.changed > 0;

/** The field for an origin or lot number. It applies to all lots of the line's product that lack one. */
function OptionField({ line, option, answers }: { line: EventGoodsLine; option: string; answers: Answers }) {
  const { t, f } = useLocale();
  const given = answers.values[option] ?? "";
  if (option.startsWith("origin"))
    return (
      <SearchSelect
        size="xs"
        w={200}
        aria-label={t("fields.origin")}
        placeholder={t("fields.origin")}
        data={countryChoices(f)}
        value={given || line.origin}
        onChange={(country) => country && answers.set(option, country)}
        data-testid={`option-${option}`}
      />
    );
  const commit = (text: string) => text.trim() !== given && answers.set(option, text.trim());
  return (
    <TextInput
      size="xs"
      w={200}
      aria-label={t("mapping.lot-number")}
      placeholder={t("mapping.lot-number")}
      defaultValue={given}
      onBlur={(event) => commit(event.currentTarget.value)}
      onKeyDown={(event) => event.key === "Enter" && commit(event.currentTarget.value)}
      data-testid={`option-${option}`}
    />
  );
}

export function EventGoodsTable({ goods, answers }: { goods: EventGoodsReport; answers?: Answers }) {
  const { t, f } = useLocale();
  const counts = COUNTS.filter((name) => goods[name] > 0);
  const listed = goods.lines.filter((line) => line.kind !== "serials" || line.state !== "new").length;
  const heads = [
    "mapping.head.state",
    "mapping.head.number",
    "fields.product",
    "fields.quantity",
    "mapping.head.remark",
  ];
  return (
    <ValuesGrid
      title={t("mapping.title")}
      id="import-goods"
      heads={heads.map((key) => t(key))}
      hiddenRows={goods.products + goods.lots + goods.changed + goods.matched + goods.skipped - listed}
      actions={
        <Soft>{counts.map((name) => f.pair(t(`mapping.count.${name}`), f.number(goods[name]))).join(" · ")}</Soft>
      }
    >
      {goods.lines.map((line, n) => (
        <tr key={`${line.kind} ${line.number} ${line.option} ${n}`}>
          <td className={line.state === "skipped" ? "sr-warn" : undefined}>{t(`mapping.state.${line.state}`)}</td>
          <td>
            <Soft>{t(`mapping.kind.${line.kind}`)}</Soft> {line.number}
          </td>
          <td>{line.product}</td>
          <td className="sr-num">{line.quantity && f.quantity(line.quantity)}</td>
          <td style={{ whiteSpace: "normal" }}>
            {line.reason}
            {answers && line.option && <OptionField line={line} option={line.option} answers={answers} />}
          </td>
        </tr>
      ))}
    </ValuesGrid>
  );
}

export function EventGoods(props: {
  report: ImportReport;
  choices: ImportOptions;
  onChoose(choices: ImportOptions): void;
}) {
  const { t } = useLocale();
  const { report, choices, onChoose } = props;
  if (!report.goods && !choices.events_only) return null;
  const answers: Answers = {
    values: choices.defaults ?? {},
    set: (option, value) => onChoose({ defaults: { ...choices.defaults, [option]: value } }),
  };
  return (
    <>
      <Checkbox
        mt={16}
        label={t("mapping.create")}
        description={t("mapping.create-why")}
        checked={!choices.events_only}
        onChange={(event) => onChoose({ events_only: !event.currentTarget.checked })}
        data-testid="import-create-goods"
      />
      {report.goods?.lines.length ? <EventGoodsTable goods={report.goods} answers={answers} /> : null}
    </>
  );
}
