// Summarises a party's activity: listings, certificates issued or held, the trade known to us, and its credit file.

import { useState } from "react";
import type { Row, Table } from "../../../api/generated";
import { useCall, useSubject } from "../../../api/hooks";
import { Facts, Link, PlainList, Section } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { subjectUrl } from "../../../shared/navigation/route";
import { viewOf } from "../../../shared/records/payload";
import { useSession } from "../../../shared/session/session";
import { RowStates } from "../../../shared/subject/State";
import { CreditReportView } from "../../finance/credit/CreditReport";
import {
  Attestation,
  NoScore,
  ScoreBacking,
  ScorePoints,
  UnpaidDebts,
  useShownReport,
} from "../../finance/credit/CreditScore";
import { BadgeLine, useBadges } from "../../goods/conformity/Badges";
import { Vouchers } from "../../membership/parties/Vouchers";
import { Opinions } from "../../trade/marketplace/Opinions";

const PAGE_ROWS = 10;
const NEWEST_FIRST = { text: "", chip: "all", sort: "at", descending: true, limit: PAGE_ROWS };

function RowLine({ row }: { row: Row }) {
  const { f } = useLocale();
  return (
    <li className="sr-line">
      <Link href={subjectUrl(row.subject)}>
        {f.local(row.name)} <span className="sr-unbroken">{row.number}</span>
      </Link>
      <RowStates row={row} brief />
    </li>
  );
}

/** Its row says neither who signed it, for which goods, nor whether anybody vouches for the signer. */
function CertificateLine({ row }: { row: Row }) {
  const badge = useBadges(row.subject).data?.badges[0];
  return badge ? <BadgeLine badge={badge} /> : <RowLine row={row} />;
}

function ShortList({ id, ...query }: { id: string; table: Table; by?: string; text?: string; chip?: string }) {
  const { t } = useLocale();
  const [offset, setOffset] = useState(0);
  const found = useCall({ call: "list", ...NEWEST_FIRST, ...query, offset }, { keepPrevious: offset > 0 });
  const { rows, total } = found.data ?? { rows: [], total: 0 };
  if (!total) return null;
  const Line = query.table === "certificates" ? CertificateLine : RowLine;
  return (
    <Section title={t([`parties.created.${query.table}`, `tables.${query.table}`])} id={id}>
      <PlainList>
        {rows.map((row) => (
          <Line key={row.subject} row={row} />
        ))}
      </PlainList>
      <Pager offset={offset} size={PAGE_ROWS} total={total} onTurn={setOffset} />
    </Section>
  );
}

/** The tables whose subjects a party creates itself. */
const CREATED_TABLES = ["orders", "contracts", "invoices", "shipments"] as const;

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

/** The scores and unpaid debts, for the top of the page. Their reasons follow in the credit section. */
export function CreditHeadline({ party }: { party: string }) {
  const { t } = useLocale();
  const { shared } = useSession();
  const credit = useCall({ call: "credit", about: party }, { enabled: shared });
  const page = credit.isSuccess && credit.data.attested?.current ? credit.data : undefined;
  const report = useShownReport(page?.report);
  if (!report) return null;
  return (
    <div className="sr-scores" data-testid="credit-headline">
      {(["merchant", "buyer"] as const).map((role) => (
        <div key={role}>
          <p>
            {t(role === "buyer" ? "credit-proof.role.buyer" : "credit-proof.role.seller")}{" "}
            <ScorePoints score={report[role].score} />
          </p>
          <UnpaidDebts score={report[role].score} />
          <ScoreBacking score={report[role].score} />
        </div>
      ))}
    </div>
  );
}

export function PartyActivity({ party }: { party: string }) {
  return (
    <>
      <Vouchers party={party} />
      <Opinions about={`party:${party}:self`} />
      <ShortList id="offered" table="listings" by={party} chip="on-offer" />
      {/* Searching by key finds certificates that the party issued and those that cover its goods. */}
      <ShortList id="certificates" table="certificates" text={party} />
      {CREATED_TABLES.map((table) => (
        <ShortList key={table} id={table} table={table} by={party} />
      ))}
      <CreditSection party={party} />
    </>
  );
}
