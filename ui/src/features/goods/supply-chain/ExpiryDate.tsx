// The expiry date of a lot, marked once it has passed.

import { dateInputInDays } from "../../../shared/form/assemble";
import { parseDate } from "../../../shared/form/dates";
import { useLocale } from "../../../shared/format/format";
import { StateChip } from "../../../shared/subject/State";

/** Whether a lot had expired on a day, by default today. */
export const hasExpired = (expires: string | null | undefined, day = parseDate(dateInputInDays(0).text)?.day) =>
  Boolean(expires && day && expires < day);

export function ExpiryDate({ expires, day }: { expires?: string | null; day?: string }) {
  const { f } = useLocale();
  if (!expires) return null;
  return (
    <>
      <time dateTime={expires}>{f.date(expires)}</time> {hasExpired(expires, day) && <StateChip state="expired" />}
    </>
  );
}
