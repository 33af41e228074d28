// Summarises a party's activity: listings, certificates issued or held, the trade known to us, and its credit file.

import type { Row } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { Facts, Link, PlainList, Section } from "../../../components/Blocks";
import { CreditReportView } from "../../../shared/CreditReport";
import { Attestation, NoScore } from "../../../shared/CreditScore";
import { useLocale } from "../../../shared/format";
import { Opinions } from "../../../shared/Opinions";
import { viewOf } from "../../../shared/payload";
import { subjectUrl } from "../../../shared/route";
import { RowStates } from "../../../shared/State";
import { useSession } from "../../../shared/session";

/** Only the newest rows are shown; the heading gives the total. */
const MAX_ROWS = 10;
const NEWEST_FIRST = { sort: "at", descending: true, offset: 0, limit: MAX_ROWS } as const;

function ShortList({ total, title, id, rows }: { title: string; rows: Row[]; total: number; id: string }) {
  const { f } = useLocale();
  if (!total) return null;
  const count = <span className="sr-count">{f.number(total)}</span>;
  return (
    <Section title={title} actions={count} id={id}>
      <PlainList>
        {rows.map((row) => (
          <li key={row.subject} className="sr-line">
            <Link href={subjectUrl(row.subject)}>
              {f.local(row.name)} <span className="sr-unbroken">{row.number}</span>
            </Link>
            <RowStates row={row} brief />
          </li>
        ))}
      </PlainList>
    </Section>
  );
}

/** The tables whose subjects a party creates itself. */
const CREATED_TABLES = ["orders", "contracts", "invoices", "shipments"] as const;

function CreatedSubjects({ table, party }: { table: (typeof CREATED_TABLES)[number]; party: string }) {
  const { t } = useLocale();
  const found = useCall({ call: "list", table, text: "", by: party, chip: "all", ...NEWEST_FIRST });
  return <ShortList id={table} title={t(`tables.${table}`)} rows={[]} total={0} {...found.data} />;
}

/** Summary of the party's credit file, which exists only after its first trade. */
function CreditSummary(props: { party: string }) {
  const { t, f } = useLocale();
  const file = useSubject(`credit:${props.party}:self`);
  const view = viewOf(file.data, "credit");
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

/** The party's score if the validators give it to us, or how to ask for it. A node that holds the file summarises it. */
function CreditSection({ party }: { party: string }) {
  const { t } = useLocale();
  const { shared } = useSession();
  const credit = useCall({ call: "credit", about: party }, { enabled: shared });
  if (!shared || (credit.isSuccess && !credit.data.attested)) return <CreditSummary party={party} />;
  if (credit.isPending) return null;
  return (
    <Section title={t("grants.credit-score")} id="credit">
      {credit.isSuccess ? (
        <>
          <CreditReportView report={credit.data.report} />
          <Attestation page={credit.data} />
        </>
      ) : (
        <NoScore party={party} error={credit.error} />
      )}
    </Section>
  );
}

export function PartyActivity({ party }: { party: string }) {
  const { t } = useLocale();
  const listings = useCall({ call: "list", table: "listings", text: "", by: party, chip: "on-offer", ...NEWEST_FIRST });
  // Searching by key finds certificates that the party issued and those that cover its goods.
  const certificates = useCall({ call: "list", table: "certificates", text: party, chip: "all", ...NEWEST_FIRST });
  return (
    <>
      <Opinions about={`party:${party}:self`} />
      <ShortList id="offered" title={t("tables.listings")} rows={[]} total={0} {...listings.data} />
      <ShortList id="certificates" title={t("tables.certificates")} rows={[]} total={0} {...certificates.data} />
      {CREATED_TABLES.map((table) => (
        <CreatedSubjects key={table} table={table} party={party} />
      ))}
      <CreditSection party={party} />
    </>
  );
}
