// A subject's documents: a shipment's whole set, single ones, and what they still lack.

import { Menu } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import type { IssuedPaper, PaperChoice, PaperGap, PaperOptions, PdfKind } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { Banner, Link, SecondaryButton } from "../../../components/Blocks";
import { ExportResult } from "../../../shared/files/ExportDialog";
import { type ExportCall, type ExportState, REPORTS, useExport } from "../../../shared/files/useExport";
import { formPageUrl } from "../../../shared/form/open";
import { joinParts, useLocale } from "../../../shared/format/format";
import { routeUrl, subjectUrl } from "../../../shared/navigation/route";
import { BankAccountButton } from "../billing/BankAccounts";
import { OutdatedPapers, RevisionItems } from "./PaperRevisions";
import "./papers.css";

export const LANGUAGES = ["en", "zh", "de"];
export const LANGUAGE_PAIRS = ["en+zh", "en+de", "de+zh"];
/** Subjects whose documents the core lists. */
const TRADE_SUBJECT = /^(order|invoice|shipment):/;

function gapUrl({ code, subject }: PaperGap): string {
  const edit = (kind: string) => routeUrl(["form", kind], { about: subject, back: window.location.hash });
  if (code === "bank" || code === "letterhead") return routeUrl(["settings"]);
  if (code === "invoice") return formPageUrl("marketplace.invoiced", subject);
  if (code === "transport-document") return edit("logistics.shipment-amended");
  if (code === "tariff" || code === "product-name") return edit("supply-chain.product-amended");
  if (code === "weights" || code === "marks" || code === "origin") return formPageUrl("logistics.packed", subject);
  if (code.startsWith("buyer-") && subject.startsWith("partner:")) return edit("parties.partner-amended");
  return subjectUrl(subject);
}

/** An order's missing account is asked for in place, in the order's currency. */
function GapItem({ gap }: { gap: PaperGap }) {
  const { t } = useLocale();
  const enabled = gap.code === "bank" && gap.subject.startsWith("order:");
  const currency = useCall({ call: "billing", subject: gap.subject }, { enabled }).data?.order?.currency;
  const id = `paper-gap-${gap.code}`;
  if (enabled && currency) {
    return (
      <>
        <span data-testid={id}>{t("papers.gap-account", { currency })}</span>
        <BankAccountButton currency={currency} />
      </>
    );
  }
  return (
    <Link href={gapUrl(gap)} data-testid={id}>
      {t(`papers.gap.${gap.code}`)}
      {gap.code.startsWith("vat-") && t("papers.gap-correct")}
    </Link>
  );
}

function Remarks({ options, language }: { options: PaperOptions; language: string }) {
  const { t, f } = useLocale();
  const gaps = options.gaps.filter(({ code }) => language !== "zh" || !code.endsWith("-name"));
  return (
    <>
      {gaps.length > 0 && (
        <Banner tone="late" id="paper-gaps" title={t("papers.gaps")}>
          <div className="sr-paper-gaps">
            {gaps.map((gap) => (
              <GapItem key={gap.code} gap={gap} />
            ))}
          </div>
        </Banner>
      )}
      {options.e_invoice && <Banner tone="late" id="e-invoice" title={f.local(options.e_invoice)} />}
    </>
  );
}

export function Option(props: { id: string; radio?: boolean; checked: boolean; onClick(): void; children: ReactNode }) {
  return (
    <Menu.Item
      // Mantine overwrites a `role` that is passed to the item.
      renderRoot={(item) => (
        <button type="button" {...item} role={props.radio ? "menuitemradio" : "menuitemcheckbox"} />
      )}
      aria-checked={props.checked}
      closeMenuOnClick={false}
      rightSection={props.checked ? <IconCheck size={14} /> : null}
      onClick={props.onClick}
      data-testid={props.id}
    >
      {props.children}
    </Menu.Item>
  );
}

export function LanguageOptions(props: { tags: string[]; language: string; onChange(language: string): void }) {
  const { t } = useLocale();
  const name = (tags: string) => tags.split("+").map((tag) => t(`languages.own.${tag}`));
  return (
    <>
      <Menu.Label>{t("papers.language")}</Menu.Label>
      <div className="sr-paper-languages">
        {props.tags.map((tag) => (
          <Option
            key={tag}
            id={`paper-language-${tag}`}
            radio
            checked={tag === props.language}
            onClick={() => props.onChange(tag)}
          >
            {name(tag).join(" + ")}
          </Option>
        ))}
      </div>
    </>
  );
}

type FileKind = "pdf" | "evidence" | "xlsx";

interface PaperItemsProps {
  file: FileKind;
  onFile(file: FileKind): void;
  subject: string;
  papers: PaperChoice[];
  issued: IssuedPaper[];
  exporter: ExportState;
  draft: { checked: boolean; onClick(): void };
  ours: boolean;
  language: string;
  onLanguage(language: string): void;
}

function PaperItems(props: PaperItemsProps) {
  const { t } = useLocale();
  const { subject, papers, language, exporter, file, onFile } = props;
  const isTrade = papers.every(({ paper }) => !REPORTS.includes(paper));
  const toggle = (to: FileKind) => ({ checked: file === to, onClick: () => onFile(file === to ? "pdf" : to) });
  const format = file === "xlsx" ? file : undefined;
  const make = ({ paper, number, ...rest }: PaperChoice & { subject?: string }, revision?: string) => {
    const options = { language, evidence: file === "evidence", format, revision };
    exporter.request({ call: "paper", paper, number, subject: rest.subject ?? subject, ...options });
  };
  return (
    <>
      {papers.map((choice) => (
        <Menu.Item
          key={`${choice.paper} ${choice.number}`}
          onClick={() => make(choice, props.draft.checked ? "draft" : undefined)}
          data-testid={`paper-${choice.paper}`}
        >
          {t(`papers.${choice.paper}`)} {choice.number}
        </Menu.Item>
      ))}
      <Menu.Divider />
      <LanguageOptions
        tags={isTrade ? [...LANGUAGES, ...LANGUAGE_PAIRS] : LANGUAGES}
        language={language}
        onChange={props.onLanguage}
      />
      <Menu.Divider />
      {isTrade && (
        <Option id="paper-xlsx" {...toggle("xlsx")}>
          {t("papers.as-xlsx")}
        </Option>
      )}
      {isTrade && (
        <Option id="paper-draft" {...props.draft}>
          {t("papers.as-draft")}
        </Option>
      )}
      <Option id="paper-evidence" {...toggle("evidence")}>
        {t("papers.evidence")}
      </Option>
      {file === "evidence" && <Menu.Label>{t("papers.evidence-reveals")}</Menu.Label>}
      {props.ours && (
        <Menu.Item component="a" href={routeUrl(["settings"])} data-testid="paper-letterhead">
          {t("papers.letterhead")}
        </Menu.Item>
      )}
      <RevisionItems issued={props.issued} onPrint={make} />
    </>
  );
}

function SaveAction({ call, exporter }: { call: ExportCall; exporter: ExportState }) {
  const { t } = useLocale();
  return (
    <Action isMain loading={exporter.pending} onClick={() => exporter.request(call)} data-testid="save-pdf">
      {t("papers.save-pdf")}
    </Action>
  );
}

/** `kinds` lists the documents available now; for an order, invoice or shipment, until the core has listed them. */
export function PdfMenu({ kinds, subject, main }: { subject: string; kinds: readonly PdfKind[]; main?: PdfKind }) {
  const { t, f } = useLocale();
  const single = useExport();
  const set = useExport();
  const [draftOf, setDraftOf] = useState<string>();
  // Evidence is opt-in because it discloses more than the PDF does. A workbook cannot hold it.
  const [file, setFile] = useState<FileKind>("pdf");
  const client = useQueryClient();
  const options = useCall({ call: "paper-options", subject }, { enabled: TRADE_SUBJECT.test(subject) }).data;
  const [chosen, setChosen] = useState<{ subject: string; language: string }>();
  const language = chosen?.subject === subject ? chosen.language : (options?.language ?? f.language);
  const papers = options?.papers ?? kinds.map((paper) => ({ paper }));
  const { issued = [], shipment } = options ?? {};
  if (!papers.length && !issued.length) return null;
  const isDraft = draftOf === subject;
  const makeSet = (revision?: string) => shipment && set.request({ call: "paper-set", shipment, language, revision });
  const revise = ({ paper, number, subject }: IssuedPaper, revision: string) =>
    single.request({ call: "paper", paper, number, subject, language, revision }, true);
  const choose = (language: string) => {
    setChosen({ subject, language });
    // The core remembers it for the customer's other documents.
    client.invalidateQueries({ queryKey: ["paper-options"], refetchType: "none" });
  };
  const items = (
    <PaperItems
      file={file}
      onFile={setFile}
      issued={issued}
      exporter={single}
      draft={{ checked: isDraft, onClick: () => setDraftOf(isDraft ? undefined : subject) }}
      subject={subject}
      papers={papers}
      ours={options?.ours ?? false}
      language={language}
      onLanguage={choose}
    />
  );

  return (
    <>
      {main && <SaveAction call={{ call: "paper", paper: main, subject, language }} exporter={single} />}
      {shipment && (
        <Action
          place="files"
          loading={set.pending}
          onClick={() => makeSet(isDraft ? "draft" : undefined)}
          data-testid="make-document-set"
        >
          {joinParts(t("papers.set"), isDraft && t("issued.label-draft"))}
        </Action>
      )}
      <Action place="files" loading={single.pending} items={items} data-testid="papers">
        {t(TRADE_SUBJECT.test(subject) ? "shipments.trade-documents" : "papers.title")}
      </Action>
      <ExportResult exporter={single} />
      <ExportResult exporter={set} />
      {options && <Remarks options={options} language={language} />}
      <OutdatedPapers issued={issued} onPrint={revise}>
        {shipment && (
          <SecondaryButton loading={set.pending} onClick={() => makeSet("next")} data-testid="revise-set">
            {t("papers.revise-set")}
          </SecondaryButton>
        )}
      </OutdatedPapers>
    </>
  );
}
