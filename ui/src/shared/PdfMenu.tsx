// Menu that exports a subject's documents as PDF in the recipient's language.

import { Menu } from "@mantine/core";
import { IconCheck, IconFileTypePdf } from "@tabler/icons-react";
import { useState } from "react";
import type { PdfKind } from "../api/generated";
import { SecondaryButton } from "../components/Blocks";
import { ExportResult } from "./ExportDialog";
import { useLocale } from "./format";
import { useExport } from "./useExport";

const LANGUAGES = ["en", "zh", "de"] as const;

/** Evidence is opt-in because it discloses more than the PDF does. */
function EvidenceToggle({ checked, onChange }: { checked: boolean; onChange(checked: boolean): void }) {
  const { t } = useLocale();
  return (
    <>
      <Menu.Divider />
      <Menu.Item
        role="menuitemcheckbox"
        aria-checked={checked}
        closeMenuOnClick={false}
        rightSection={checked ? <IconCheck size={14} /> : null}
        onClick={() => onChange(!checked)}
        data-testid="paper-evidence"
      >
        {t("papers.evidence")}
      </Menu.Item>
      <Menu.Label>{t("papers.evidence-reveals")}</Menu.Label>
    </>
  );
}

/** `kinds` lists the PDFs available now. If it is empty, no menu is shown. */
export function PdfMenu({ kinds, subject }: { subject: string; kinds: readonly PdfKind[] }) {
  const { t, f } = useLocale();
  const [language, setLanguage] = useState(f.language);
  const [evidence, setEvidence] = useState(false);
  const exporter = useExport();
  if (!kinds.length) return null;
  return (
    <>
      <Menu position="bottom-end" shadow="md" width={260}>
        <Menu.Target>
          <SecondaryButton
            size="sm"
            leftSection={<IconFileTypePdf size={14} />}
            loading={exporter.pending}
            data-testid="papers"
          >
            {t("papers.title")}
          </SecondaryButton>
        </Menu.Target>
        <Menu.Dropdown>
          {kinds.map((kind) => (
            <Menu.Item
              key={kind}
              onClick={() => exporter.request({ call: "paper", paper: kind, subject, language, evidence })}
              data-testid={`paper-${kind}`}
            >
              {t(`papers.${kind}`)}
            </Menu.Item>
          ))}
          <Menu.Divider />
          <Menu.Label>{t("papers.language")}</Menu.Label>
          {LANGUAGES.map((tag) => (
            <Menu.Item
              key={tag}
              role="menuitemradio"
              aria-checked={tag === language}
              closeMenuOnClick={false}
              lang={tag}
              rightSection={tag === language ? <IconCheck size={14} /> : null}
              onClick={() => setLanguage(tag)}
              data-testid={`paper-language-${tag}`}
            >
              {t(`languages.own.${tag}`)}
            </Menu.Item>
          ))}
          <EvidenceToggle checked={evidence} onChange={setEvidence} />
        </Menu.Dropdown>
      </Menu>
      <ExportResult exporter={exporter} id="paper-made" />
    </>
  );
}
