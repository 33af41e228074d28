// A form's options to share our credit score or shipments, and the list of those who may read the score.

import { Checkbox } from "@mantine/core";
import { useCall } from "../../../api/hooks";
import { SecondaryButton, Section, SoftParagraph } from "../../../components/Blocks";
import { openPrefilled } from "../../../shared/form/open";
import type { CustomFieldProps } from "../../../shared/form/spec";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { GIVE_KIND, GrantLines } from "../../membership/grants/Grants";
import { CONSENT_DAYS } from "./forms";

/** Our grants, if this ledger has grants. */
export function useGrants() {
  const { shared } = useSession();
  const page = useCall({ call: "grants" }, { enabled: shared }).data;
  return page?.available ? page : undefined;
}

export function ConsentOption({ label, value, set, path }: CustomFieldProps) {
  const { t } = useLocale();
  if (!useGrants()) return null;
  return (
    <Checkbox
      label={label}
      description={t("credit.consent-why", { days: CONSENT_DAYS })}
      checked={value === true}
      onChange={(event) => set(event.currentTarget.checked)}
      data-testid={`field-${path}`}
    />
  );
}

/** Ticked unless the user has cleared it. */
export function GoodsOption({ label, value, set, path }: CustomFieldProps) {
  const { t } = useLocale();
  if (!useGrants()) return null;
  return (
    <Checkbox
      label={label}
      description={t("credit.share-goods-why")}
      checked={value !== false}
      onChange={(event) => set(event.currentTarget.checked)}
      data-testid={`field-${path}`}
    />
  );
}

export function ConsentList({ file }: { file: string }) {
  const { t } = useLocale();
  const lines = useGrants()?.given.filter((line) => line.grant.subject === file && line.status !== "ended");
  if (!lines) return null;
  const share = (
    <WhenUnlocked>
      <SecondaryButton
        onClick={() => openPrefilled(GIVE_KIND, { subject: file }, { back: window.location.hash })}
        data-testid="share-score"
      >
        {t(`actions.${GIVE_KIND}`)}
      </SecondaryButton>
    </WhenUnlocked>
  );
  return (
    <Section title={t("credit.who-reads")} actions={share} id="who-reads">
      {lines.length > 0 ? <GrantLines lines={lines} /> : <SoftParagraph>{t("credit.nobody-reads")}</SoftParagraph>}
    </Section>
  );
}
