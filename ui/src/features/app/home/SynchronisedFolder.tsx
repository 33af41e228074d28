// Warns of a data folder that is synchronised or on a network drive.

import { useLocalStorage } from "@mantine/hooks";
import { Banner, Paragraph, QuietButton } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";

export function SynchronisedFolderNotice() {
  const { t } = useLocale();
  const { synchronised_folder: path, sample } = useSession();
  const [localPath, setLocalPath] = useLocalStorage({
    key: "sealroad-local-folder",
    defaultValue: "",
    getInitialValueInEffect: false,
  });
  if (!path || sample || path === localPath) return null;
  return (
    <Banner tone="refused" title={t("synchronised-folder.title")} id="synchronised-folder">
      <Paragraph>{t("synchronised-folder.why", { path })}</Paragraph>
      <QuietButton onClick={() => setLocalPath(path)}>{t("synchronised-folder.local")}</QuietButton>
    </Banner>
  );
}
