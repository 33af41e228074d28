// The data files of a subject or record.

import { Menu } from "@mantine/core";
import { IconChevronDown, IconChevronUp } from "@tabler/icons-react";
import { useState } from "react";
import { useTranslation } from "react-i18next";
import { Action } from "../../components/ActionBar";
import { ExportResult } from "./ExportDialog";
import { useExport } from "./useExport";

/** Subject types besides shipments that have EPCIS events. */
const EPCIS_TYPES = ["product", "lot", "item", "event"];
const EPCIS_FORMATS = ["epcis", "epcis-xml", "epcis-xml-1.2"];
/** The formats of a shipment that name no lot, which are all that its forwarder gets. */
const TRANSPORT_FORMATS = ["dcsa", "efti"];

/** Subject types for which a buyer may want a proof of origin. */
const ORIGIN_PROOF_TYPES = ["lot", "item"];

/** The export formats of a record, or of a subject of this type. */
export function exportFormats(type: string, migrated = false): string[] {
  if (type === "record") return ["credential", ...(migrated ? ["first-evidence"] : [])];
  if (type === "party" || type === "partner") return ["evidence", "credential"];
  if (type === "shipment") return ["evidence", ...EPCIS_FORMATS, ...TRANSPORT_FORMATS, "credential", "anchor"];
  const passport = ORIGIN_PROOF_TYPES.includes(type) ? ["untp"] : [];
  return ["evidence", ...(EPCIS_TYPES.includes(type) ? EPCIS_FORMATS : []), ...passport, "credential", "anchor"];
}

interface ItemsProps {
  formats: string[];
  /** Names the evidence by its purpose. */
  isForBuyer: boolean;
  run(format: string): void;
}

/** The first format is the usual one. If several others follow, they are folded. */
function ExportItems({ formats, isForBuyer, run }: ItemsProps) {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  const [usual, ...others] = formats.map((format) => (
    <Menu.Item key={format} onClick={() => run(format)} data-testid={`export-${format}`}>
      <span>{t(isForBuyer && format === "evidence" ? "exports.proof" : `exports.${format}`)}</span>
      <small className="sr-block sr-soft">{t(`exports.${format}-why`)}</small>
    </Menu.Item>
  ));
  if (others.length < 2) return [usual, ...others];
  return (
    <>
      {usual}
      <Menu.Item
        closeMenuOnClick={false}
        aria-expanded={isOpen}
        rightSection={isOpen ? <IconChevronUp size={14} /> : <IconChevronDown size={14} />}
        onClick={() => setOpen(!isOpen)}
        data-testid="export-other-formats"
      >
        <span>{t("exports.other-formats")}</span>
      </Menu.Item>
      {isOpen && others}
    </>
  );
}

/** The export menu: evidence, EPCIS, a W3C credential or the network's anchor. */
export function ExportMenu(props: {
  subject?: string;
  record?: string;
  type: string;
  migrated?: boolean;
  isProofMain?: boolean;
  isForwarded?: boolean | undefined;
}) {
  const { t } = useTranslation();
  const exporter = useExport(props);
  const { run, pending } = exporter;
  const formats = props.isForwarded ? TRANSPORT_FORMATS : exportFormats(props.type, props.migrated);
  const isForBuyer = ORIGIN_PROOF_TYPES.includes(props.type);
  return (
    <>
      {isForBuyer && props.isProofMain && (
        <Action place="files" isMain onClick={() => run("evidence")} data-testid="proof-of-origin">
          {t("exports.proof")}
        </Action>
      )}
      <Action place="files" loading={pending} items={<ExportItems {...{ formats, isForBuyer, run }} />}>
        {t("common.export")}
      </Action>
      <ExportResult exporter={exporter} />
    </>
  );
}
