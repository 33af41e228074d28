// Detail views of the marketplace: a listing, a tender, a certificate or a review.

import { IconCircleCheck, IconCircleX, IconClock } from "@tabler/icons-react";
import type { CertificateView, ReviewView, Validity } from "../../../api/generated";
import { Banner, DetailPage, DetailTop, Facts, PageHead, StateRow } from "../../../components/Blocks";
import { Chip, type Tone } from "../../../components/Chip";
import { Actions } from "../../../shared/Actions";
import { useLocale } from "../../../shared/format";
import { SubjectLink } from "../../../shared/RecordBody";
import type { DetailProps } from "../../../shared/SubjectLoader";
import { TimelineSection } from "../../../shared/Timeline";
import { ReviewCard } from "../buyers/Reviews";
import { TenderDetail } from "../buyers/Tender";
import { CompareDocument } from "./CertificateDocument";
import { ListingDetail } from "./Listing";

const VALIDITY_STYLES: Record<Validity, [Tone, typeof IconClock]> = {
  early: ["signed", IconClock],
  valid: ["confirmed", IconCircleCheck],
  expired: ["late", IconClock],
  revoked: ["refused", IconCircleX],
};

function CertificateDetail({ detail, view }: DetailProps & { view: CertificateView }) {
  const { t, f } = useLocale();
  const { names } = detail;
  const [tone, icon] = VALIDITY_STYLES[view.validity];
  return (
    <DetailPage subject={view.subject}>
      <PageHead title={view.standard} subtitle={`${t("types.certificate")} ${view.number}`} />
      <StateRow>
        <Chip tone={tone} icon={icon} id={`validity-${view.validity}`}>
          {t(`market.validity.${view.validity}`)}
        </Chip>
      </StateRow>
      <Actions detail={detail} />
      <DetailTop>
        {view.revoked && <Banner tone="refused" title={t("market.revoked", { reason: view.revoked })} id="revoked" />}
        <Facts
          items={[
            [t("fields.issuer"), <SubjectLink key="i" id={view.issuer} names={names} />],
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
