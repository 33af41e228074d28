// Detail views of the marketplace: a listing, a tender, a certificate or a review.

import type { CertificateView, ReviewView } from "../../../api/generated";
import { Banner, DetailPage, DetailTop, Facts, PageHead } from "../../../components/Blocks";
import { Actions } from "../../../shared/actions/Actions";
import { useLocale } from "../../../shared/format/format";
import { SubjectLink } from "../../../shared/records/RecordBody";
import type { DetailProps } from "../../../shared/subject/SubjectLoader";
import { TimelineSection } from "../../../shared/subject/Timeline";
import { Badges } from "../../goods/conformity/Badges";
import { ReviewCard } from "../buyers/Reviews";
import { TenderDetail } from "../buyers/Tender";
import { CompareDocument } from "./CertificateDocument";
import { ListingDetail } from "./Listing";

function CertificateDetail({ detail, view }: DetailProps & { view: CertificateView }) {
  const { t, f } = useLocale();
  const { names } = detail;
  return (
    <DetailPage subject={view.subject}>
      <PageHead title={view.standard} subtitle={`${t("types.certificate")} ${view.number}`} />
      <Actions detail={detail} />
      <DetailTop>
        {view.revoked && <Banner tone="refused" title={t("market.revoked", { reason: view.revoked })} id="revoked" />}
        <Badges subject={view.subject} />
        <Facts
          items={[
            [t("fields.marketplace.certified.holder"), <SubjectLink key="h" id={view.holder} names={names} />],
            [
              t("fields.scope"),
              <ul key="s" className="sr-plain">
                {view.scope.map((goods) => (
                  <li key={goods}>
                    <SubjectLink id={goods} names={names} />
                  </li>
                ))}
              </ul>,
            ],
            [
              t("market.bears-out"),
              view.about.map((about) => t(`values.about.${about}`)).join(", ") || t("market.bears-out-nothing"),
            ],
            [t("fields.valid_from"), f.date(view.valid_from)],
            [t("fields.valid_until"), f.date(view.valid_until)],
            [t("market.document"), view.document && <CompareDocument key="d" hash={view.document} />],
          ]}
        />
      </DetailTop>
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}

function ReviewDetail({ detail, view }: DetailProps & { view: ReviewView }) {
  const { t, f } = useLocale();
  const { names, row } = detail;
  return (
    <DetailPage subject={row.subject}>
      <PageHead
        title={f.local(row.name) || t("types.review")}
        subtitle={
          <>
            {t("types.review")} · <SubjectLink id={view.listing} names={names} />
          </>
        }
      />
      <Actions detail={detail} />
      <DetailTop>
        <ReviewCard review={view} names={names} />
      </DetailTop>
      <TimelineSection detail={detail} />
    </DetailPage>
  );
}

export function MarketDetail(props: DetailProps) {
  const { view } = props.detail;
  if (view.type === "listing") return <ListingDetail {...props} view={view} />;
  if (view.type === "tender") return <TenderDetail {...props} view={view} />;
  if (view.type === "certificate") return <CertificateDetail {...props} view={view} />;
  return view.type === "review" ? <ReviewDetail {...props} view={view} /> : null;
}
