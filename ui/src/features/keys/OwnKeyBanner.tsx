// Warns when this installation's key may not sign for the company, and offers two remedies: have it authorised, or
// recover.

import { Button, CopyButton } from "@mantine/core";
import { IconCheck, IconCopy } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import type { KeysPage } from "../../api/generated";
import { Banner } from "../../components/Blocks";
import { QrCode } from "../../components/QrCode";
import { navigate } from "../../shared/route";

export function OwnKeyBanner(props: { page: KeysPage }) {
  const { t } = useTranslation();
  const { ours: ownKey } = props.page;
  if (!ownKey || ownKey.standing === "root" || ownKey.standing === "granted") return null;
  return (
    <Banner tone="late" title={t(`keyring.own-${ownKey.standing}`)} id="own-key">
      <p className="sr-tight">{t("keyring.own-ways")}</p>
      <div className="sr-own-key">
        <QrCode text={ownKey.key} label={t("keyring.own-qr")} fallback={ownKey.key} />
        <div>
          <p className="sr-tight">
            {t("keyring.fingerprint")}: <strong className="sr-mono">{ownKey.fingerprint}</strong>
          </p>
          <p className="sr-mono sr-key-text" data-testid="own-key-text">
            {ownKey.key}
          </p>
          <div className="sr-actions">
            <CopyButton value={ownKey.key}>
              {({ copied, copy }) => (
                <Button
                  size="compact-sm"
                  variant="default"
                  onClick={copy}
                  leftSection={copied ? <IconCheck size={14} /> : <IconCopy size={14} />}
                >
                  {t(copied ? "admission.copied" : "admission.copy")}
                </Button>
              )}
            </CopyButton>
            <Button size="compact-sm" onClick={() => navigate(["keys", "recover"])} data-testid="own-recover">
              {t("keyring.recover")}
            </Button>
          </div>
        </div>
      </div>
    </Banner>
  );
}
