// The keys page: the company's authorised keys and their expiry, the recovery kit, and the status of this
// installation's key.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import type { KeyLine, KeysPage as KeysReply } from "../../../../api/generated";
import { useCall } from "../../../../api/hooks";
import {
  Banner,
  ButtonRow,
  Facts,
  Link,
  PageFrame,
  PageHead,
  PlainList,
  SecondaryButton,
  Section,
  Soft,
  SoftParagraph,
} from "../../../../components/Blocks";
import { NoBackupAdvice } from "../../../../shared/backup/NoBackupAdvice";
import { QueryStatus } from "../../../../shared/errors/CallStatus";
import { openPrefilled } from "../../../../shared/form/open";
import { joinParts, useLocale } from "../../../../shared/format/format";
import { navigate, recordUrl, routeUrl, useRoute } from "../../../../shared/navigation/route";
import { useSession } from "../../../../shared/session/session";
import { StateChip } from "../../../../shared/subject/State";
import { InvitationDrop } from "../../alliance/Trust";
import { AddComputer, Colleagues } from "./AddComputer";
import { EditColleaguePage, InviteColleaguePage } from "./Colleague";
import { OwnKeyBanner } from "./OwnKeyBanner";
import { RecoverPage } from "./Recover";
import { RecoveryKit } from "./RecoveryKit";
import { RenewPage } from "./Renew";
import { RootKeySection } from "./RootKey";
import { SafeguardsPage } from "./Safeguards";

/** Polling interval while a key record is pending, in milliseconds. */
const POLL_INTERVAL_MS = 2_000;

function useFormatKinds() {
  const { t, i18n } = useTranslation();
  return (kinds: string[]) =>
    kinds.map((k) => (i18n.exists(`mandates.${k}`) ? t(`mandates.${k}`) : t(`kinds.${k}`, k))).join(", ");
}

function KeyActions(props: { line: KeyLine }) {
  const { t } = useLocale();
  const { key, label, holder, kinds, standing } = props.line;
  const grantAgain = () => openPrefilled("parties.mandate-granted", { key, label, holder: holder ?? "clerk", kinds });
  return (
    <ButtonRow>
      {standing === "expiring" && (
        <Button size="compact-sm" onClick={() => navigate(["keys", "renew"], { key })} data-testid="key-renew">
          {t("keyring.renew")}
        </Button>
      )}
      {(standing === "in-force" || standing === "expiring") && (
        <SecondaryButton onClick={() => navigate(["keys", "edit"], { key })} data-testid="key-edit">
          {t("colleagues.edit")}
        </SecondaryButton>
      )}
      {standing !== "revoked" && (
        <SecondaryButton onClick={() => openPrefilled("parties.mandate-revoked", { key })} data-testid="key-revoke">
          {t("keyring.revoke")}
        </SecondaryButton>
      )}
      {(standing === "expired" || standing === "revoked") && (
        <SecondaryButton onClick={grantAgain} data-testid="key-again">
          {t("keyring.grant-again")}
        </SecondaryButton>
      )}
    </ButtonRow>
  );
}

function KeyItem(props: { line: KeyLine; inUse: boolean; mayGrant: boolean }) {
  const { t, f } = useLocale();
  const kinds = useFormatKinds();
  const key = props.line;
  const expiry = key.until && key.standing !== "revoked" ? f.time(key.until) : null;
  return (
    <li className="sr-key" data-testid={`key-${key.fingerprint.replaceAll(" ", "-")}-${key.height}`}>
      <div className="sr-key-head">
        <strong>{joinParts(key.name, key.translated_label ?? key.label) || t("keyring.former-root")}</strong>
        <StateChip state={key.standing} />
        {props.inUse && <StateChip state="in-use" />}
        {key.holder && <Soft>{t(`values.holder.${key.holder}`)}</Soft>}
      </div>
      <p className="sr-key-scope">
        {key.holder && <span>{key.role ? t(`colleagues.roles.${key.role}`) : kinds(key.kinds)}</span>}
        {key.since && <Soft>{t("keyring.since", { time: f.day(key.since) })}</Soft>}
        {expiry && <Soft>{t(key.standing === "expired" ? "keyring.ended" : "keyring.until", { time: expiry })}</Soft>}
        {key.revoked_height !== null && (
          <Soft>
            {t("keyring.revoked", {
              time: key.revoked ? f.time(key.revoked) : "",
              height: f.number(key.revoked_height),
            })}
          </Soft>
        )}
      </p>
      {key.suspected_since && (
        <p className="sr-key-suspected">{t("keyring.suspected", { time: f.time(key.suspected_since) })}</p>
      )}
      {key.doubtful && (
        <p className="sr-key-suspected" data-testid="key-doubtful">
          {t("keyring.doubtful")}
        </p>
      )}
      <p className="sr-mono sr-soft sr-key-text">
        {key.fingerprint} · {key.key}
      </p>
      {props.mayGrant && key.holder && <KeyActions line={key} />}
    </li>
  );
}

function KeyList({ page, mayGrant }: { page: KeysReply; mayGrant: boolean }) {
  const { t } = useLocale();
  // A change of role is a revocation and a new grant.
  const isReplaced = (old: KeyLine) =>
    !old.suspected_since && page.keys.some((one) => one.role && one.key === old.key && one.height > old.height);
  return (
    <Section title={t("keyring.others")}>
      <p className="sr-soft sr-key-why">{t("keyring.others-why")}</p>
      {page.keys.length === 0 && <p data-testid="keys-none">{t("keyring.none")}</p>}
      <ul className="sr-plain sr-keys" data-testid="keys-list">
        {page.keys
          .filter((key) => !isReplaced(key))
          .map((key) => (
            <KeyItem key={key.key + key.height} line={key} inUse={key.key === page.ours?.key} mayGrant={mayGrant} />
          ))}
      </ul>
    </Section>
  );
}

function ExpiryWarnings(props: { keys: KeyLine[] }) {
  const { t, f } = useLocale();
  const expiring = props.keys.filter((key) => key.standing === "expiring");
  return expiring.map((key) => (
    <Banner
      key={key.key + key.height}
      tone="late"
      title={t("settings.key-ends", { label: key.label, day: f.day(key.until), ago: f.ago(key.until ?? "") })}
      id="key-ends"
    >
      {t("settings.key-ends-why")}
    </Banner>
  ));
}

function PendingKeyRecords({ page }: { page: KeysReply }) {
  const { t } = useLocale();
  if (page.pending.length === 0) return null;
  return (
    <Section title={t("keyring.pending")} id="keys-pending">
      <PlainList>
        {page.pending.map((one) => (
          <li key={one.record}>
            <Link href={recordUrl(one.record)}>{t(`kinds.${one.kind}`, one.kind)}</Link> <StateChip state="signed" />
          </li>
        ))}
      </PlainList>
    </Section>
  );
}

function KeysOverview() {
  const { t, f } = useLocale();
  const session = useSession();
  const keys = useCall(
    { call: "keys" },
    { pollMs: POLL_INTERVAL_MS, pollUntil: (page) => page.root !== null && !page.pending.length },
  );
  const page = keys.data;
  const isRoot = page?.ours?.standing === "root" && !session.locked;
  return (
    <PageFrame layout="narrow" data-testid="keys-page">
      <PageHead title={t("keyring.title")} subtitle={f.local(session.party_view?.profile.name)} />
      <QueryStatus query={keys} />
      {page && (
        <>
          <ExpiryWarnings keys={page.keys} />
          <OwnKeyBanner page={page} />
          {session.follows_main && session.validators[0] === 0 && (
            <Banner tone="late" title={t("colleagues.status.away")} id="main-away">
              <p>{t("colleagues.away-why")}</p>
              <InvitationDrop />
              <p>{t("restored.main-lost")}</p>
              <NoBackupAdvice />
            </Banner>
          )}
          <RootKeySection page={page} canManage={isRoot} />
          <RecoveryKit page={page} canManage={isRoot} />
          {isRoot && !session.sample && <Colleagues page={page} />}
          {isRoot && <AddComputer />}
          <KeyList page={page} mayGrant={isRoot} />
          <PendingKeyRecords page={page} />
          <Section title={t("keyring.firm")}>
            <Facts
              items={[
                [
                  t("keyring.party"),
                  <span key="p" className="sr-mono">
                    {page.party}
                  </span>,
                ],
              ]}
            />
            <SoftParagraph>{t("keyring.party-why")}</SoftParagraph>
            {!session.sample && !isRoot && (
              <Link href={routeUrl(["keys", "recover"])} data-testid="recover-open">
                {t("keyring.recover")}
              </Link>
            )}
          </Section>
        </>
      )}
    </PageFrame>
  );
}

export function KeysPage({ tab }: { tab: string }) {
  const { query } = useRoute();
  if (tab === "recover") return <RecoverPage />;
  if (tab === "safeguards") return <SafeguardsPage />;
  if (tab === "colleague") return <InviteColleaguePage />;
  if (tab === "edit") return <EditColleaguePage publicKey={query.get("key") ?? ""} />;
  if (tab === "renew") return <RenewPage publicKey={query.get("key") ?? ""} />;
  return <KeysOverview />;
}
