// The menu of transport documents for one shipment or a selection.

import { Menu } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { IconTruck } from "@tabler/icons-react";
import { useRef, useState } from "react";
import type { AttachedFile, TransportPaper } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { SecondaryButton, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { useAttachmentUpload } from "../../../shared/form/Attachments";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { useSession } from "../../../shared/session/session";
import { LANGUAGE_PAIRS, LANGUAGES, LanguageOptions, Option } from "../../trade/papers/PdfMenu";
import { SsccForm } from "./SsccSettings";
import { StatusReportDialog } from "./StatusReport";
import "../../trade/papers/papers.css";

const OF_SEVERAL: TransportPaper[] = ["manifest", "cmr", "cim-smgs", "labels", "proof-of-delivery"];
/** Errors that the label settings put right. */
const SETTINGS_ERRORS = ["labels.no-prefix", "labels.other-computer", "labels.after-restore", "labels.used-up"];

/** Signs a chosen file as a note on the shipment at once. */
function useWaybillScan(subject: string) {
  const { t } = useLocale();
  const input = useRef<HTMLInputElement>(null);
  const note = useRefreshingMutation<"note-add">();
  const [name, setName] = useState("");
  const add = (files: AttachedFile[]) => {
    setName(files.map((file) => file.name).join(", "));
    const attached = files.map((file) => file.id);
    note.mutate({ call: "note-add", subject, text: t("waybills.attached-note"), attached, shared: false });
  };
  const { uploadState, upload } = useAttachmentUpload([], add);
  const field = (
    <input
      ref={input}
      type="file"
      hidden
      onChange={({ currentTarget }) => {
        upload([...(currentTarget.files ?? [])]);
        currentTarget.value = "";
      }}
      data-testid="waybill-file"
    />
  );
  const result = (note.isSuccess || note.error || uploadState.problem) && (
    <div className="sr-paper-result" role="status" data-testid="waybill-attached">
      {uploadState.problem ? <Warning>{uploadState.problem}</Warning> : note.data && t("waybills.attached", { name })}
      <ErrorBanner error={note.error} />
    </div>
  );
  return { field, result, busy: uploadState.busy !== null || note.isPending, choose: () => input.current?.click() };
}

/** Makes files with the remembered language and label stock. */
function useTransportPaper(shipments: string[]) {
  const { f } = useLocale();
  const usual = f.language === "en" ? "en" : `en+${f.language}`;
  const [language, setLanguage] = useLocalStorage({ key: "sealroad-transport-language", defaultValue: usual });
  const [thermal, setThermal] = useLocalStorage({ key: "sealroad-thermal-labels", defaultValue: false });
  const [xlsx, setXlsx] = useState(false);
  const made = useCallMutation<"transport-paper">((file) => saveFile(file.name, file.content));
  const make = (paper: TransportPaper, without_sscc?: boolean) => {
    const stock = thermal ? "thermal" : "a4";
    const file = paper.endsWith("labels") ? { stock, without_sscc } : { format: xlsx ? "xlsx" : "pdf" };
    made.mutate({ call: "transport-paper", paper, shipments, language, ...(file as object) });
  };
  return { language, setLanguage, thermal, setThermal, xlsx, setXlsx, made, make };
}

type Printer = ReturnType<typeof useTransportPaper>;

function FileOptions({ printer }: { printer: Printer }) {
  const { t } = useLocale();
  const { language, thermal, xlsx } = printer;
  return (
    <>
      <Menu.Divider />
      <LanguageOptions tags={[...LANGUAGES, ...LANGUAGE_PAIRS]} language={language} onChange={printer.setLanguage} />
      <Menu.Divider />
      <Option id="transport-xlsx" checked={xlsx} onClick={() => printer.setXlsx(!xlsx)}>
        {t("papers.as-xlsx")}
      </Option>
      <Option id="transport-thermal" checked={thermal} onClick={() => printer.setThermal(!thermal)}>
        {t("waybills.thermal")}
      </Option>
    </>
  );
}

function Outcome({ printer: { made, make } }: { printer: Printer }) {
  const { t, f } = useLocale();
  const paper = made.variables?.paper;
  if (paper && made.error && SETTINGS_ERRORS.includes(made.error.code)) {
    return (
      <Dialog opened onClose={made.reset} title={t("sscc.title")} size="lg">
        {made.error.code !== "labels.no-prefix" && <ErrorBanner error={made.error} />}
        <SsccForm onSaved={() => make(paper)}>
          <SecondaryButton size="sm" onClick={() => make(paper, true)} data-testid="sscc-without">
            {t("sscc.without")}
          </SecondaryButton>
        </SsccForm>
        <HelpTopic page="reference/freight" />
      </Dialog>
    );
  }
  const boxes = (made.data?.incomplete_boxes ?? []).map((box) => t(`waybills.box.${box}`));
  if (boxes.length === 0 && !made.error) return null;
  return (
    <div className="sr-paper-result" role="status" data-testid="transport-made">
      {boxes.length > 0 && <Warning>{t("waybills.incomplete", { boxes: f.list(boxes) })}</Warning>}
      <ErrorBanner error={made.error} />
    </div>
  );
}

export function TransportPapers({ shipments }: { shipments: string[] }) {
  const { t } = useLocale();
  const [isWanted, setWanted] = useState(false);
  const { locked, sample } = useSession();
  const [reporting, setReporting] = useState(false);
  const [shipment = "", isOne] = [shipments[0], shipments.length === 1];
  const options = useCall({ call: "transport-options", shipment }, { enabled: isOne && isWanted });
  const printer = useTransportPaper(shipments);
  const scan = useWaybillScan(shipment);
  const items = (
    <>
      <ErrorBanner error={options.error} />
      {(isOne ? options.data?.papers : OF_SEVERAL)?.map((paper) => (
        <Menu.Item key={paper} onClick={() => printer.make(paper)} data-testid={`transport-${paper}`}>
          {t(`waybills.paper.${paper}`)}
        </Menu.Item>
      ))}
      {isOne && (
        <Menu.Item onClick={() => setReporting(true)} data-testid="transport-report">
          {t("waybills.report")}…
        </Menu.Item>
      )}
      {isOne && !locked && !sample && (
        <Menu.Item onClick={scan.choose} data-testid="attach-waybill">
          {t("waybills.attach")}
        </Menu.Item>
      )}
      <FileOptions printer={printer} />
    </>
  );
  return (
    <>
      <Action
        place="files"
        size="xs"
        leftSection={<IconTruck size={14} />}
        loading={printer.made.isPending || scan.busy}
        onClick={() => setWanted(true)}
        items={items}
        data-testid="transport-papers"
      >
        {t("waybills.title")}
      </Action>
      {scan.field}
      {scan.result}
      <Outcome printer={printer} />
      {reporting && <StatusReportDialog likely={options.data?.customers ?? []} onClose={() => setReporting(false)} />}
    </>
  );
}
