// Formats customs tariff codes and shows their descriptions.

import type { LocalText, TariffLine } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Subline } from "../../components/Blocks";
import { localText, useFormats } from "./format";

/** Groups a code's digits as is usual in trade: `6302 31 00 90`. */
export const formatTariffCode = (code: string) => code.replace(/^\d{4}|\d\d/g, "$& ").trimEnd();

/** A tariff line's name in the user's language, plus any detail that exists only in English. */
export function describeTariffLine(line: TariffLine, language: string): { name: string; rest: string } {
  const text = line.subheading ?? line.heading;
  if (text[language as keyof LocalText]) return { name: localText(text, language), rest: "" };
  return { name: localText(line.heading, language), rest: localText(text, "en") };
}

/** A tariff code preceded by its description. */
export function TariffCode({ code }: { code: string }) {
  const f = useFormats();
  // The HS list has six digits; further digits are national.
  const hsCode = code.slice(0, 6);
  const found = useCall({ call: "tariff", text: hsCode, limit: 1 });
  const line = found.data?.find((one) => one.code === hsCode);
  if (!line) return <span className="sr-unbroken">{formatTariffCode(code)}</span>;
  const { name, rest } = describeTariffLine(line, f.language);
  return (
    <>
      {name} <span className="sr-unbroken">({formatTariffCode(code)})</span>
      {rest && <Subline lang="en">{rest}</Subline>}
    </>
  );
}
