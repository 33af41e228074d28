// The bar below a list while rows are ticked: their number, what can be done with them, and their export.

import type { ReactNode } from "react";
import type { ListQuery } from "../../api/generated";
import { QuietButton } from "../../components/Blocks";
import { ErrorBanner } from "../errors/CallStatus";
import { useLocale } from "../format/format";
import { EditRowsButton } from "./EditRows";
import { ExportButton, listExport } from "./ListTools";
import type { RowSelection, Selected } from "./selection";

export function SelectionBar(props: {
  selection: RowSelection;
  query: ListQuery;
  actions?(selected: Selected): ReactNode;
}) {
  const { t } = useLocale();
  const { ticked, error, clear } = props.selection;
  const subjects = [...ticked];
  const { table, sort, descending } = props.query;
  return (
    <>
      <ErrorBanner error={error} />
      {subjects.length > 0 && (
        <section className="sr-selection" aria-label={t("lists.selection.title")} data-testid="selection">
          <strong role="status" data-testid="selection-count">
            {t("lists.selection.count", { count: subjects.length })}
          </strong>
          <EditRowsButton table={table} subjects={subjects} clear={clear} />
          {props.actions?.({ subjects, clear })}
          <span className="sr-selection-end">
            <ExportButton
              request={listExport({ table, sort, descending, text: "", chip: "all", filter: { subjects } })}
              title={t("lists.selection.export-hint")}
              id="selection-export"
            />
            <QuietButton size="xs" onClick={clear} data-testid="selection-clear">
              {t("lists.selection.clear")}
            </QuietButton>
          </span>
        </section>
      )}
    </>
  );
}
