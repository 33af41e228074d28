// What buyers say of goods that they have signed for, and what the seller replies.

import { Button } from "@mantine/core";
import { useTranslation } from "react-i18next";
import type { ReviewView } from "../../api/generated";
import { Section } from "../../components/Blocks";
import { openForm } from "../../shared/form/open";
import type { AroundProps } from "../../shared/form/spec";
import { shortId, useFormats } from "../../shared/format";
import { subjectPage } from "../../shared/route";
import { type Names, SubjectLink } from "../../shared/Said";
import { Stars } from "../../shared/State";

const REPLY = "marketplace.review-answered";

export function Review(props: { of: ReviewView; names: Names }) {
  const { t } = useTranslation();
  const f = useFormats();
  const { of: review, names } = props;
  return (
    <div className="sr-review">
      <div className="sr-line">
        <Stars count={review.stars} />
        <SubjectLink id={review.author} names={names} />
        <a className="sr-soft" href={subjectPage(review.subject)}>
          <time dateTime={review.at}>{f.day(review.at)}</time>
        </a>
        <span className="sr-soft">
          {t("market.review-of")}{" "}
          <a className="sr-link" href={subjectPage(review.order)}>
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

/** The review, above what is replied to it. */
export function Replying({ from: { detail }, children }: AroundProps) {
  return (
    <>
      {detail?.view.type === "review" && (
        <section className="sr-card">
          <Review of={detail.view} names={detail.names} />
        </section>
      )}
      {children}
    </>
  );
}

interface ReviewsProps {
  of: ReviewView[];
  /** The goods are ours, and we can sign. */
  ours: boolean;
  names: Names;
}

export function Reviews(props: ReviewsProps) {
  const { t } = useTranslation();
  return (
    <Section title={t("market.reviews")} id="reviews">
      {props.of.length === 0 && <p className="sr-soft">{t("market.no-reviews")}</p>}
      <ul className="sr-plain">
        {props.of.map((review) => (
          <li key={review.subject}>
            <Review of={review} names={props.names} />
            {props.ours && !review.reply && (
              <Button
                data-testid="reply"
                size="compact-sm"
                variant="default"
                onClick={() => openForm(REPLY, review.subject)}
              >
                {t(`actions.${REPLY}`)}
              </Button>
            )}
          </li>
        ))}
      </ul>
    </Section>
  );
}
