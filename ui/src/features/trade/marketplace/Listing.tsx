// The detail view of a listing: product data, claims with their status, and reviews.

import type { ListingView, Material, Operator } from "../../../api/generated";
import { useSubject } from "../../../api/hooks";
import {
  DetailPage,
  DetailTop,
  Facts,
  Hint,
  KeyFigures,
  PageHead,
  Section,
  Subline,
  Warning,
} from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { joinParts, useLocale } from "../../../shared/format/format";
import { TariffCode } from "../../../shared/format/Tariff";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { useSession } from "../../../shared/session/session";
import { isLedgerRecall } from "../../../shared/signing/concernWarnings";
import { RowStates } from "../../../shared/subject/State";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { Concerns } from "../../goods/concerns/Concerns";
import { RecallBanners } from "../../goods/concerns/Recalls";
import { GroupOrders } from "../buyers/GroupOrders";
import { Reviews } from "../buyers/Reviews";
import { ClaimList } from "./Claims";
import { useListPrice } from "./ListingCells";
import { JointOpinions, Opinions } from "./Opinions";
import { ListingPicture } from "./Pictures";
import { ListingRatings } from "./Ratings";

/** Shows the recalls, which are stored on the product rather than the listing. */
function ProductRecalls(props: { product: string }) {
  const product = useSubject(props.product);
  const view = product.data?.view;
  if (view?.type !== "product") return null;
  return <RecallBanners own={view.recalls} inherited={[]} names={product.data?.names ?? {}} />;
}

function ListingPictures(props: { view: ListingView }) {
  const { f } = useLocale();
  const { page, seller } = props.view;
  if (!page.pictures.length) return null;
  return (
    <div className="sr-pictures">
      {page.pictures.map((picture) => (
        <ListingPicture key={picture.hash} hash={picture.hash} seller={seller} alt={f.local(picture.shows)} />
      ))}
    </div>
  );
}

function OperatorText(props: { operator: Operator }) {
  const { f } = useLocale();
  const { name, address, country, contact } = props.operator;
  return (
    <>
      {name}
      <Subline>{`${address}, ${f.country(country)}`}</Subline>
      <Subline>{contact}</Subline>
    </>
  );
}

function ListingFacts({ view, names }: { view: ListingView; names: SubjectNames }) {
  const { t, f } = useLocale();
  const material = (one: Material) => `${f.local(one.name)} ${f.share(one.percent * 100)}`;
  const { page, identifiers } = view;
  return (
    <Facts
      items={[
        [t("fields.brand"), page.brand],
        [t("fields.brand_owner"), page.brand_owner],
        [t("fields.materials"), page.materials.map(material).join(", ")],
        [t("fields.net_grams"), view.net_grams === null ? null : f.mass(view.net_grams)],
        [t("fields.page.gross_grams"), page.gross_grams === undefined ? null : f.mass(page.gross_grams)],
        [t("fields.hs"), view.hs && <TariffCode key="h" code={view.hs} />],
        [t("fields.manufacturer"), page.manufacturer && <OperatorText key="m" operator={page.manufacturer} />],
        [t("fields.responsible"), page.responsible && <OperatorText key="r" operator={page.responsible} />],
        [t("fields.merchant"), identifiers.merchant],
        [t("fields.page.identifiers.manufacturer"), identifiers.manufacturer],
        [t("fields.page.identifiers.standard"), identifiers.standard],
        [t("fields.product"), <SubjectLink key="p" id={view.product} names={names} />],
      ]}
    />
  );
}

/** Lists missing information that the law requires for EU customers. Shown to both the seller and buyers. */
function MissingInformation(props: { view: ListingView }) {
  const { t } = useLocale();
  const { missing } = props.view;
  if (!missing.length) return null;
  return (
    <Section title={t("market.missing")} id="missing">
      <Hint>{t("market.missing-why")}</Hint>
      <ul className="sr-missing">
        {missing.map(({ what, law }) => (
          <li key={what}>
            {t(`market.gap.${what}`)} <small className="sr-soft">{t(`market.law.${what}`, law)}</small>
          </li>
        ))}
      </ul>
    </Section>
  );
}

export function ListingDetail({ detail, view }: DetailProps & { view: ListingView }) {
  const { t, f } = useLocale();
  const session = useSession();
  const { row, names } = detail;
  const { page } = view;
  const price = useListPrice()(page.price, page.price_per, view.unit ?? undefined);
  return (
    <DetailPage subject={row.subject}>
      <PageHead
        title={f.local(view.name) || view.number}
        subtitle={joinParts(page.brand, view.number)}
        status={
          <>
            <RowStates row={row} />
            <ListingRatings listing={row.subject} />
            <JointOpinions about={row.subject} />
            <JointOpinions about={`party:${view.seller}:self`} ofSeller />
          </>
        }
      />
      <Actions detail={detail} />
      <KeyFigures
        figures={[
          price && { label: t("fields.price"), value: price, id: "list-price" },
          { label: t("fields.seller"), value: <SubjectLink id={view.seller} names={names} /> },
          { label: t("fields.origin"), value: f.country(page.origin) },
        ]}
      />
      <DetailTop>
        {view.recalled && <ProductRecalls product={view.product} />}
        <RecallBanners own={[]} inherited={detail.inherited_recalls} names={names} />
        {view.seller !== session.party && !view.recalled && <Hint>{t("concerns.other-lots")}</Hint>}
        <Concerns subject={row.subject} except={isLedgerRecall} />
        <div className="sr-listing-intro">
          <ListingPictures view={view} />
          <div className="sr-listing-text">
            {page.text && <p className="sr-market-text">{f.local(page.text)}</p>}
            {page.warnings && (
              <Warning data-testid="warnings">
                <strong>{t("fields.warnings") + t("market.colon")}</strong> {f.local(page.warnings)}
              </Warning>
            )}
          </div>
        </div>
      </DetailTop>
      <ClaimList listing={view} names={names} />
      <Section title={t("market.facts")}>
        <ListingFacts view={view} names={names} />
        <Hint>{t("market.facts-stated")}</Hint>
      </Section>
      <Opinions about={row.subject} />
      <Reviews reviews={view.reviews} canReply={view.seller === session.party && !session.locked} names={names} />
      <MissingInformation view={view} />
      <GroupOrders listing={view} />
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}
