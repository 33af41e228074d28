// Shows the progress of a running import, with a cancel button. The import continues when the user leaves the page.

import { Button, Progress } from "@mantine/core";
import { useEffect, useRef } from "react";
import type { ImportProgress } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { ButtonRow } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { routeUrl } from "../../../shared/navigation/route";
import { EventGoodsTable } from "./EventGoods";
import { ImportProblems } from "./Problems";
import { RowTally } from "./Tally";

/** The list that shows each import type. Other companies' events appear in the ledger, not in a goods table. */
const RESULT_LISTS: Record<string, [labelKey: string, path: string[]]> = {
  epcis: ["ledger", ["ledger"]],
  shipments: ["shipments", ["shipments"]],
  events: ["shipments", ["shipments"]],
  products: ["goods", ["goods", "products"]],
  lots: ["goods", ["goods", "lots"]],
  partners: ["parties", ["parties"]],
  orders: ["import.result.orders", ["orders"]],
  parcels: ["import.result.parcels", ["parcels"]],
  invoices: ["import.result.invoices", ["orders", "invoices"]],
  "supplier-invoices": ["import.result.supplier-invoices", ["orders", "supplier-invoices"]],
  packing: ["shipments", ["shipments"]],
};

/** The i18n key prefix and path of the list that shows the imported records. */
export const resultListFor = (importType: string) =>
  RESULT_LISTS[importType] ?? (["ledger", ["ledger"]] as [string, string[]]);

export function ImportProgressPanel(props: {
  import: string;
  initialProgress: ImportProgress;
  /** The import type, such as `epcis` or `orders`. */
  importType: string;
  onChooseAnotherFile(): void;
  onDone(last: ImportProgress): void;
}) {
  const { t, f } = useLocale();
  const hasEnded = (state: string) => state !== "running";
  const progressQuery = useCall(
    { call: "import-progress", import: props.import },
    { pollMs: 500, pollUntil: (progress) => hasEnded(progress.state), enabled: !hasEnded(props.initialProgress.state) },
  );
  const current = progressQuery.data ?? props.initialProgress;
  const cancel = useCallMutation<"import-cancel">(() => progressQuery.refetch());
  const { onDone } = props;
  const finished = hasEnded(current.state);
  const [keyPrefix, listPath] = resultListFor(props.importType);
  const onDoneRef = useRef(onDone);
  onDoneRef.current = onDone;
  useEffect(() => {
    if (finished) onDoneRef.current(current);
  }, [finished, current]);
  return (
    <div className="sr-running" data-testid={`import-${current.state}`}>
      <p role="status">
        {t(`import.${["epcis", "events"].includes(props.importType) ? "events-states" : "states"}.${current.state}`, {
          done: f.number(current.done),
          of: f.number(current.of),
          accepted: f.number(current.report.accepted),
        })}
      </p>
      <Progress value={current.of ? (current.done / current.of) * 100 : 0} aria-label={t("import.title")} />
      {current.state === "done" && <RowTally report={current.report} />}
      <ErrorBanner error={current.error} />
      <ErrorBanner error={progressQuery.error} />
      <ButtonRow>
        {progressQuery.isError && (
          <Button variant="default" onClick={props.onChooseAnotherFile}>
            {t("import.other")}
          </Button>
        )}
        {!finished && !progressQuery.isError && (
          <Button
            variant="default"
            onClick={() => cancel.mutate({ call: "import-cancel", import: props.import })}
            loading={cancel.isPending}
            data-testid="import-cancel"
          >
            {t("import.cancel")}
          </Button>
        )}
        {finished && (
          <Button component="a" href={routeUrl(listPath)} data-testid="import-see">
            {t(`${keyPrefix}.title`)}
          </Button>
        )}
      </ButtonRow>
      {finished && current.report.goods && <EventGoodsTable goods={current.report.goods} />}
      {finished && current.report.refused.length > 0 && (
        <ImportProblems
          title={t("import.left")}
          problems={current.report.refused}
          unlisted={current.report.unlisted_refused}
          importType={props.importType}
          fields={[]}
          corrections={[]}
          onCorrect={null}
        />
      )}
      {finished && current.report.doubtful.length > 0 && (
        <ImportProblems
          title={t("import.to-look")}
          problems={current.report.doubtful}
          unlisted={current.report.unlisted_doubtful}
          warnings
          importType={props.importType}
          fields={[]}
          corrections={[]}
          onCorrect={null}
        />
      )}
    </div>
  );
}
