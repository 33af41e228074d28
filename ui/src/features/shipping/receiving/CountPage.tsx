// Counts the packages of one shipment by scanner, beside the receipt or the pallets that the count ends in.

import { Button, Textarea } from "@mantine/core";
import { useInputState, useWindowEvent } from "@mantine/hooks";
import { IconX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { errorMessage } from "../../../api/errors";
import type { CountEntry, CountOf, CountSheet, PackageCondition } from "../../../api/generated";
import { call } from "../../../api/host";
import { ButtonRow, Digits, Hint, IconButton, Link, SecondaryButton, Soft } from "../../../components/Blocks";
import { isCharacter } from "../../../components/scannerInput";
import { isTyping } from "../../../components/shortcuts";
import { ErrorBanner, QueryStatus } from "../../../shared/errors/CallStatus";
import type { StoredDraft } from "../../../shared/form/draft";
import type { FormPageProps } from "../../../shared/form/spec";
import { joinParts, useLocale } from "../../../shared/format/format";
import { Dialog } from "../../../shared/inputs/controls";
import { replaceRoute, subjectUrl } from "../../../shared/navigation/route";
import { ReceiptForm, RepackForm } from "./ReceiptForm";
import { countUrl } from "./Receipts";
import { ScanCounter, ScanField, ScanPanel } from "./ScanField";
import { type Count, outcomeOf, useCount } from "./useCount";

const RESULT_KEYS = {
  counted: "scan.counted",
  repeated: "scan.double",
  moved: "receiving.moved",
  foreign: "scan.foreign",
};

function LatestScan({ count: { latest, failure, sheet, of } }: { count: Count }) {
  const { t } = useLocale();
  if (failure?.code) {
    return (
      <ScanPanel outcome="unknown" title={t("receiving.not-saved", { code: failure.code.slice(0, 20) })}>
        <p>{errorMessage(t, failure.error)}</p>
      </ScanPanel>
    );
  }
  if (!latest) {
    const counting = sheet.progress.knows_marks ? "hint" : "hint-blind";
    const hint = of.repack ? "hint-repack" : sheet.is_open_return ? "hint-return" : counting;
    return <p className="sr-soft sr-scan-hint">{t(`receiving.${hint}`)}</p>;
  }
  const other = latest.belongs_to;
  return (
    <ScanPanel outcome={outcomeOf(latest)} title={t(latest.is_recalled ? "scan.recalled" : RESULT_KEYS[latest.result])}>
      <p>{joinParts(latest.mark, other && t("receiving.belongs-to", { number: other.number }))}</p>
      {other && <Link href={countUrl(other.subject)}>{t("receiving.switch")}</Link>}
    </ScanPanel>
  );
}

function Progress({ count }: { count: Count }) {
  const { t, f } = useLocale();
  const { progress, is_open_return: isReturn } = count.sheet;
  const { counted, items, missing, missing_marks: marks } = progress;
  const packages = !isReturn && t("receiving.counted-now", { count: counted, all: f.number(progress.expected) });
  const more = missing > marks.length ? ` +${f.number(missing - marks.length)}` : "";
  return (
    <>
      <ScanCounter undo={progress.entries.length ? () => count.change({ change: "undo" }) : null}>
        {joinParts(packages, (isReturn || items > 0) && t("receiving.items", { count: items }))}
      </ScanCounter>
      {missing > 0 && (
        <Hint data-testid="scan-missing">
          {f.pair(t("scan.missing"), "")}
          <Digits>{marks.join(" · ") + more}</Digits>
        </Hint>
      )}
      {!isReturn && missing === 0 && counted >= progress.expected && (
        <Hint data-testid="scan-all">{t("scan.all-there")}</Hint>
      )}
    </>
  );
}

function Entry({ entry, count }: { entry: CountEntry; count: Count }) {
  const { t } = useLocale();
  const { mark, item, condition, pallet } = entry;
  const set = (to: PackageCondition | null) => count.change({ change: "condition", mark, item, condition: to });
  return (
    <li className="sr-line sr-count-entry" data-testid={`entry-${mark}`}>
      <Digits>{mark}</Digits>
      {pallet && condition !== "foreign" && <Soft>{t("receiving.pallet", { number: pallet })}</Soft>}
      {(count.of.repack ? (["foreign"] as const) : (["damaged", "foreign"] as const)).map((one) => (
        <SecondaryButton
          key={one}
          {...(condition === one && { variant: "filled", color: "red.9" })}
          aria-pressed={condition === one}
          onClick={() => set(condition === one ? "good" : one)}
          data-testid={`mark-${one}`}
        >
          {t(`receiving.${one}`)}
        </SecondaryButton>
      ))}
      <IconButton aria-label={t("receiving.remove", { mark })} onClick={() => set(null)}>
        <IconX size={14} />
      </IconButton>
    </li>
  );
}

function PastedList({ count, onClose }: { count: Count; onClose(): void }) {
  const { t } = useLocale();
  const [text, setText] = useInputState(count.sheet.pasted.join("\n"));
  const use = () => {
    onClose();
    count.change({ change: "expect", text });
  };
  return (
    <Dialog opened onClose={onClose} title={t("receiving.paste")} returnFocus={false}>
      <Textarea
        label={t("receiving.paste-why")}
        rows={10}
        value={text}
        onChange={setText}
        data-autofocus
        data-testid="field-marks"
      />
      <Button mt={16} onClick={use} data-testid="use-marks">
        {t("receiving.paste-use")}
      </Button>
    </Dialog>
  );
}

function Tools({ count }: { count: Count }) {
  const { t } = useLocale();
  const [isPasting, setIsPasting] = useState(false);
  const { pallet } = count.sheet.progress;
  if (count.sheet.is_open_return) return null;
  return (
    <ButtonRow>
      {pallet && <strong data-testid="current-pallet">{t("receiving.pallet", { number: pallet })}</strong>}
      <SecondaryButton onClick={() => count.change({ change: "next-pallet" })} data-testid="next-pallet">
        {t(pallet ? "receiving.next-pallet" : "receiving.first-pallet")}
      </SecondaryButton>
      <SecondaryButton onClick={() => setIsPasting(true)} data-testid="paste-marks">
        {t("receiving.paste")}
      </SecondaryButton>
      {isPasting && <PastedList count={count} onClose={() => setIsPasting(false)} />}
    </ButtonRow>
  );
}

function CountView({ of, sounds, initial }: CountPageProps & { initial: CountSheet }) {
  const { t } = useLocale();
  const count = useCount(of, initial, sounds);
  // A scan counts wherever the focus is, unless that is another field. There its Enter leads back.
  useWindowEvent("keydown", (event) => {
    const target = event.target as HTMLElement;
    if (target.closest?.("[role=dialog], [role=menu]") || event.defaultPrevented) return;
    const ends = event.key === "Enter" && target.tagName === "INPUT" && isTyping(target);
    if (ends || (!isTyping(target) && isCharacter(event) && event.key !== " ")) count.field.current?.focus();
  });
  return (
    <div className="sr-page sr-page-wide sr-scan sr-count">
      <div>
        <h1>
          <a href={subjectUrl(of.shipment)}>
            {t(of.repack ? "receiving.repack-title" : "receiving.title", { number: initial.number })}
          </a>
        </h1>
        <ScanField field={count.field} onScan={count.scan} />
        <LatestScan count={count} />
        {!count.failure?.code && <ErrorBanner error={count.failure?.error} />}
        <Progress count={count} />
        <Tools count={count} />
        {!of.repack && count.sheet.progress.entries.length > 1 && <Hint>{t("receiving.hint-earlier")}</Hint>}
        <ol className="sr-plain">
          {count.sheet.progress.entries.map((entry) => (
            <Entry key={`${entry.item} ${entry.mark}`} entry={entry} count={count} />
          ))}
        </ol>
      </div>
      {of.repack ? <RepackForm count={count} /> : <ReceiptForm count={count} />}
    </div>
  );
}

interface CountPageProps {
  of: CountOf;
  sounds: boolean;
}

export function CountPage(props: CountPageProps) {
  // Not cached, since the page keeps the newer state itself.
  const sheet = useQuery({
    queryKey: ["count", props.of],
    queryFn: () => call({ call: "count", of: props.of }),
    gcTime: 0,
  });
  if (sheet.data) return <CountView {...props} initial={sheet.data} />;
  return (
    <div className="sr-page sr-page-narrow">
      <QueryStatus query={sheet} />
    </div>
  );
}

/** Leads from a count's draft to its page. */
export function ResumeCount({ form, savedDraft }: FormPageProps) {
  const shipment = (savedDraft as StoredDraft | null)?.about;
  useEffect(
    () => replaceRoute(["scan"], { shipment, repack: form.kind === "repacking" ? "1" : null }),
    [form, shipment],
  );
  return null;
}
