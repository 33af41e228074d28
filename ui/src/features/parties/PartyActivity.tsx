// Summarises a party's activity: listings, certificates issued or held, the trade known to us, and its credit file.

import { useTranslation } from "react-i18next";
import type { Row } from "../../api/generated";
import { useCall } from "../../api/hooks";
import { Facts, Section } from "../../components/Blocks";
import { useFormats } from "../../shared/format";
import { subjectUrl } from "../../shared/route";
import { RowStates } from "../../shared/State";

/** Only the newest rows are shown; the heading gives the total. */
const MAX_ROWS = 10;
const NEWEST_FIRST = { sort: "at", descending: true, offset: 0, limit: MAX_ROWS } as const;

function ShortList(props: { title: string; rows: Row[]; total: number; id: string }) {
  const f = useFormats();
  if (!props.total) return null;
  const count = <span className="sr-count">{f.number(props.total)}</span>;
  return (
    <Section title={props.title} actions={count} id={props.id}>
      <ul className="sr-plain">
        {props.rows.map((row) => (
          <li key={row.subject} className="sr-line">
            <a className="sr-link" href={subjectUrl(row.subject)}>
              {f.local(row.name)} <span className="sr-unbroken">{row.number}</span>
            </a>
            <RowStates row={row} brief />
          </li>
        ))}
      </ul>
    </Section>
  );
}

/** The tables whose subjects a party creates itself. */
const CREATED_TABLES = ["orders", "contracts", "invoices", "shipments"] as const;

function CreatedSubjects(props: { table: (typeof CREATED_TABLES)[number]; party: string }) {
  const { t } = useTranslation();
  const { table, party } = props;
  const found = useCall({ call: "list", table, text: "", by: party, chip: "all", ...NEWEST_FIRST });
  return <ShortList id={table} title={t(`tables.${table}`)} rows={[]} total={0} {...found.data} />;
}

/** Summary of the party's credit file, which exists only after its first trade. */
function CreditSummary(props: { party: string }) {
  const { t } = useTranslation();
  const f = useFormats();
  const file = useCall({ call: "open", subject: `credit:${props.party}:self` });
  const view = file.data?.view.type === "credit" ? file.data.view : null;
  if (!view) return null;
  return (
    <Section title={t("types.credit")} id="credit">
      <Facts
        items={[
          [t("credit.since"), f.day(view.since)],
          [t("credit.settled"), f.number(view.settled)],
          [
            t("credit.asked-after"),
            <a key="c" className="sr-link" href={subjectUrl(view.subject)}>
              {f.number(view.inquiries.length)}
            </a>,
          ],
        ]}
      />
    </Section>
  );
}

export function PartyActivity(props: { party: string }) {
  const { t } = useTranslation();
  const { party } = props;
  const listings = useCall({ call: "list", table: "listings", text: "", by: party, chip: "on-offer", ...NEWEST_FIRST });
  // Searching by key finds certificates that the party issued and those that cover its goods.
  const certificates = useCall({ call: "list", table: "certificates", text: party, chip: "all", ...NEWEST_FIRST });
  return (
    <>
      <ShortList id="offered" title={t("tables.listings")} rows={[]} total={0} {...listings.data} />
      <ShortList id="certificates" title={t("tables.certificates")} rows={[]} total={0} {...certificates.data} />
      {CREATED_TABLES.map((table) => (
        <CreatedSubjects key={table} table={table} party={party} />
      ))}
      <CreditSummary party={party} />
    </>
  );
}
