// Warns when this installation's key may not sign for the company, and offers two remedies: have it authorised, or
// recover.

import { Button, CopyButton } from "@mantine/core";
import { IconCheck, IconCopy } from "@tabler/icons-react";
import { useTranslation } from "react-i18next";
import type { KeysPage } from "../../api/generated";
import { Banner, ButtonRow, Paragraph } from "../../components/Blocks";
import { QrCode } from "../../components/QrCode";
import { navigate } from "../../shared/route";

export function OwnKeyBanner(props: { page: KeysPage }) {
  const { t } = useTranslation();
  const { ours: ownKey } = props.page;
  if (!ownKey || ownKey.standing === "root" || ownKey.standing === "granted") return null;
  return (
    <Banner tone="late" title={t(`keyring.own-${ownKey.standing}`)} id="own-key">
      <Paragraph>{t("keyring.own-ways")}</Paragraph>
      <div className="sr-own-key">
        <QrCode text={ownKey.key} label={t("keyring.own-qr")} fallback={ownKey.key} />
        <div>
          <Paragraph>
            {t("keyring.fingerprint")}: <strong className="sr-mono">{ownKey.fingerprint}</strong>
          </Paragraph>
          <p className="sr-mono sr-key-text" data-testid="own-key-text">
            {ownKey.key}
          </p>
          <ButtonRow>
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
          </ButtonRow>
        </div>
      </div>
    </Banner>
  );
}
