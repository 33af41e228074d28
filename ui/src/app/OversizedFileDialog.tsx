// Says that a chosen or dropped file was too large to be read, whichever screen it was for.

import { useWindowEvent } from "@mantine/hooks";
import { useState } from "react";
import { MAX_FILE_BYTES, OversizedFileError } from "../components/FileDrop";
import { useLocale } from "../shared/format/format";
import { Dialog } from "../shared/inputs/controls";

export function OversizedFileDialog() {
  const { t, f } = useLocale();
  const [isOpen, setOpen] = useState(false);
  useWindowEvent("unhandledrejection", (event) => {
    if (!(event.reason instanceof OversizedFileError)) return;
    event.preventDefault();
    setOpen(true);
  });
  if (!isOpen) return null;
  return (
    <Dialog opened title={t("common.file-too-large")} onClose={() => setOpen(false)}>
      {t("common.file-too-large-why", { size: f.bytes(MAX_FILE_BYTES) })}
    </Dialog>
  );
}
