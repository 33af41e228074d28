// The button and dialog that save a statement of account.

import { Button } from "@mantine/core";
import { useState } from "react";
import type { AccountSide, PaperFormat } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import { ButtonRow, SecondaryButton } from "../../../components/Blocks";
import { Select } from "../../../components/Select";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFile } from "../../../shared/files/saving";
import { dateInputInDays } from "../../../shared/form/assemble";
import { DateField } from "../../../shared/form/DateField";
import { dayOrText, localiseDateInput } from "../../../shared/form/dates";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { LANGUAGES } from "../../trade/papers/PdfMenu";
import { languageText } from "../../trade/sales/orderTerms";

function StatementDialog({ customer, side, onClose }: { customer: string; side?: AccountSide; onClose(): void }) {
  const { t } = useLocale();
  const today = dayOrText(dateInputInDays(0).text);
  // Early in a year, the last one is what is compared.
  const year = dayOrText(dateInputInDays(-90).text).slice(0, 4);
  const [from, setFrom] = useState(localiseDateInput(`${year}-01-01`));
  const [to, setTo] = useState(localiseDateInput(today));
  const [chosen, setLanguage] = useState<string>();
  const usual = useCall({ call: "partner-language", partner: customer }).data;
  const language = chosen ?? usual ?? "en";
  const save = useCallMutation<"statement-export">((file) => {
    saveFile(file.name, file.content);
    onClose();
  });
  const button = (format: PaperFormat) => (
    <Button
      variant={format === "pdf" ? "filled" : "default"}
      loading={save.isPending && save.variables.format === format}
      onClick={() =>
        save.mutate({
          call: "statement-export",
          customer,
          side,
          from: dayOrText(from),
          to: dayOrText(to),
          format,
          language,
        })
      }
      data-testid={`statement-${format}`}
    >
      {t(format === "pdf" ? "account.save-pdf" : "lists.export.xlsx")}
    </Button>
  );
  return (
    <Dialog opened title={t("account.statement")} onClose={onClose}>
      <HelpTopic page="reference/sales" />
      <div className="sr-bill-stack">
        <div className="sr-bill-fields">
          <DateField label={t("account.from")} value={from} onChange={setFrom} />
          <DateField label={t("account.to")} value={to} onChange={setTo} />
        </div>
        <Select
          label={t("account.language")}
          data={LANGUAGES.map((value) => ({ value, label: languageText(t, value) }))}
          value={language}
          onChange={(next) => next && setLanguage(next)}
        />
        <ErrorBanner error={save.error} />
        <ButtonRow>
          {button("pdf")}
          {button("xlsx")}
        </ButtonRow>
      </div>
    </Dialog>
  );
}

export function StatementButton({ customer, side }: { customer: string; side?: AccountSide }) {
  const { t } = useLocale();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <SecondaryButton
        onClick={() => setOpen(true)}
        data-testid={side === "supplier" ? "supplier-statement" : "statement"}
      >
        {t("account.statement")}
      </SecondaryButton>
      {isOpen && <StatementDialog customer={customer} side={side} onClose={() => setOpen(false)} />}
    </>
  );
}
