// Shows reviews by buyers who signed for the goods, with the seller's replies.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import type { ReviewView } from "../../api/generated";
import { Section } from "../../components/Blocks";
import { openForm } from "../../shared/form/open";
import type { FormLayoutProps } from "../../shared/form/spec";
import { shortId, useFormats } from "../../shared/format";
import { SubjectLink, type SubjectNames } from "../../shared/RecordBody";
import { subjectUrl } from "../../shared/route";
import { Stars } from "../../shared/State";

const REPLY_KIND = "marketplace.review-answered";

export function ReviewCard(props: { review: ReviewView; names: SubjectNames }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { review, names } = props;
  return (
    <div className="sr-review">
      <div className="sr-line">
        <Stars count={review.stars} />
        <SubjectLink id={review.author} names={names} />
        <a className="sr-soft" href={subjectUrl(review.subject)}>
          <time dateTime={review.at}>{f.day(review.at)}</time>
        </a>
        <span className="sr-soft">
          {t("market.review-of")}{" "}
          <a className="sr-link" href={subjectUrl(review.order)}>
            {names[review.order]?.number ?? shortId(review.order)}
          </a>
        </span>
      </div>
      <p className="sr-tight">{f.local(review.text)}</p>
      {review.reply && (
        <blockquote className="sr-reply">
          <span className="sr-soft">{t("market.reply", { day: f.day(review.reply.at) })}</span>
          <p className="sr-tight">{f.local(review.reply.text)}</p>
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

export function Reviews(props: ReviewsProps) {
  const { t } = useTranslation();
  return (
    <Section title={t("market.reviews")} id="reviews">
      {props.reviews.length === 0 && <p className="sr-soft">{t("market.no-reviews")}</p>}
      <ul className="sr-plain">
        {props.reviews.map((review) => (
          <li key={review.subject}>
            <ReviewCard review={review} names={props.names} />
            {props.canReply && !review.reply && (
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
      </ul>
    </Section>
  );
}
