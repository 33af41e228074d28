// Says what a firm can still do when its main computer is lost without a backup.

import { useState } from "react";
import { useTranslation } from "react-i18next";
import { Paragraph, UnfoldButton } from "../../components/Blocks";

export function NoBackupAdvice() {
  const { t } = useTranslation();
  const [isShown, setShown] = useState(false);
  if (isShown) return <Paragraph>{t("restored.no-backup-how")}</Paragraph>;
  return <UnfoldButton onClick={() => setShown(true)}>{t("restored.no-backup")}</UnfoldButton>;
}
