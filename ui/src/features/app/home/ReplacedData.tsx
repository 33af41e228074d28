// The entry of Home for a change of the firm's shared data that a colleague has replaced unseen.

import type { HomeEntry } from "../../../api/generated";
import { useRefreshingMutation } from "../../../api/hooks";
import { Paragraph, SecondaryButton } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";

/** The data whose keys are the user's own words. */
const NAMED = ["sanctions-lists", "import-answers", "import-readings", "customs-units", "booking-templates"];

/** A key without its topic in front and a column's layout behind. */
const nameOf = (key: string) => key.replace(/^[a-z-]+:/, "").replace(/@[^@]+\/[0-9a-f]+$/, "");

export function ReplacedData({ values: { id = "", keys = "[]" } }: Pick<HomeEntry, "values">) {
  const { t } = useLocale();
  const seen = useRefreshingMutation<"firm-data-replaced-seen">();
  const names: string[] = NAMED.includes(id) ? JSON.parse(keys) : [];
  return (
    <div>
      <Paragraph>{joinParts(t(`edits.shared.${id}`), ...new Set(names.map(nameOf)))}</Paragraph>
      <ErrorBanner error={seen.error} />
      <SecondaryButton onClick={() => seen.mutate({ call: "firm-data-replaced-seen", id })}>
        {t("edits.seen")}
      </SecondaryButton>
    </div>
  );
}
