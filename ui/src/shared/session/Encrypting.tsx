// Shows how far the encryption of an existing data folder has come.

import { Progress } from "@mantine/core";
import { useEffect, useState } from "react";
import { useTranslation } from "react-i18next";
import { listen } from "../../api/host";
import { Hint } from "../../components/Blocks";

/** Shows nothing until the call that is `pending` begins to encrypt. */
export function EncryptionProgress({ pending }: { pending: boolean }) {
  const { t } = useTranslation();
  const [percent, setPercent] = useState<number>();
  useEffect(() => listen((event) => event.event === "encrypt" && setPercent((100 * event.done) / event.of)), []);
  if (!pending || percent === undefined) return null;
  return (
    <>
      <Hint>{t("protection.encrypting")}</Hint>
      <Progress value={percent} animated aria-label={t("protection.encrypting")} />
    </>
  );
}
