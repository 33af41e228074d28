// The invoice financing detail: the invoice's eligibility, a lender's assessment, the lenders'
// offers and the loan's status.

import type { Detail, FinanceOfferView, FinanceView } from "../../../api/generated";
import { Banner, DetailTop, Facts, PageHead, PlainList, Section, SoftParagraph } from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { idOf, nameOf, useLocale } from "../../../shared/format/format";
import { kindOf } from "../../../shared/records/payload";
import { SubjectLink, SubjectLinks } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { StateChip } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { Concerns } from "../../goods/concerns/Concerns";
import { Assessment } from "../lending/Assessment";
import { invoiceAmountOf, useInvoiceShareFormatter } from "./amounts";
import { Balance, isPaidOut } from "./FinanceAmounts";
import { InvoiceChecks } from "./InvoiceChecks";

function OfferCard({ offer, detail, taken }: { offer: FinanceOfferView; detail: Detail; taken: boolean }) {
  const { t, f } = useLocale();
  const worth = useInvoiceShareFormatter(detail);
  return (
    <li className="sr-card" data-testid={`offer-${offer.lender}`}>
      <Facts
        items={[
          [t("fields.lender"), <SubjectLink key="l" id={offer.lender} names={detail.names} />],
          [t("fields.advance"), worth(offer.advance)],
          [t("fields.fee"), worth(offer.fee)],
          [
            t("credit.offer-until"),
            !taken && (offer.over ? <StateChip key="o" state="expired" /> : f.zoned(offer.until)),
          ],
        ]}
      />
    </li>
  );
}

/** The reasons that lenders gave for declining. */
function DeclineReasons({ detail }: { detail: Detail }) {
  const { t, f } = useLocale();
  const declines = detail.timeline.filter((entry) => kindOf(entry.payload) === "credit.finance-declined");
  return declines.map(
    ({ id, party_name, private: fields }) =>
      typeof fields?.note === "string" && (
        <Banner key={id} tone="late" title={t("credit.declined-by", { name: f.local(party_name) })} id="decline-reason">
          {fields.note}
        </Banner>
      ),
  );
}

export function FinanceDetail({ detail, view }: DetailProps & { view: FinanceView }) {
  const { t, f } = useLocale();
  const amount = invoiceAmountOf(detail);
  const requested = view.stage === "asked";
  const { party } = useSession();
  const hasDeclined = view.declined.includes(party ?? "");
  const isDeclined = hasDeclined || (requested && view.declined.length === view.lenders.length);
  const isSeller = view.seller === party;
  const isOffered = requested && view.offers.some((offer) => !offer.over && (isSeller || offer.lender === party));
  const closed = requested && view.obstacle !== null && !hasDeclined;
  const stage = closed ? "lapsed" : isOffered ? "offered" : view.stage;
  // The assessment would add the invoice to an exposure that may hold it already.
  const isPledgedElsewhere = view.obstacle === "credit.invoice-pledged";
  const isOpen = !["repaid", "ended"].includes(view.stage) && !hasDeclined;
  // Its copy of the invoice is no longer current.
  const isPassedOver = !requested && view.lenders.includes(party ?? "") && view.offers[0]?.lender !== party;
  const lendersOf = (ids: string[]) => requested && ids.length > 0 && <SubjectLinks ids={ids} names={detail.names} />;
  const asked = view.lenders.filter((lender) => !view.declined.includes(lender));
  return (
    <>
      <PageHead
        title={`${t("types.finance")} ${view.number}`}
        subtitle={view.payer && t("credit.owed-by", { name: nameOf(idOf(view.payer), detail.names, f.language) })}
        status={
          <>
            <StateChip state={isDeclined ? "declined" : stage} subjectType="finance" />
            {view.arrears > 0 && <StateChip state="late" subjectType="finance" />}
          </>
        }
      />
      <Actions detail={detail} later={isOffered ? ["credit.finance-declined"] : []} />
      <DetailTop>
        <Concerns subject={view.subject} />
        {view.arrears > 0 && (
          <Banner tone="late" title={t("credit.arrears", { count: view.arrears })} id="arrears">
            {t("credit.arrears-why")}
          </Banner>
        )}
        {closed && <Banner tone="late" title={t(`rules.${view.obstacle}`)} id="obstacle" />}
        {isOffered && !isSeller && !closed && <p data-testid="offer-made">{t("credit.offer-made")}</p>}
        {requested && isSeller && <DeclineReasons detail={detail} />}
        <Facts
          items={[
            [t("fields.amount"), amount ? f.money(amount) : t("credit.amount-closed")],
            [t("fields.invoice"), <SubjectLink key="i" id={view.invoice} names={detail.names} />],
            [t("fields.seller"), <SubjectLink key="s" id={view.seller} names={detail.names} />],
            [t("credit.due"), f.zoned(view.due)],
            [t("fields.lenders"), lendersOf(asked)],
            [t("lending.declined-by"), lendersOf(view.declined)],
          ]}
        />
        {isPaidOut(view) && !isPassedOver && <Balance finance={view.subject} />}
      </DetailTop>
      {hasDeclined && <SoftParagraph data-testid="declined">{t("lending.we-declined")}</SoftParagraph>}
      {isOpen && !isPassedOver && <InvoiceChecks finance={view.subject} isSeller={isSeller} />}
      {isOpen && !isPledgedElsewhere && <Assessment subject={view.subject} />}
      <Section title={t(requested ? "credit.offers" : "credit.loan")} id="offers">
        {view.offers.length > 0 ? (
          <PlainList>
            {view.offers.map((offer) => (
              <OfferCard key={offer.record} offer={offer} detail={detail} taken={!requested} />
            ))}
          </PlainList>
        ) : (
          <SoftParagraph>{t("credit.no-offers")}</SoftParagraph>
        )}
      </Section>
    </>
  );
}
