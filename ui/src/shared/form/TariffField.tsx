// Input for a customs tariff code, typed directly or found by searching its description.

import { useDebouncedValue } from "@mantine/hooks";
import type { TariffLine } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Autocomplete } from "../../components/Select";
import { useLocale } from "../format/format";
import { describeTariffLine, formatTariffCode } from "../format/Tariff";
import { baseInputProps, type FieldControl } from "./pickers";

function TariffOption({ line }: { line: TariffLine }) {
  const { f } = useLocale();
  const { name, rest } = describeTariffLine(line, f.language);
  return (
    <div>
      <strong className="sr-num">{formatTariffCode(line.code)}</strong> {line.word ?? name}
      {line.word && !rest && <small className="sr-block">{name}</small>}
      {rest && (
        <small className="sr-block" lang="en">
          {rest}
        </small>
      )}
      <small className="sr-block">{f.local(line.chapter)}</small>
    </div>
  );
}

export function TariffField(c: FieldControl) {
  const { t, f } = useLocale();
  const text = String(c.value ?? "");
  const [debounced] = useDebouncedValue(text.trim(), 150);
  const digits = text.replace(/[\s.]/g, "");
  // The HS list has six digits; further digits are national.
  const national = /^\d{7,}$/.test(digits);
  const found = useCall(
    { call: "tariff", text: national ? digits.slice(0, 6) : debounced, limit: 100 },
    { enabled: debounced !== "", keepPrevious: true },
  );
  // Goods need a six-digit code, so headings are not offered.
  const lines = debounced ? (found.data ?? []).filter((line) => line.code.length === 6) : [];
  const chosen = lines.find((line) => line.code === digits.slice(0, 6));
  return (
    <Autocomplete
      {...baseInputProps(c)}
      value={text}
      onChange={(next) => c.set(next || undefined)}
      data={national ? [] : lines.map((line) => formatTariffCode(line.code))}
      filter={({ options }) => options}
      renderOption={({ option }) => {
        const line = lines.find((one) => formatTariffCode(one.code) === option.value);
        return line && <TariffOption line={line} />;
      }}
      limit={20}
      maxDropdownHeight={360}
      comboboxProps={{ width: "min(32rem, 90vw)", position: "bottom-start" }}
      placeholder={t("forms.tariff-hint")}
      description={chosen && t("forms.tariff-decides", { name: describeTariffLine(chosen, f.language).name })}
      inputWrapperOrder={["label", "input", "description", "error"]}
      autoComplete="off"
    />
  );
}
