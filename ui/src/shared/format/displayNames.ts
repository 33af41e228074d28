// The names of a country or currency in all three languages, since people type any of them.

type CodeType = "region" | "currency";

const formats: Partial<Record<CodeType, Intl.DisplayNames[]>> = {};

export function displayNames(type: CodeType, code: string): string[] {
  formats[type] ??= ["en", "zh", "de"].map((tag) => new Intl.DisplayNames([tag], { type }));
  return formats[type].flatMap((names) => names.of(code) ?? []);
}
