// The data files of a subject or record.

import { Menu } from "@mantine/core";
import { useTranslation } from "react-i18next";
import { Action } from "../../components/ActionBar";
import { ExportResult } from "./ExportDialog";
import { useExport } from "./useExport";

/** Subject types besides shipments that have EPCIS events. */
const EPCIS_TYPES = ["product", "lot", "item", "event"];
const EPCIS_FORMATS = ["epcis", "epcis-xml", "epcis-xml-1.2"];

/** Subject types for which a buyer may want a proof of origin. */
const ORIGIN_PROOF_TYPES = ["lot", "item"];

/** The export formats of a record, or of a subject of this type. */
export function exportFormats(type: string, migrated = false): string[] {
  if (type === "record") return ["credential", ...(migrated ? ["first-evidence"] : [])];
  if (type === "party" || type === "partner") return ["evidence", "credential"];
  if (type === "shipment") return ["evidence", ...EPCIS_FORMATS, "dcsa", "efti", "credential", "anchor"];
  const passport = ORIGIN_PROOF_TYPES.includes(type) ? ["untp"] : [];
  return ["evidence", ...(EPCIS_TYPES.includes(type) ? EPCIS_FORMATS : []), ...passport, "credential", "anchor"];
}

function ExportItems({ formats, run }: { formats: string[]; run(format: string): void }) {
  const { t } = useTranslation();
  return formats.map((format) => (
    <Menu.Item key={format} onClick={() => run(format)} data-testid={`export-${format}`}>
      <span>{t(`exports.${format}`)}</span>
      <small className="sr-block sr-soft">{t(`exports.${format}-why`)}</small>
    </Menu.Item>
  ));
}

/** The export menu: evidence, EPCIS, a W3C credential or the network's anchor. */
export function ExportMenu(props: {
  subject?: string;
  record?: string;
  type: string;
  migrated?: boolean;
  isProofMain?: boolean;
}) {
  const { t } = useTranslation();
  const exporter = useExport(props);
  const { run, pending } = exporter;
  const formats = exportFormats(props.type, props.migrated);
  return (
    <>
      {ORIGIN_PROOF_TYPES.includes(props.type) && (
        <Action place="files" isMain={props.isProofMain} onClick={() => run("evidence")} data-testid="proof-of-origin">
          {t("exports.proof")}
        </Action>
      )}
      <Action place="files" loading={pending} items={<ExportItems formats={formats} run={run} />}>
        {t("common.export")}
      </Action>
      <ExportResult exporter={exporter} />
    </>
  );
}
