// Confirmation dialog before an export: shows what the file discloses and how evidence is opened.

import { Button } from "@mantine/core";
import type { ReactNode } from "react";
import type { DisclosedFirm, DisclosedGroup, Disclosure } from "../api/generated";
import { ButtonRow, Facts, Hint, Paragraph, Section } from "../components/Blocks";
import { ErrorBanner } from "./CallStatus";
import { Dialog } from "./controls";
import { isReadableNumber, useLocale } from "./format";
import { type ExportCall, type ExportState, useExport } from "./useExport";

/** These types come first. */
const TYPE_ORDER = ["product", "lot", "item", "shipment", "order", "invoice"];
/** Types whose numbers are not meaningful to users, so only a count is shown. */
const COUNT_ONLY_TYPES = ["event", "review", "credit"];

const groupRank = ({ type }: DisclosedGroup) =>
  TYPE_ORDER.includes(type) ? TYPE_ORDER.indexOf(type) : TYPE_ORDER.length;
const disclosureLevel = (firm: DisclosedFirm) => (firm.address ? "address" : firm.named ? "name" : "identifier");
const containsEvidence = (call: ExportCall) => (call.call === "paper" ? call.evidence : call.as.endsWith("evidence"));

function DisclosureSummary(props: { disclosure: Disclosure }) {
  const { t, f } = useLocale();
  const { firms, groups, prices, confidential } = props.disclosure;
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
  return (
    <Facts
      items={[
        ...firmFacts,
        ...groupFacts,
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
        <ExportResult exporter={exporter} id="export-extra-saved" />
      </div>
    </Section>
  );
}

export function ExportDialog(props: { exporter: ExportState }) {
  const { t } = useLocale();
  const { unconfirmed, confirm, reset } = props.exporter;
  if (!unconfirmed) return null;
  return (
    <Dialog opened onClose={reset} title={t("exports.reveals")} size="lg">
      <div className="sr-stack" data-testid="export-dialog">
        <DisclosureSummary disclosure={unconfirmed.disclosure} />
        <ButtonRow>
          <Button onClick={confirm} data-autofocus data-testid="export-confirm">
            {t("exports.confirm")}
          </Button>
          <Button variant="default" onClick={reset} data-testid="export-cancel">
            {t("exports.cancel")}
          </Button>
        </ButtonRow>
        {containsEvidence(unconfirmed.call) && <HowToOpen />}
      </div>
    </Dialog>
  );
}

/** Renders the outcome of an export request: the confirmation dialog, then the file name or the error. */
export function ExportResult({ exporter, id }: { exporter: ExportState; id?: string }) {
  const { t } = useLocale();
  const { saved, error } = exporter;
  return (
    <>
      <ExportDialog exporter={exporter} />
      {saved && (
        <span role="status" className="sr-soft" data-testid={id ?? "exported"}>
          {t("common.saved-as", { name: saved })}
        </span>
      )}
      <ErrorBanner error={error} />
    </>
  );
}
