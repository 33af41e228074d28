// Says what a restore of the only validator has lost, what has come back, and how colleagues and members go on.

import { Button } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { useTranslation } from "react-i18next";
import type { UserError, ValidatorLoss } from "../api/generated";
import { useCall, useRefreshingMutation } from "../api/hooks";
import { call } from "../api/host";
import { Banner, ButtonRow, Paragraph, SecondaryButton, Warning } from "../components/Blocks";
import { InvitationDrop } from "../features/membership/alliance/Trust";
import { finishTakeover, heldKit } from "../shared/backup/takeover";
import { ErrorBanner } from "../shared/errors/CallStatus";
import { useLocale } from "../shared/format/format";
import { navigate } from "../shared/navigation/route";
import { useSession } from "../shared/session/session";
import { MainInvitation } from "./MainInvitation";

/** The colleagues that the backup knows, so that nobody is forgotten. */
function AwaitedColleagues() {
  const { t } = useTranslation();
  const keys = useCall({ call: "keys" }).data?.keys ?? [];
  const names = keys
    .filter((key) => key.holder === "clerk" && !key.revoked)
    .map((key) => key.name ?? key.translated_label ?? key.label);
  return names.length ? <Paragraph>{t("restored.awaited", { names: names.join(", ") })}</Paragraph> : null;
}

async function countRecords(): Promise<number> {
  const { total } = await call({ call: "records", from: null, to: null, height: null, offset: 0, limit: 1 });
  return total;
}

/** Returns a test of whether records have arrived since mounting. Colleagues' reports cannot be read yet. */
function useArrivalCheck(): () => Promise<boolean> {
  const atStart = useRef<Promise<number | null> | null>(null);
  useEffect(() => {
    atStart.current = countRecords().catch(() => null);
  }, []);
  return async () => {
    const before = await atStart.current;
    return before !== null && (await countRecords()) > before;
  };
}

/** The last step of a restore with the recovery kit. */
function TakeoverBanner() {
  const { t } = useTranslation();
  const client = useQueryClient();
  const hasWorkArrived = useArrivalCheck();
  const [isWarned, setWarned] = useState(false);
  const finish = useMutation<void, UserError>({
    mutationFn: async () => {
      if (!isWarned && !(await hasWorkArrived())) return setWarned(true);
      const kit = heldKit();
      if (kit) await finishTakeover(kit.words, t("keyring.lost"));
      else navigate(["keys", "recover"]);
    },
    onSuccess: () => client.invalidateQueries(),
  });
  return (
    <Banner tone="late" title={t("restored.fetch")} id="takeover">
      <AwaitedColleagues />
      <Paragraph>{t("restored.fetch-how")}</Paragraph>
      <Paragraph>{t("restored.finish-when")}</Paragraph>
      <Paragraph>{t("restored.retire-former")}</Paragraph>
      {isWarned && <Warning>{t("restored.nothing-yet")}</Warning>}
      <ButtonRow>
        <Button size="xs" loading={finish.isPending} onClick={() => finish.mutate()} data-testid="takeover-finish">
          {t(isWarned ? "restored.finish-anyway" : "restored.finish")}
        </Button>
        <MainInvitation />
      </ButtonRow>
      <ErrorBanner error={finish.error} />
    </Banner>
  );
}

/** For a member. It takes the place of the halt, whose words are about many validators. */
export function ValidatorLossBanner({ loss }: { loss: ValidatorLoss }) {
  const { t, f } = useLocale();
  const counts = { own: f.number(loss.own_records), others: f.number(loss.other_records) };
  return (
    <Banner tone="refused" title={t("restored.validator")} id="validator-loss">
      <Paragraph>{t("restored.validator-why")}</Paragraph>
      <Paragraph>
        {loss.since
          ? t("restored.validator-lost", { ...counts, since: f.time(loss.since) })
          : t("restored.validator-none")}
      </Paragraph>
      <Paragraph>{t("restored.validator-rejoin")}</Paragraph>
      <InvitationDrop />
    </Banner>
  );
}

function FormerMainBanner() {
  const { t } = useTranslation();
  return (
    <Banner tone="refused" title={t("restored.former-main")} id="former-main">
      <Paragraph>{t("restored.former-main-why")}</Paragraph>
      <InvitationDrop />
    </Banner>
  );
}

export function RestoreNoticeBanner() {
  const { t, f } = useLocale();
  const { restore_notice: notice, follows_main, key_standing, main_replaced } = useSession();
  const close = useRefreshingMutation<"restore-notice-close">();
  if (main_replaced) return <FormerMainBanner />;
  if (!notice) return null;
  if (!follows_main && key_standing === "waiting") return <TakeoverBanner />;
  const lines = notice.returns.map((work) =>
    t(work.rejected ? "restored.returned-partly" : "restored.returned", {
      ...work,
      colleague: work.colleague || t("restored.unnamed"),
    }),
  );
  const isWhole = lines.length > 0 && notice.returns.every((work) => !work.rejected);
  return (
    <Banner tone={isWhole ? "signed" : "late"} title={t("restored.title")} id="restore-notice">
      {!lines.length && <Paragraph>{t(follows_main ? "restored.sending" : "restored.waiting")}</Paragraph>}
      {[...new Set(lines)].map((line) => (
        <Paragraph key={line}>{line}</Paragraph>
      ))}
      {lines.length > 0 && !isWhole && <Paragraph>{t("restored.late-why")}</Paragraph>}
      {lines.length > 0 && !follows_main && <Paragraph>{t("restored.check")}</Paragraph>}
      {notice.others_since && <Paragraph>{t("restored.members", { since: f.time(notice.others_since) })}</Paragraph>}
      <ButtonRow>
        {!follows_main && <MainInvitation />}
        <SecondaryButton size="xs" onClick={() => close.mutate({ call: "restore-notice-close" })}>
          {t("common.close")}
        </SecondaryButton>
      </ButtonRow>
      <ErrorBanner error={close.error} />
    </Banner>
  );
}
