// Asks whether a partner's lots that bear numbers of ours are our own goods coming back.

import { Radio } from "@mantine/core";
import { useTranslation } from "react-i18next";
import type { PartnerFileReport } from "../../../api/generated";

interface ReturnQuestionProps {
  report: PartnerFileReport;
  value: boolean | undefined;
  onChange(returned: boolean): void;
}

export function ReturnQuestion({ report, value, onChange }: ReturnQuestionProps) {
  const { t } = useTranslation();
  if (!report.may_be_returned) return null;
  return (
    <Radio.Group
      label={t("partner-file.returned", { lots: report.may_be_returned.join(", ") })}
      withAsterisk
      value={value?.toString() ?? null}
      onChange={(answer) => onChange(answer === "true")}
    >
      {["true", "false"].map((answer) => (
        <Radio key={answer} mt={6} value={answer} label={t(`partner-file.returned-${answer}`)} />
      ))}
    </Radio.Group>
  );
}
