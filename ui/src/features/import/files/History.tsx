// Lists this computer's imports, each with the way to undo it.

import { useState } from "react";
import { useCall } from "../../../api/hooks";
import { Link, PlainList, Section, Soft } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Pager } from "../../../shared/list/Pager";
import { routeUrl } from "../../../shared/navigation/route";

const PAGE_ROWS = 10;

export function ImportHistory() {
  const { t, f } = useLocale();
  const [offset, setOffset] = useState(0);
  const { data, error } = useCall(
    { call: "import-history", offset, limit: PAGE_ROWS },
    { keepPrevious: true, fresh: true },
  );
  if (!data?.total) return <ErrorBanner error={error} />;
  return (
    <Section title={t("import.history.title")} id="import-history">
      <PlainList>
        {data.imports.map(({ id, name, as, when, records, state }) => (
          <li key={id} className="sr-line">
            <strong>{name}</strong>
            <Soft>
              {joinParts(
                t(`import.kinds.${as}`),
                f.time(when),
                records === null
                  ? t("import.history.unfinished")
                  : t("import.history.records", { n: f.number(records) }),
                t(`import.history.states.${state}`),
              )}
            </Soft>
            {state !== "undone" && (
              <Link href={routeUrl(["import", "undo"], { id: String(id) })} data-testid={`undo-import-${id}`}>
                {t(state === "imported" ? "import.undo.action" : "import.undo.rest")}
              </Link>
            )}
          </li>
        ))}
      </PlainList>
      <Pager offset={offset} size={PAGE_ROWS} total={data.total} onTurn={setOffset} />
    </Section>
  );
}
