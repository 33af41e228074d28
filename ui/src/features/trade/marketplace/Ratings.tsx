// A listing's stars, on its page and in lists: those of vouched buyers first, and those of the others apart.

import type { BuyerRatings, StarAverage } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { useLocale } from "../../../shared/format/format";

interface RatingGroup {
  name: "vouched" | "unvouched" | "buyers";
  stars: StarAverage;
  /** The market sorts and filters by it. */
  leads: boolean;
}

/** Buyers are called unvouched only once that is known. */
function groupsOf({ vouched, others, is_provisional }: BuyerRatings): RatingGroup[] {
  const groups: RatingGroup[] = [
    { name: "vouched", stars: vouched, leads: true },
    { name: is_provisional ? "buyers" : "unvouched", stars: others, leads: false },
  ];
  return groups.filter(({ stars }) => stars.buyers > 0);
}

function Rating({ group: { name, stars, leads }, isShort }: { group: RatingGroup; isShort: boolean }) {
  const { t, f } = useLocale();
  const average = f.number(stars.rating / 10);
  const text = t(`market.rating.${name}`, { average, count: stars.buyers });
  return (
    <span className={leads ? "sr-rating" : "sr-rating sr-soft"} title={isShort ? text : undefined} data-testid="rating">
      <span className={leads ? "sr-stars" : undefined} aria-hidden="true">
        {leads ? "★" : "☆"}
      </span>{" "}
      {isShort ? `${average} (${f.number(stars.buyers)})` : text}
    </span>
  );
}

export function Ratings({ ratings, isShort = false }: { ratings: BuyerRatings; isShort?: boolean }) {
  return groupsOf(ratings).map((group) => <Rating key={group.name} group={group} isShort={isShort} />);
}

export function ListingRatings({ listing }: { listing: string }) {
  const ratings = useCall({ call: "list-figures", table: "listings", subjects: [listing] }).data?.[0]?.buyer_ratings;
  return ratings ? <Ratings ratings={ratings} /> : null;
}
