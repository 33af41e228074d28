// Warns when this installation's key may not sign for the company, and offers two remedies: have it authorised, or
// recover.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import type { KeysPage } from "../../../../api/generated";
import { Banner, ButtonRow, Paragraph } from "../../../../components/Blocks";
import { QrCode } from "../../../../components/QrCode";
import { CopyTextButton } from "../../../../shared/inputs/controls";
import { navigate } from "../../../../shared/navigation/route";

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
            <CopyTextButton text={ownKey.key} label={t("admission.copy")} size="compact-sm" variant="default" />
            <Button size="compact-sm" onClick={() => navigate(["keys", "recover"])} data-testid="own-recover">
              {t("keyring.recover")}
            </Button>
          </ButtonRow>
        </div>
      </div>
    </Banner>
  );
}
