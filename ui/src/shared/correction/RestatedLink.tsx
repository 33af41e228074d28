// Leads from a refused correction to the record's void, for which another firm can be asked.

import { useTranslation } from "react-i18next";
import type { UserError } from "../../api/generated";
import { Link } from "../../components/Blocks";
import { routeUrl } from "../navigation/route";

export function RestatedLink({ problem }: { problem: UserError }) {
  const { t } = useTranslation();
  const { restated } = problem.values;
  if (!restated) return null;
  return (
    <Link href={routeUrl(["correct", restated])} data-testid="correct-with-consent">
      {t("correct.with-consent")}
    </Link>
  );
}
