// The counterfeit alarms, published warnings and scans of a lot, with the owner's decisions about its serials.

import { Button, SegmentedControl, Textarea } from "@mantine/core";
import { useState } from "react";
import type { SerialMark, SightingsPage, SuspectSerial } from "../../../api/generated";
import { useCall, useRefreshingMutation } from "../../../api/hooks";
import {
  Banner,
  ButtonRow,
  FormFoot,
  Hint,
  Paragraph,
  SecondaryButton,
  Subline,
  SubmitForm,
} from "../../../components/Blocks";
import { OptionalSection } from "../../../components/OptionalSection";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { useSession } from "../../../shared/session/session";
import { hasWarnings, SerialWarnings } from "./SerialWarnings";

/** Alarms shown one by one; the others can be dismissed together. */
const MAX_SUSPECTS = 3;
const MARKS: SerialMark[] = ["destroyed", "copied", "withdrawn"];

const useSightings = (subject: string) => useCall({ call: "sightings", subject }).data;

function Suspect({ subject, suspect }: { subject: string; suspect: SuspectSerial }) {
  const { t, f } = useLocale();
  const decide = useRefreshingMutation<"serials-mark">();
  const { serial, alarms, sightings } = suspect;
  const button = (mark: SerialMark) => (
    <SecondaryButton
      disabled={decide.isPending}
      onClick={() => decide.mutate({ call: "serials-mark", subject, serials: [serial], mark })}
      data-testid={`serial-${mark}`}
    >
      {t(`sightings.decide.${mark}`)}
    </SecondaryButton>
  );
  return (
    <Banner tone={suspect.is_proved ? "refused" : "late"} id="serial-alarm" title={t("sightings.suspect", { serial })}>
      <Paragraph>
        {f.text([
          ...alarms.map((alarm) => t(`sightings.alarm.${alarm}`)),
          !alarms.includes("never-made") && t(suspect.is_proved ? "sightings.proved" : "sightings.unproved"),
        ])}
      </Paragraph>
      {sightings.map((one, n) => (
        <Subline key={n}>
          {joinParts(
            f.time(one.at),
            one.country && f.country(one.country),
            t(`sightings.seen.${one.act === "scan" && one.by_phone ? "phone" : one.act}`),
          )}
        </Subline>
      ))}
      <ButtonRow style={{ marginTop: 8 }}>
        {button("copied")}
        {button("dismissed")}
      </ButtonRow>
      <ErrorBanner error={decide.error} />
    </Banner>
  );
}

/** The open alarms, for the top of the page. */
export function SerialAlarms({ subject }: { subject: string }) {
  const { t } = useLocale();
  const suspects = useSightings(subject)?.suspects ?? [];
  const dismiss = useRefreshingMutation<"serials-mark">();
  const rest = suspects.slice(MAX_SUSPECTS);
  const serials = rest.filter((one) => !one.is_proved).map((one) => one.serial);
  return (
    <>
      {suspects.slice(0, MAX_SUSPECTS).map((suspect) => (
        <Suspect key={suspect.serial} subject={subject} suspect={suspect} />
      ))}
      {rest.length > 0 && (
        <div className="sr-line">
          <span>{t("sightings.more-alarms", { more: rest.length })}</span>
          {serials.length > 0 && (
            <SecondaryButton
              onClick={() => dismiss.mutate({ call: "serials-mark", subject, serials, mark: "dismissed" })}
            >
              {t("sightings.dismiss-rest")}
            </SecondaryButton>
          )}
        </div>
      )}
      <ErrorBanner error={dismiss.error} />
    </>
  );
}

function MarkDialog({ subject, onClose }: { subject: string; onClose(): void }) {
  const { t } = useLocale();
  const [mark, setMark] = useState<SerialMark>("destroyed");
  const [text, setText] = useState("");
  const save = useRefreshingMutation<"serials-mark">();
  const lines = text.split(/[\r\n\t]+/).map((line) => line.trim());
  const serials = lines.filter(Boolean);
  const submit = () => save.mutate({ call: "serials-mark", subject, serials, mark }, { onSuccess: onClose });
  return (
    <Dialog opened onClose={onClose} title={t("sightings.mark")}>
      <SubmitForm onSubmit={submit} style={{ display: "grid", gap: 12 }}>
        <SegmentedControl
          value={mark}
          onChange={setMark}
          data={MARKS.map((value) => ({ value, label: t(`sightings.marks.${value}`) }))}
        />
        <Textarea
          data-autofocus
          rows={6}
          label={t("sightings.serials")}
          description={t("sightings.mark-why")}
          value={text}
          onChange={(event) => setText(event.currentTarget.value)}
          data-testid="mark-serials"
        />
        <ErrorBanner error={save.error} />
        <FormFoot>
          <Button type="submit" disabled={serials.length === 0} loading={save.isPending} data-testid="mark-save">
            {t("sightings.mark-save")}
          </Button>
        </FormFoot>
      </SubmitForm>
      <HelpTopic page="reference/passports" />
    </Dialog>
  );
}

function ScanCounts({ countries }: { countries: SightingsPage["countries"] }) {
  const { t, f } = useLocale();
  const count = countries.reduce((sum, [, scans]) => sum + scans, 0);
  if (count === 0) return <Hint>{t("sightings.none")}</Hint>;
  const places = countries.flatMap(([country, scans]) => (country ? [`${f.country(country)} ${f.number(scans)}`] : []));
  return <Paragraph data-testid="scan-counts">{joinParts(t("sightings.count", { count }), ...places)}</Paragraph>;
}

export function SightingsSection({ subject }: { subject: string }) {
  const { t } = useLocale();
  const { locked } = useSession();
  const page = useSightings(subject);
  const [isMarking, setMarking] = useState(false);
  const hasScans = page && (page.can_mark || page.countries.length > 0);
  if (!page || !(hasScans || hasWarnings(page.warnings))) return null;
  const mark = page.can_mark && !locked && (
    <SecondaryButton onClick={() => setMarking(true)} data-testid="mark-open">
      {t("sightings.mark")}
    </SecondaryButton>
  );
  return (
    <OptionalSection
      key={subject}
      isEmpty={page.countries.length === 0 && !hasWarnings(page.warnings)}
      title={t(hasScans ? "sightings.title" : "sightings.warnings")}
      id="sightings"
      actions={mark}
    >
      {hasScans && <ScanCounts countries={page.countries} />}
      {hasWarnings(page.warnings) && <SerialWarnings warnings={page.warnings} />}
      {isMarking && <MarkDialog subject={subject} onClose={() => setMarking(false)} />}
    </OptionalSection>
  );
}
