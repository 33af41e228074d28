// Shows reviews by buyers who signed for the goods, with the seller's replies.

import { Button } from "@mantine/core";
import type { ReviewView } from "../../../api/generated";
import { Link, Paragraph, PlainList, Section, Soft, SoftParagraph } from "../../../components/Blocks";
import { openForm } from "../../../shared/form/open";
import type { FormLayoutProps } from "../../../shared/form/spec";
import { shortId, useLocale } from "../../../shared/format/format";
import { subjectUrl } from "../../../shared/navigation/route";
import { SubjectLink, type SubjectNames } from "../../../shared/records/RecordBody";
import { Stars } from "../../../shared/subject/State";

const REPLY_KIND = "marketplace.review-answered";

export function ReviewCard({ review, names }: { review: ReviewView; names: SubjectNames }) {
  const { t, f } = useLocale();
  return (
    <div className="sr-review">
      <div className="sr-line">
        <Stars count={review.stars} />
        <SubjectLink id={review.author} names={names} />
        <a className="sr-soft" href={subjectUrl(review.subject)}>
          <time dateTime={review.at}>{f.day(review.at)}</time>
        </a>
        <Soft>
          {t("market.review-of")}{" "}
          <Link href={subjectUrl(review.order)}>{names[review.order]?.number ?? shortId(review.order)}</Link>
        </Soft>
      </div>
      <Paragraph>{f.local(review.text)}</Paragraph>
      {review.reply && (
        <blockquote className="sr-reply">
          <Soft>{t("market.reply", { day: f.day(review.reply.at) })}</Soft>
          <Paragraph>{f.local(review.reply.text)}</Paragraph>
        </blockquote>
      )}
    </div>
  );
}

/** Shows the review above the reply form. */
export function ReplyFormLayout({ from: { detail }, children }: FormLayoutProps) {
  return (
    <>
      {detail?.view.type === "review" && (
        <section className="sr-card">
          <ReviewCard review={detail.view} names={detail.names} />
        </section>
      )}
      {children}
    </>
  );
}

interface ReviewsProps {
  reviews: ReviewView[];
  /** The listing is ours and the session can sign. */
  canReply: boolean;
  names: SubjectNames;
}

export function Reviews({ reviews, names, canReply }: ReviewsProps) {
  const { t } = useLocale();
  // They come newest first.
  const isReplaced = (review: ReviewView) => reviews.find((one) => one.author === review.author) !== review;
  return (
    <Section title={t("market.reviews")} id="reviews">
      {reviews.length === 0 && <SoftParagraph>{t("market.no-reviews")}</SoftParagraph>}
      <PlainList>
        {reviews.map((review) => (
          <li key={review.subject}>
            <ReviewCard review={review} names={names} />
            {isReplaced(review) && <SoftParagraph>{t("market.review-replaced")}</SoftParagraph>}
            {canReply && !review.reply && (
              <Button
                data-testid="reply"
                size="compact-sm"
                variant="default"
                onClick={() => openForm(REPLY_KIND, review.subject)}
              >
                {t(`actions.${REPLY_KIND}`)}
              </Button>
            )}
          </li>
        ))}
      </PlainList>
    </Section>
  );
}
