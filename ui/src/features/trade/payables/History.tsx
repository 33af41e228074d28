// Who has entered, corrected or removed a supplier's invoices and our payments.

import { useCall } from "../../../api/hooks";
import { Link, Section } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { recordUrl } from "../../../shared/navigation/route";

export function PayableHistory({ subject, number }: { subject: string; number?: string }) {
  const { t, f } = useLocale();
  const { data: events, error } = useCall({ call: "payable-history", subject, number });
  if (!events?.length) return <ErrorBanner error={error} />;
  return (
    <Section title={t("payables.history")} id="payable-history">
      <ol className="sr-timeline">
        {events.map((event) => (
          <li key={event.record} className="sr-entry">
            <Link href={recordUrl(event.record)}>{t(`payables.event.${event.action}`)}</Link>
            <div className="sr-soft sr-entry-under">
              {joinParts(f.zoned(event.time), event.clerk, event.number, event.amount && f.money(event.amount))}
            </div>
          </li>
        ))}
      </ol>
    </Section>
  );
}
