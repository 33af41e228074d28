// A declaration to the EU and its entry summary data: what they lack, their elements, and their files.

import { IconDownload } from "@tabler/icons-react";
import type { DataElement, FilingFormat } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Hint, Soft, TableHead } from "../../../components/Blocks";
import { ErrorBanner, QueryError } from "../../../shared/errors/CallStatus";
import { ExportResult } from "../../../shared/files/ExportDialog";
import { saveFile } from "../../../shared/files/saving";
import { useExport } from "../../../shared/files/useExport";
import { useLocale } from "../../../shared/format/format";
import { Gaps, isFaulty, keyOf, useElementTexts } from "./elements";

const ICON = <IconDownload size={14} />;

function FileButtons({ filing, formats, isMain }: { filing: string; formats: FilingFormat[]; isMain?: boolean }) {
  const { t, f } = useLocale();
  const save = useCallMutation<"filing-file">((file) => saveFile(file.name, file.content));
  return (
    <>
      {formats.map((format) => (
        <Action
          place="files"
          key={format}
          isMain={isMain && format === formats[0]}
          leftSection={ICON}
          loading={save.isPending && save.variables.format === format}
          onClick={() => save.mutate({ call: "filing-file", filing, format, language: f.language })}
          data-testid={`filing-${format}`}
        >
          {t(`filings.formats.${format}`)}
        </Action>
      ))}
      <ErrorBanner error={save.error} />
    </>
  );
}

function ElementTable({ elements }: { elements: DataElement[] }) {
  const { t } = useLocale();
  const texts = useElementTexts();
  return (
    <table className="sr-comparison">
      <TableHead columns={["element", "number", "value", "annex"].map((name) => t(`filings.columns.${name}`))} />
      <tbody>
        {elements
          .filter((one) => one.item === null && (one.value || one.required))
          .map((one) => (
            <tr key={keyOf(one)}>
              <th scope="row">{texts.label(one)}</th>
              <td>{one.number}</td>
              <td>{texts.value(one.name, one.value) || "—"}</td>
              <td>
                <Soft>{t(one.compared ? "filings.compared" : "filings.unchecked")}</Soft>
              </td>
            </tr>
          ))}
      </tbody>
    </table>
  );
}

export function DataSetFiles({ subject, isMain }: { subject: string; isMain: boolean }) {
  const { t } = useLocale();
  const json = useExport({ subject });
  return (
    <>
      <FileButtons filing={subject} formats={["sheet", "dms", "wco"]} isMain={isMain} />
      <Action place="files" loading={json.pending} onClick={() => json.run("customs-data")} data-testid="customs-data">
        {t("customs.data")}
      </Action>
      <ExportResult exporter={json} />
    </>
  );
}

export function DataSets({ subject }: { subject: string }) {
  const { t } = useLocale();
  const query = useCall({ call: "filing-data", filing: subject });
  const { data } = query;
  return (
    <div className="sr-stack">
      <QueryError query={query} />
      {data && (
        <Hint data-testid="data-set-state">
          {t(data.elements.some(isFaulty) ? "filings.incomplete" : "filings.complete", { set: data.data_set })}
        </Hint>
      )}
      {data && <Gaps elements={data.elements} id="data-gaps" />}

      {data && (
        <>
          <details className="sr-landed-more">
            <summary>{t("filings.data")}</summary>
            <Hint>{t("customs.data-why")}</Hint>
            <ElementTable elements={data.elements} />
          </details>
          <details className="sr-landed-more" data-testid="entry-summary">
            <summary>{t("filings.summary")}</summary>
            <div className="sr-stack">
              <Hint>{t("filings.summary-why")}</Hint>
              <Gaps elements={data.summary} id="summary-gaps" />
              <div className="sr-customs-files">
                <FileButtons filing={subject} formats={["ens-sheet", "ens"]} />
              </div>
              <ElementTable elements={data.summary} />
            </div>
          </details>
        </>
      )}
    </div>
  );
}
