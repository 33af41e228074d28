// The open group orders of a listing, and the button that starts one.

import type { ListingView } from "../../../api/generated";
import { Hint, Link, PlainList, SecondaryButton, Section, Soft } from "../../../components/Blocks";
import { openForm } from "../../../shared/form/open";
import { joinParts, useLocale } from "../../../shared/format/format";
import { useAllRows } from "../../../shared/list/allRows";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { currentTime } from "../../../shared/time/clock";
import { useOpinions } from "../marketplace/Opinions";
import { TENDER_KIND } from "./buyerForms";

const LATEST_FIRST = { sort: "due", descending: true } as const;

export function GroupOrders({ listing }: { listing: ListingView }) {
  const { t, f } = useLocale();
  const { party, locked } = useSession();
  // Group orders exist wherever opinions do.
  const enabled = useOpinions(listing.subject) !== undefined;
  const request = { table: "tenders", text: listing.subject, chip: "gathering" } as const;
  const found = useAllRows({ ...request, ...LATEST_FIRST }, enabled) ?? [];
  // The search also finds listings whose id begins with this one.
  const open = found.filter(
    (row) => f.local(row.name) === f.local(listing.name) && new Date(row.due ?? 0) > currentTime(),
  );
  const mayStart = enabled && listing.on_offer && listing.seller !== party && !locked;
  if (!open.length && !mayStart) return null;
  const start = mayStart && (
    <SecondaryButton onClick={() => openForm(TENDER_KIND, listing.subject)} data-testid="start-group">
      {t(`actions.${TENDER_KIND}.group`)}
    </SecondaryButton>
  );
  return (
    <Section title={t("buyers.groups")} actions={start} id="groups">
      {!open.length && <Hint>{t("buyers.groups-why")}</Hint>}
      <PlainList>
        {open.map((row) => (
          <li key={row.subject} className="sr-line">
            <Link href={subjectUrl(row.subject)}>{joinParts(row.number, f.local(row.owner))}</Link>
            <Soft>{t("buyers.group-aim", { target: f.quantity(row.quantity), day: f.day(row.due) })}</Soft>
          </li>
        ))}
      </PlainList>
    </Section>
  );
}
