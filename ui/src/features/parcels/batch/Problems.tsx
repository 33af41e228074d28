// Lists the orders that an action has left out, grouped by reason.

import { Banner, PlainList } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

export function Problems(props: {
  problems?: Array<{ number: string; reason: string }>;
  title?: string;
  tone?: "late" | "signed";
}) {
  const { t } = useLocale();
  const { problems = [], title = "parcel-batch.left-out", tone = "late" } = props;
  if (problems.length === 0) return null;
  const groups = new Map<string, string[]>();
  for (const { number, reason } of problems) {
    if (!groups.has(reason)) groups.set(reason, []);
    groups.get(reason)?.push(number);
  }
  return (
    <Banner
      tone={tone}
      title={t(title, {
        number:
          title === "parcel-batch.to-check" ? new Set(problems.map(({ number }) => number)).size : problems.length,
      })}
      id={tone === "late" ? "batch-problems" : undefined}
    >
      <PlainList>
        {[...groups].map(([reason, numbers]) => (
          <li key={reason}>
            <details open={numbers.length <= 20 && groups.size <= 4}>
              <summary>{numbers.length > 1 ? `${reason} (${numbers.length})` : reason}</summary>
              {numbers.join(", ")}
            </details>
          </li>
        ))}
      </PlainList>
    </Banner>
  );
}
