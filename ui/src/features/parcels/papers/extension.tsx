// Saves the pick list, packing slips and customs forms of a selection, and asks for what they lack.

import { Button, Checkbox, TextInput } from "@mantine/core";
import { useLocalStorage } from "@mantine/hooks";
import { useRef, useState } from "react";
import type { ParcelPaper, ParcelPapers } from "../../../api/generated";
import { useCall, useCallMutation, useRefreshingMutation } from "../../../api/hooks";
import { Action } from "../../../components/ActionBar";
import { ButtonRow, Hint, SubmitForm, Warning } from "../../../components/Blocks";
import { ErrorBanner } from "../../../shared/errors/CallStatus";
import { saveFiles } from "../../../shared/files/saving";
import { useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { HelpTopic } from "../../../shared/navigation/help";
import { WhenUnlocked } from "../../../shared/session/Unlock";
import { type ParcelExtension, SENT, type SelectionProps } from "../extensions";
import { ShopsWithoutContact } from "../page/Gaps";
import { filledGaps, GapInputs, type Typed } from "./Gaps";
import { NotNeeded } from "./NotNeeded";
import { SlipPages } from "./SlipPages";

const PAPERS: ParcelPaper[] = ["pick-list", "slips", "customs", "cn23"];
const MAX_LISTED = 20;

function Outcome({ made, typed, setTyped }: { made: ParcelPapers; typed: Typed; setTyped(typed: Typed): void }) {
  const { t } = useLocale();
  const skipped = [...new Set(made.problems.map(({ reason }) => reason))].map((reason) => {
    const numbers = made.problems.filter((one) => one.reason === reason).map(({ number }) => number);
    const more = numbers.length > MAX_LISTED ? ` … (${numbers.length})` : "";
    return `${reason} ${numbers.slice(0, MAX_LISTED).join(", ")}${more}`;
  });
  return (
    <>
      {[...skipped, ...made.notes].map((text) => (
        <Warning key={text}>{text}</Warning>
      ))}
      {made.gaps.length > 0 && <Warning>{t("parcel-papers.gaps")}</Warning>}
      <GapInputs gaps={made.gaps} typed={typed} setTyped={setTyped} />
    </>
  );
}

function PrintForm({ orders }: { orders: string[] }) {
  const { t, f } = useLocale();
  const [papers, setPapers] = useLocalStorage({ key: "sealroad-parcel-papers", defaultValue: PAPERS.slice(0, 3) });
  const [thermal, setThermal] = useLocalStorage({ key: "sealroad-thermal-slips", defaultValue: false });
  const [website, setWebsite] = useState("");
  const [typed, setTyped] = useState<Typed>({});
  const site = useCall({ call: "parcels-site" }).data;
  const saveSite = useRefreshingMutation<"parcels-site-save">();
  const saveEntries = useCallMutation<"parcels-customs-save">();
  const settle = useRefreshingMutation<"parcels-print-saved">();
  const hasAsked = useRef(false);
  const print = useCallMutation<"parcels-print">(({ files, gaps, printed }) => {
    const onSaved = () => printed && settle.mutate({ call: "parcels-print-saved", orders: printed });
    if (gaps.length === 0 || hasAsked.current) saveFiles(files, onSaved);
    else hasAsked.current = true;
  });
  const asksWebsite = site && !site.base_url && papers.includes("slips");
  const submit = async () => {
    const entries = filledGaps(print.data?.gaps ?? [], typed);
    try {
      if (asksWebsite && website.trim())
        await saveSite.mutateAsync({ call: "parcels-site-save", base_url: website.trim() });
      if (entries.length > 0) await saveEntries.mutateAsync({ call: "parcels-customs-save", entries });
    } catch {
      // The banner shows the error.
      return;
    }
    print.mutate({ call: "parcels-print", orders, papers, stock: thermal ? "thermal" : "a4", language: f.language });
  };
  const toggle = (paper: ParcelPaper) => setPapers(PAPERS.filter((one) => papers.includes(one) !== (one === paper)));
  return (
    <SubmitForm onSubmit={submit} className="sr-stack">
      {PAPERS.map((paper) => (
        <Checkbox
          key={paper}
          label={t(`parcel-papers.${paper}`)}
          checked={papers.includes(paper)}
          onChange={() => toggle(paper)}
        />
      ))}
      <Checkbox label={t("parcel-papers.thermal")} checked={thermal} onChange={() => setThermal(!thermal)} />
      {papers.includes("slips") && <ShopsWithoutContact />}
      {asksWebsite && (
        <TextInput
          label={t("parcel-papers.website")}
          description={t("parcel-page.no-address")}
          value={website}
          onChange={(event) => setWebsite(event.currentTarget.value)}
        />
      )}
      {papers.includes("slips") && <SlipPages orders={orders} />}
      <Hint>{t("parcel-papers.why")}</Hint>
      {print.data && <Outcome made={print.data} typed={typed} setTyped={setTyped} />}
      <ErrorBanner error={print.error ?? saveEntries.error ?? saveSite.error ?? settle.error} />
      <ButtonRow>
        <Button
          type="submit"
          disabled={papers.length === 0}
          loading={print.isPending || saveSite.isPending || saveEntries.isPending}
          data-autofocus
          data-testid="parcels-print-save"
        >
          {t("parcel-papers.save")}
        </Button>
      </ButtonRow>
    </SubmitForm>
  );
}

export function PrintButton({ orders }: { orders: string[] }) {
  const { t } = useLocale();
  const [opened, setOpened] = useState(false);
  return (
    <>
      <Action isPinned size="compact-sm" onClick={() => setOpened(true)} data-testid="parcels-print">
        {t("parcel-papers.print")}
      </Action>
      <Dialog opened={opened} onClose={() => setOpened(false)} title={t("parcel-papers.print")} size="lg">
        <WhenUnlocked>
          <PrintForm orders={orders} />
        </WhenUnlocked>
        <HelpTopic page="parcels" />
      </Dialog>
    </>
  );
}

const SelectionActions = ({ orders, mayBe }: SelectionProps) =>
  mayBe("to-ship", ...SENT) && (
    <>
      <PrintButton orders={orders} />
      <NotNeeded orders={orders} />
    </>
  );

export const extension: ParcelExtension = { rank: 20, SelectionActions };
