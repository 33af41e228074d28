// Hook that formats a value of the import preview in the user's locale.

import type { ImportValue } from "../../../api/generated";
import { useLocale } from "../../../shared/format/format";

export function useFormatValue(): (value: ImportValue | null | undefined) => string {
  const { t, f } = useLocale();
  const decimal = (text: string) => {
    const [whole = "", fraction = ""] = text.split(".");
    return f.digits({ value: Number(whole + fraction), scale: fraction.length });
  };
  return (cell) => {
    switch (cell?.type) {
      case undefined:
        return "";
      case "text":
        return cell.value;
      case "number":
        return decimal(cell.value);
      case "mass":
        return `${decimal(cell.value)} kg`;
      case "day":
        return f.date(cell.value);
      case "time":
        return f.when(cell.value);
      case "place":
        return f.place(cell.value);
      case "unit":
        return t(`units.${cell.value}`, { count: 2 });
      case "mode":
        return t(`values.mode.${cell.value}`);
      case "modes":
        return cell.value.map((mode) => t(`values.mode.${mode}`)).join(" + ");
      case "roles":
        return f.list(cell.value.map((role) => t(`values.roles.${role}`)));
      case "firm":
        return f.local(cell.value.name) + (cell.value.country && ` (${f.country(cell.value.country)})`);
    }
  };
}
