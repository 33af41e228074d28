// The preview and import of a file from a partner on another ledger.

import { Button, Checkbox, Stack } from "@mantine/core";
import { useEffect, useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { PartnerFileChoices, PartnerFileEntry, PartnerFileReport } from "../../../api/generated";
import { useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { Banner, ButtonRow, Hint, Link, PlainList, Section, Subline, Warning } from "../../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { useImportState } from "../../../shared/files/importStore";
import { joinParts, useLocale } from "../../../shared/format/format";
import { revealUnpicked } from "../../../shared/inputs/SearchSelect";
import { HelpTopic } from "../../../shared/navigation/help";
import { routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { PartnerSelect } from "../../membership/parties/connections/SendToPartner";
import { ShipmentMatchSelect } from "../../shipping/logistics/ShipmentMatchSelect";
import { InvoiceDifferences } from "../../trade/payables/InvoiceMatch";
import { ProductMatches } from "./ProductMatches";
import { ReturnQuestion } from "./ReturnQuestion";

/** The conflicts that concern a document, and not its sender. */
const DOCUMENT_CONFLICTS = ["partner-file.other-document", "partner-file.sender-restored"];

const urlOf = ({ kind, id }: PartnerFileEntry) =>
  kind === "recall" || kind === "answer" ? routeUrl(["recall", id]) : subjectUrl(id);

const hasNewLots = ({ entries }: PartnerFileReport) =>
  entries.some(({ kind, outcome }) => kind === "lot" && outcome === "new");

const isUndecided = (report: PartnerFileReport, choices: PartnerFileChoices) =>
  (report.conflict !== null && !choices.replace) || (!!report.may_be_returned && choices.returned === undefined);

function Entries({ report, isDone }: { report: PartnerFileReport; isDone: boolean }) {
  const { t, f } = useLocale();
  return (
    <>
      <PlainList data-testid="partner-file-entries">
        {report.entries.map((entry) => (
          <li key={`${entry.id} ${entry.number} ${entry.outcome}`}>
            <strong>
              {t(`partner-file.kind.${entry.kind}`)}{" "}
              {isDone || entry.outcome !== "new" ? <Link href={urlOf(entry)}>{entry.number}</Link> : entry.number}
            </strong>{" "}
            {joinParts(t(`partner-file.outcome.${entry.outcome}`), entry.total && f.money(entry.total))}
            {entry.goods.map(([article, quantity]) => (
              <Subline key={article}>{joinParts(article, f.quantity(quantity))}</Subline>
            ))}
            {entry.advised?.map(([lot, quantity]) => (
              <Subline key={lot}>
                {t("partner-file.advised-otherwise", { lot, quantity: f.quantity(quantity) })}
              </Subline>
            ))}
          </li>
        ))}
      </PlainList>
      <InvoiceDifferences effects={report.invoice_differences ?? []} />
      {report.events > 0 && <Hint>{t("partner-file.events", { value: report.events })}</Hint>}
      {hasNewLots(report) && <Hint>{t("partner-file.in-stock")}</Hint>}
      {report.warnings.map((warning, at) => (
        <Warning key={at}>{errorMessage(t, warning)}</Warning>
      ))}
    </>
  );
}

interface ChoicesProps {
  report: PartnerFileReport;
  choices: PartnerFileChoices;
  onChange(choices: PartnerFileChoices): void;
}

function Choices({ report, choices, onChange }: ChoicesProps) {
  const { t } = useLocale();
  const choose = (more: PartnerFileChoices) => onChange({ ...choices, ...more });
  return (
    <>
      {report.conflict && (
        <Banner tone="refused" title={errorMessage(t, report.conflict)}>
          <Checkbox
            label={t(
              DOCUMENT_CONFLICTS.includes(report.conflict.code)
                ? "partner-file.replace-document"
                : "partner-file.accept",
            )}
            checked={choices.replace === true}
            onChange={() => choose({ replace: !choices.replace })}
          />
        </Banner>
      )}
      {!report.pinned && (
        <Banner tone="late" title={t("partner-file.first", { code: report.code })}>
          {t("partner-file.first-why")}
        </Banner>
      )}
      <PartnerSelect
        label={t("partner-file.partner")}
        placeholder={t("partner-file.new-partner")}
        value={choices.partner ?? report.partner}
        onChange={(partner) => onChange({ partner: partner ?? undefined })}
      />
      {report.shipment && (
        <ShipmentMatchSelect
          match={report.shipment}
          value={choices.shipment}
          onChange={(shipment) => choose({ shipment })}
        />
      )}
      <ReturnQuestion report={report} value={choices.returned} onChange={(returned) => choose({ returned })} />
      {(hasNewLots(report) || report.shipment?.chosen) && (
        <Checkbox
          label={t("partner-file.own-lots")}
          checked={choices.own_lot_numbers ?? report.own_lot_numbers ?? false}
          onChange={({ currentTarget }) => choose({ own_lot_numbers: currentTarget.checked })}
        />
      )}
      <ProductMatches report={report} value={choices.products} onChange={(products) => choose({ products })} />
    </>
  );
}

/** A file that was imported or refused is not shown again when the user comes back to the page. */
function useEnded(ended: boolean) {
  const [, change] = useImportState();
  useEffect(() => {
    if (ended) change({ ended });
  }, [change, ended]);
}

export function PartnerFile({ name, content: file, onClose }: { name: string; content: string; onClose(): void }) {
  const { t, f } = useLocale();
  const [choices, setChoices] = useState<PartnerFileChoices>({});
  const [planned, setPlanned] = useState<PartnerFileReport>();
  const preview = useCallMutation<"partner-file-preview">();
  const taken = useRefreshingMutation<"partner-file-import">();
  useEnded(taken.isSuccess || (preview.isError && !planned));
  const read = preview.mutate;
  const report = taken.data ?? planned;
  useEffect(
    () => read({ call: "partner-file-preview", file, choices }, { onSuccess: (next) => setPlanned(next) }),
    [read, file, choices],
  );
  const onSuccess = ({ entries: [first], warnings }: PartnerFileReport) => {
    if (!first || first.outcome === "cancelled" || warnings.length > (planned?.warnings.length ?? 0)) return;
    onClose();
    window.location.hash = urlOf(first);
  };
  const take = () =>
    !revealUnpicked() &&
    taken.mutate(
      { call: "partner-file-import", name, file, choices: { ...choices, code: report?.code } },
      { onSuccess },
    );
  return (
    <Stack gap="sm" maw={720} data-testid="partner-file">
      <HelpTopic page="reference/company" />
      {!report && preview.isPending && <LoadingSkeleton label={t("import.reading", { name })} />}
      {report && (
        <Section title={t("partner-file.from", { name: f.local(report.sender), time: f.time(report.as_of) })}>
          <Stack gap="sm">
            {report.recipient && <Hint>{t("partner-file.for", { name: f.local(report.recipient) })}</Hint>}
            <Entries report={report} isDone={taken.isSuccess} />
            {taken.isSuccess ? (
              <p role="status">{t("partner-file.done")}</p>
            ) : (
              <Choices report={report} choices={choices} onChange={setChoices} />
            )}
          </Stack>
        </Section>
      )}
      <ErrorBanner error={preview.error ?? taken.error} />
      <ButtonRow>
        {report && !taken.isSuccess && (
          <Button
            onClick={take}
            loading={taken.isPending || preview.isPending}
            disabled={preview.isError || isUndecided(report, choices)}
            data-testid="partner-file-import"
          >
            {t(report.pinned ? "partner-file.import" : "partner-file.confirm")}
          </Button>
        )}
        <Button variant="default" onClick={onClose}>
          {t("import.other")}
        </Button>
      </ButtonRow>
    </Stack>
  );
}
