// The temperature section of a shipment's page; folded while it has no temperature data.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { Detail, TemperaturePage } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { ButtonRow, Hint, SecondaryButton, Warning } from "../../../components/Blocks";
import { OptionalSection } from "../../../components/OptionalSection";
import { openPrefilled } from "../../../shared/form/open";
import { useLocale } from "../../../shared/format/format";
import { useSession } from "../../../shared/session/session";
import { utcOffset } from "../../../shared/time/zones";
import { TemperatureDialog } from "./Dialog";
import { isoOf } from "./readings";
import { excursionText, limitsText, longestFirst, SeriesView } from "./Series";

const EXCEPTION_KIND = "logistics.exception-raised";
/** Another firm's series arrives without a change to the shipment. */
const POLL_MS = 30_000;

/** Opens the exception form with the longest excursion, unless a temperature exception is open. */
function RaiseButton({ detail, page }: { detail: Detail; page: TemperaturePage }) {
  const locale = useLocale();
  const { view, actions, row } = detail;
  const [longest, ...others] = longestFirst(page.series.flatMap((series) => series.excursions));
  const isAllowed = actions.some(({ kind, refused }) => kind.startsWith(EXCEPTION_KIND) && refused === null);
  if (view.type !== "shipment" || !longest || !isAllowed) return null;
  if (view.exceptions.some(({ code }) => code === "temperature")) return null;
  const { t, f } = locale;
  const note = f.text([
    excursionText(locale, longest),
    others.length > 0 && t("temperature.more", { number: others.length }),
    limitsText(locale, page.limits),
  ]);
  const time = isoOf(longest.from);
  const place = view.movements.filter(({ at }) => at.time <= time).at(-1)?.place ?? view.legs[0]?.from;
  const body = { code: "temperature", note, place, at: { time, zone: utcOffset(new Date(time)) } };
  const raise = () => openPrefilled(EXCEPTION_KIND, body, { about: row.subject, back: window.location.hash });
  return (
    <Button size="compact-sm" onClick={raise} variant="default" data-testid="temperature-raise">
      {t("temperature.raise")}
    </Button>
  );
}

function Content({ detail, page, onEdit }: { detail: Detail; page: TemperaturePage; onEdit(): void }) {
  const locale = useLocale();
  const { t } = locale;
  const { locked } = useSession();
  const isEmpty = page.series.length === 0 && !page.limits && !page.incomplete;
  if (isEmpty && locked) return null;
  const buttons = !locked && (
    <ButtonRow>
      <RaiseButton detail={detail} page={page} />
      <SecondaryButton onClick={onEdit} data-testid="temperature-edit">
        {t(isEmpty ? "temperature.add" : "temperature.edit")}
      </SecondaryButton>
    </ButtonRow>
  );
  return (
    <OptionalSection
      key={detail.row.subject}
      isEmpty={isEmpty}
      title={t("temperature.title")}
      id="temperature"
      actions={buttons}
    >
      {!isEmpty && <Hint>{limitsText(locale, page.limits)}</Hint>}
      {page.incomplete && <Warning>{t("temperature.incomplete")}</Warning>}
      {page.series.map((series, n) => (
        <SeriesView key={n} series={series} limits={page.limits} />
      ))}
    </OptionalSection>
  );
}

export function TemperatureSection({ detail }: { detail: Detail }) {
  const { t } = useLocale();
  const { shared } = useSession();
  const { subject } = detail.row;
  const [isEditing, setEditing] = useState(false);
  const { data: page, error } = useCall({ call: "temperature", subject }, shared ? { pollMs: POLL_MS } : {});
  if (!page) return error?.code === "details-not-here" && <Hint>{t("temperature.incomplete")}</Hint>;
  return (
    <>
      <Content detail={detail} page={page} onEdit={() => setEditing(true)} />
      {isEditing && <TemperatureDialog key={subject} subject={subject} page={page} close={() => setEditing(false)} />}
    </>
  );
}
