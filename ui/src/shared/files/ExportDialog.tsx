// Confirmation dialog before an export: offers its audience, and shows what the file discloses and how evidence is
// opened.

import { Button, NativeSelect } from "@mantine/core";
import type { ReactNode } from "react";
import type { AudienceChoices, DisclosedFirm, DisclosedGroup, Disclosure, ExportReply } from "../../api/generated";
import { ButtonRow, Facts, Hint, Paragraph, Section, Warning } from "../../components/Blocks";
import { ErrorBanner, LoadingSkeleton } from "../errors/CallStatus";
import { isReadableNumber, useLocale } from "../format/format";
import { Dialog } from "../inputs/controls";
import { canRevise, PaperWarnings } from "./PaperWarnings";
import { type ExportCall, type ExportState, hiddenDisclosure, useExport } from "./useExport";

/** These types come first. */
const TYPE_ORDER = ["product", "lot", "item", "shipment", "order", "invoice"];
/** Types whose numbers are not meaningful to users, so only a count is shown. */
const COUNT_ONLY_TYPES = ["event", "review", "credit"];

const groupRank = ({ type }: DisclosedGroup) =>
  TYPE_ORDER.includes(type) ? TYPE_ORDER.indexOf(type) : TYPE_ORDER.length;
const disclosureLevel = (firm: DisclosedFirm) => (firm.address ? "address" : firm.named ? "name" : "identifier");
const containsEvidence = (call: ExportCall, file: ExportReply | undefined) =>
  call.call === "paper"
    ? call.evidence && !file?.evidence_omitted
    : call.call === "export" && call.as.endsWith("evidence");

function DisclosureSummary(props: { disclosure: Disclosure }) {
  const { t, f } = useLocale();
  const { firms, groups, quantities, quantity_count, places, place_count, prices, confidential } = props.disclosure;
  const listed = (texts: string[], count: number) =>
    texts.length
      ? f.list(count > texts.length ? [...texts, t("exports.more", { n: count - texts.length })] : texts)
      : count;
  const firmFacts = ["address", "name", "identifier"].map((level): [string, ReactNode] => {
    const matching = firms.filter((firm) => disclosureLevel(firm) === level);
    const names = matching.map((firm) => f.local(firm.name)).filter(Boolean);
    return [t(`exports.firms-${level}`), matching.length > 0 && listed(names, matching.length)];
  });
  const groupFacts = [...groups]
    .sort((a, b) => groupRank(a) - groupRank(b))
    .map(({ type, count, first }): [string, ReactNode] => {
      const readable = COUNT_ONLY_TYPES.includes(type) ? [] : first.filter((one) => isReadableNumber(one.number));
      const texts = readable.map((one) => `${one.number} ${f.local(one.name)}`.trim());
      return [t(`types.${type}`, type), listed(texts, count)];
    });
  const amounts = quantities.map(({ number, quantity }) => f.pair(number, f.quantity(quantity)));
  const towns = places.map((place) => f.localPart(f.local(place)));
  return (
    <Facts
      items={[
        ...firmFacts,
        ...groupFacts,
        [t("audience.quantities"), quantity_count > 0 && listed(amounts, quantity_count)],
        [t("audience.places"), place_count > 0 && listed(towns, place_count)],
        [t("exports.prices"), <strong key="prices">{t(prices ? "exports.included" : "exports.left-out")}</strong>],
        [t("exports.confidential"), confidential && t("exports.included")],
      ]}
    />
  );
}

/** Explains that the recipient needs no installed program, and offers the verifier page and the anchor for saving. */
function HowToOpen() {
  const { t } = useLocale();
  const exporter = useExport();
  return (
    <Section title={t("exports.how")} id="export-how">
      <Paragraph>{t("exports.how-page")}</Paragraph>
      <Hint>{t("exports.how-anchor")}</Hint>
      <div className="sr-actions sr-above">
        {["verifier", "anchor"].map((format) => (
          <Button
            key={format}
            size="sm"
            variant="default"
            onClick={() => exporter.run(format)}
            data-testid={`export-save-${format}`}
          >
            {t(`exports.save-${format}`)}
          </Button>
        ))}
        <ExportResult exporter={exporter} />
      </div>
    </Section>
  );
}

function AudienceSelect(props: { choices: AudienceChoices; value: string; onChange(audience: string): void }) {
  const { t, f } = useLocale();
  const { choices, value } = props;
  const parties = choices.parties.map(({ id, name }) => ({ value: id, label: f.local(name) }));
  const option = (audience: string) => ({ value: audience, label: t(`audience.${audience}`) });
  return (
    <NativeSelect
      label={t("audience.for")}
      description={t(`audience.${value === "public" || value === "full" ? value : "party"}-why`)}
      inputWrapperOrder={["label", "input", "description"]}
      data={[...(choices.public ? [option("public")] : []), ...parties, option("full")]}
      value={value}
      onChange={(event) => props.onChange(event.currentTarget.value)}
      data-testid="export-audience"
    />
  );
}

/** Says for whom a PDF's evidence was made, or why it has none. */
function EmbeddedEvidence({ file }: { file: ExportReply }) {
  const { t, f } = useLocale();
  if (file.evidence_omitted) return <Warning role="status">{t("audience.not-embedded")}</Warning>;
  return file.addressee && <Hint>{t("audience.embedded-for", { name: f.local(file.addressee) })}</Hint>;
}

const MAIN_BUTTON = { variant: "filled", "data-autofocus": true };
const OTHER_BUTTON = { variant: "default" };

export function ExportDialog(props: { exporter: ExportState }) {
  const { t } = useLocale();
  const { unconfirmed, chooseAudience, confirm, revise, reset, pending, error } = props.exporter;
  if (!unconfirmed) return null;
  const { call, file, audiences } = unconfirmed;
  const warnings = file?.warnings;
  const disclosure = hiddenDisclosure(call, file);
  const isOutdated = warnings?.some(({ code }) => code === "outdated");
  const saveKey = isOutdated ? "papers.save-as-issued" : "papers.save-anyway";
  const shouldRevise = canRevise(warnings) && warnings?.some(({ code }) => code === "disagree");
  return (
    <Dialog opened onClose={reset} title={t(warnings ? "papers.before-sending" : "exports.reveals")} size="lg">
      <div className="sr-stack" data-testid="export-dialog">
        {audiences && call.call === "export" && (
          <AudienceSelect choices={audiences} value={call.for ?? "full"} onChange={chooseAudience} />
        )}
        {pending && <LoadingSkeleton lines={4} />}
        <ErrorBanner error={error} />
        <PaperWarnings warnings={warnings} />
        {file && <EmbeddedEvidence file={file} />}
        {disclosure && <DisclosureSummary disclosure={disclosure} />}
        {containsEvidence(call, file) && <HowToOpen />}
        <ButtonRow className="sr-actions sr-export-buttons">
          {file && (
            <Button {...(shouldRevise ? OTHER_BUTTON : MAIN_BUTTON)} onClick={confirm} data-testid="export-confirm">
              {t(warnings ? saveKey : "exports.confirm")}
            </Button>
          )}
          {canRevise(warnings) && (
            <Button {...(shouldRevise ? MAIN_BUTTON : OTHER_BUTTON)} onClick={revise} data-testid="export-revise">
              {t("papers.revise")}
            </Button>
          )}
          <Button variant="default" onClick={reset} data-testid="export-cancel">
            {t("exports.cancel")}
          </Button>
        </ButtonRow>
      </div>
    </Dialog>
  );
}

/** Renders the outcome of an export request: the confirmation dialog or the error. */
export function ExportResult({ exporter }: { exporter: ExportState }) {
  const { error, unconfirmed } = exporter;
  return (
    <>
      <ExportDialog exporter={exporter} />
      {!unconfirmed && <ErrorBanner error={error} />}
    </>
  );
}
