// The settings page, with one tab for each topic.

import { Button, SegmentedControl, Switch } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { MandateView, Settings } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import {
  Banner,
  ButtonRow,
  Facts,
  Hint,
  Link,
  PageFrame,
  PageHead,
  SecondaryButton,
  Section,
  UnfoldButton,
} from "../../../components/Blocks";
import { DailyBackupSection } from "../../../shared/backup/DailyBackup";
import { FaultList } from "../../../shared/backup/Faults";
import { KeyWarnings } from "../../../shared/backup/KeyNotices";
import { LossesBanner } from "../../../shared/backup/Losses";
import { RepairButton } from "../../../shared/backup/Repair";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { ExportResult } from "../../../shared/files/ExportDialog";
import { useExport } from "../../../shared/files/useExport";
import { useLocale } from "../../../shared/format/format";
import { PageTabs } from "../../../shared/navigation/PageTabs";
import { navigate, routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { currentTime } from "../../../shared/time/clock";
import { DAY_MS } from "../../../shared/time/day";
import { SsccForm } from "../../shipping/waybills/SsccSettings";
import { BankAccountsSection } from "../../trade/billing/BankAccounts";
import { NumberSeriesSection } from "../../trade/billing/NumberSeries";
import { ConnectionSection } from "./Connection";
import { LetterheadSection } from "./Letterhead";
import { PartnersSection } from "./Partners";
import { ProtectionSection } from "./Protection";
import { ScriptsSection } from "./Scripts";
import { TimeZoneSection } from "./TimeZone";
import { UpdatesSection } from "./Updates";
import { WebsitePanel } from "./website/Website";

interface SettingsProps {
  settings: Settings;
  onChange(settings: Settings): void;
}

function AppearanceSection({ settings, onChange }: SettingsProps) {
  const { t } = useLocale();
  return (
    <Section title={t("settings.looks")}>
      <div className="sr-settings-lines">
        <span id="set-language">{t("settings.language")}</span>
        <SegmentedControl
          aria-labelledby="set-language"
          value={settings.language}
          onChange={(language) => onChange({ ...settings, language })}
          data-testid="settings-language"
          data={["system", "en", "zh", "de"].map((value) => ({
            value,
            label: value === "system" ? t("settings.system") : t(`languages.own.${value}`),
          }))}
        />
        <span id="set-scheme">{t("settings.scheme")}</span>
        <SegmentedControl
          aria-labelledby="set-scheme"
          value={settings.scheme}
          onChange={(scheme) => onChange({ ...settings, scheme })}
          data-testid="settings-scheme"
          data={["system", "light", "dark"].map((value) => ({ value, label: t(`settings.${value}`) }))}
        />
        <span>{t("settings.sounds")}</span>
        <Switch
          checked={settings.sounds}
          aria-label={t("settings.sounds")}
          onChange={(e) => onChange({ ...settings, sounds: e.currentTarget.checked })}
        />
      </div>
    </Section>
  );
}

/** How long before a mandate expires the warning appears, in milliseconds: 30 days. */
const EXPIRY_WARNING_MS = 30 * DAY_MS;

/**
 * Warns of keys whose mandate expires soon. It is only a warning, since a mandate can be granted again even after
 * expiry.
 */
function ExpiringMandates(props: { mandates: MandateView[] }) {
  const { t, f } = useLocale();
  const now = currentTime().getTime();
  const remainingMs = (mandate: MandateView) => (mandate.until ? new Date(mandate.until).getTime() - now : Number.NaN);
  const expiring = props.mandates.filter(
    (m) => m.revoked === null && remainingMs(m) > 0 && remainingMs(m) <= EXPIRY_WARNING_MS,
  );
  if (!expiring.length) return null;
  return (
    <div className="sr-above">
      {expiring.map((m) => (
        <Banner
          key={m.key + m.from}
          tone="late"
          title={t("settings.key-ends", { label: m.label, day: f.day(m.until), ago: f.ago(m.until ?? "") })}
          id="key-ends"
        >
          {t("settings.key-ends-why")}
        </Banner>
      ))}
    </div>
  );
}

function KeysSection() {
  const { t, f } = useLocale();
  const session = useSession();
  const view = session.party_view;
  const inUse = session.key_label || (session.key_standing === "root" ? t("parties.root-key") : null);
  return (
    <Section title={t("settings.keys")}>
      <Facts
        items={[
          [t("settings.firm"), view && <Link href={subjectUrl(view.subject)}>{f.local(view.profile.name)}</Link>],
          [t("settings.key-in-use"), inUse],
          [t("settings.kept-in"), t(`settings.stores.${session.key_store}`)],
        ]}
      />
      {view && <ExpiringMandates mandates={view.mandates} />}
      <div className="sr-actions sr-above">
        <Button size="sm" variant="default" component="a" href={routeUrl(["keys"])} data-testid="keys-open">
          {t("settings.keys-open")}
        </Button>
      </div>
    </Section>
  );
}

/** Exports the network's anchor. It covers the whole network, so no subject needs to be open. */
function AnchorSection() {
  const { t } = useLocale();
  const exporter = useExport();
  const { run, pending } = exporter;
  return (
    <Section title={t("exports.anchor")}>
      <Hint>{t("settings.anchor-why")}</Hint>
      <div className="sr-actions sr-above">
        <SecondaryButton size="sm" loading={pending} onClick={() => run("anchor")} data-testid="save-anchor">
          {t("settings.anchor-save")}
        </SecondaryButton>
        <ExportResult exporter={exporter} />
      </div>
    </Section>
  );
}

function FeedsSection() {
  const { t } = useLocale();
  return (
    <Section title={t("feeds.title")}>
      <Hint>{t("feeds.why")}</Hint>
      <div className="sr-actions sr-above">
        <Button size="sm" variant="default" component="a" href={routeUrl(["feeds"])} data-testid="feeds-open">
          {t("feeds.open")}
        </Button>
      </div>
    </Section>
  );
}

function MaintenanceSection() {
  const { t, f } = useLocale();
  const client = useQueryClient();
  const backup = useCallMutation<"backup">(() => client.invalidateQueries({ queryKey: ["about"] }));
  const fsck = useCallMutation<"fsck">();
  const losses = useCall({ call: "daily-backup" }, { enabled: fsck.data?.clean === false }).data?.losses;
  const { sample } = useSession();
  return (
    <Section title={t("settings.safety")}>
      <ButtonRow>
        <SecondaryButton
          size="sm"
          loading={backup.isPending}
          onClick={() => backup.mutate({ call: "backup", to_daily_folder: true })}
          data-testid="backup"
        >
          {t("settings.backup")}
        </SecondaryButton>
        <SecondaryButton
          size="sm"
          loading={fsck.isPending}
          onClick={() => fsck.mutate({ call: "fsck" })}
          data-testid="fsck"
        >
          {t("settings.fsck")}
        </SecondaryButton>
      </ButtonRow>
      <ErrorBanner error={backup.error} />
      {backup.data && (
        <p role="status" data-testid="backup-done">
          {t(backup.data.losses.count > 0 ? "backups.incomplete" : "settings.backed-up", {
            name: backup.data.path ?? backup.data.name,
            size: f.bytes(backup.data.size),
          })}
        </p>
      )}
      {backup.data && <LossesBanner losses={backup.data.losses}>{!sample && <RepairButton />}</LossesBanner>}
      <KeyWarnings warnings={fsck.data?.warnings ?? backup.data?.warnings} />
      <ErrorBanner error={fsck.error} />
      {fsck.data?.clean && (
        <p role="status" data-testid="fsck-clean">
          {t("settings.clean", { height: f.number(fsck.data.height) })}
        </p>
      )}
      {fsck.data && !fsck.data.clean && (
        <Banner tone="refused" title={t("settings.faults", { count: fsck.data.faults.length })} id="fsck-faults">
          <FaultList faults={fsck.data.faults} />
          {losses && <LossesBanner losses={losses} />}
          {!sample && <RepairButton />}
        </Banner>
      )}
    </Section>
  );
}

function AboutSection() {
  const { t, f } = useLocale();
  const session = useSession();
  const about = useCall({ call: "about" });
  const [shown, setShown] = useState(false);
  if (!about.data) return null;
  const sizes = Object.entries(about.data.sizes).map(([exporter, size]): [string, string] => [
    exporter,
    f.bytes(size ?? 0),
  ]);
  return (
    <Section title={t("settings.about")}>
      <Facts
        items={[
          [t("settings.version"), about.data.version],
          [t("settings.network"), session.network?.name],
          [t("settings.last-backup"), about.data.last_backup ? f.time(about.data.last_backup) : t("settings.never")],
        ]}
      />
      <UnfoldButton aria-expanded={shown} onClick={() => setShown(!shown)}>
        {t("settings.support")}
      </UnfoldButton>
      {shown && (
        <Facts
          items={[
            [
              t("settings.folder"),
              <span key="f" className="sr-mono">
                {about.data.folder}
              </span>,
            ],
            [
              t("settings.network-id"),
              <span key="n" className="sr-mono">
                {session.network?.network}
              </span>,
            ],
            ...sizes,
          ]}
        />
      )}
    </Section>
  );
}

const TOPICS = ["company", "connections", "safety", "computer"] as const;

function TopicSections({ topic, ...props }: SettingsProps & { topic: (typeof TOPICS)[number] }) {
  const { t } = useLocale();
  const { sample } = useSession();
  switch (topic) {
    case "company":
      return (
        <>
          <BankAccountsSection />
          <NumberSeriesSection />
          <LetterheadSection />
          <TimeZoneSection />
          <Section title={t("sscc.title")} id="sscc">
            <SsccForm />
          </Section>
        </>
      );
    case "connections":
      return (
        <>
          <PartnersSection />
          <Section title={t("website.ui.title")} id="website">
            <WebsitePanel />
          </Section>
          <FeedsSection />
          <ConnectionSection />
        </>
      );
    case "safety":
      return (
        <>
          {!sample && <DailyBackupSection />}
          <MaintenanceSection />
          {!sample && <ProtectionSection />}
          <KeysSection />
          <AnchorSection />
        </>
      );
    case "computer":
      return (
        <>
          <AppearanceSection {...props} />
          {!sample && <ScriptsSection />}
          <UpdatesSection />
          <AboutSection />
        </>
      );
  }
}

export function SettingsPage({ tab, ...props }: SettingsProps & { tab: string }) {
  const { t } = useLocale();
  const { sample } = useSession();
  const topics = TOPICS.filter((topic) => !sample || topic !== "connections");
  const topic = topics.find((one) => one === tab) ?? "company";
  return (
    <PageFrame layout="narrow">
      <PageHead title={t("settings.title")}>
        {["network", "ledger"].map((page) => (
          <Action key={page} href={routeUrl([page])} data-testid={`nav-${page}`}>
            {t(`nav.${page}`)}
          </Action>
        ))}
      </PageHead>
      <PageTabs tabs={topics} tab={topic} labelPrefix="settings.topic" open={(next) => navigate(["settings", next])} />
      <TopicSections topic={topic} {...props} />
    </PageFrame>
  );
}
