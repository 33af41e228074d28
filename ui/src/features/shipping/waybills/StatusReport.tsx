// The dialog that saves the status report for one customer.

import { Button } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { useState } from "react";
import { useCall, useCallMutation, useSubject } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ButtonRow, Hint } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { SearchSelect } from "../../../shared/inputs/SearchSelect";
import { HelpTopic } from "../../../shared/navigation/help";
import { useRoute } from "../../../shared/navigation/route";
import { LANGUAGE_PAIRS, LANGUAGES } from "../../trade/papers/PdfMenu";

const FORMATS = ["pdf", "xlsx", "html"] as const;
/** Suggestions shown at once; typing narrows them. */
const MAX_SHOWN = 100;

/** `likely` are offered first, and the last of them is chosen. */
export function StatusReportDialog({ likely, onClose }: { likely: string[]; onClose(): void }) {
  const { t } = useLocale();
  const customers = useCall({ call: "report-customers" });
  const [chosen, setChosen] = useState<string | null>(null);
  const [language, setLanguage] = useLocalStorage({ key: "sealroad-report-language", defaultValue: "en" });
  const made = useCallMutation<"status-report">((file) => saveFile(file.name, file.content));
  const customer = chosen ?? likely.at(-1) ?? null;
  const nameOf = (tags: string) => tags.replace(/\w+/g, (tag) => t(`languages.own.${tag}`)).replace("+", " + ");
  return (
    <Dialog opened onClose={onClose} title={t("waybills.report")}>
      <div className="sr-stack">
        <Hint>{t("waybills.report-why")}</Hint>
        <SearchSelect
          label={t("waybills.customer")}
          limit={MAX_SHOWN}
          nothingFoundMessage={t("waybills.no-customer")}
          data={[...new Set([...likely, ...(customers.data ?? [])])]}
          value={customer}
          onChange={setChosen}
          onFocus={(event) => event.currentTarget.select()}
          data-testid="report-customer"
        />
        <Select
          label={t("papers.language")}
          allowDeselect={false}
          data={[...LANGUAGES, ...LANGUAGE_PAIRS].map((value) => ({ value, label: nameOf(value) }))}
          value={language}
          onChange={(value) => value && setLanguage(value)}
          data-testid="report-language"
        />
        <ErrorBanner error={made.error ?? customers.error} />
        <ButtonRow>
          {FORMATS.map((format) => (
            <Button
              key={format}
              size="sm"
              variant={format === "pdf" ? "filled" : "default"}
              disabled={customer === null}
              loading={made.isPending && made.variables?.format === format}
              onClick={() => customer && made.mutate({ call: "status-report", customer, language, format })}
              data-testid={`report-${format}`}
            >
              {t(`waybills.save.${format}`)}
            </Button>
          ))}
        </ButtonRow>
      </div>
      <HelpTopic page="tracking" />
    </Dialog>
  );
}

/** Opens the dialog for the customer by which the list is filtered, if it is. */
export function StatusReportButton() {
  const { t, f } = useLocale();
  const [open, setOpen] = useState(false);
  const party = useRoute().query.get("party");
  const name = useSubject(open ? party : null).data?.row.name;
  return (
    <>
      <Action onClick={() => setOpen(true)} data-testid="status-report">
        {t("waybills.report")}
      </Action>
      {open && <StatusReportDialog likely={name ? [f.local(name)] : []} onClose={() => setOpen(false)} />}
    </>
  );
}
