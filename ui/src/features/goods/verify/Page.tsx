// The verification page: checks a dropped file or scanned code, then shows the verdict, the checks and what is not
// proved.

import { Button, TextInput } from "@mantine/core";
import { IconCheck, IconMinus, IconX } from "@tabler/icons-react";
import { useQueryClient } from "@tanstack/react-query";
import { useCallback, useEffect, useState } from "react";
import { asUserError } from "../../../api/errors";
import type { Journey, PinnedNetwork, Verdict, VerifyReport } from "../../../api/generated";
import { useCall, useCallMutation, useSubject } from "../../../api/hooks";
import {
  Banner,
  Facts,
  Hint,
  Link,
  PageFrame,
  PageHead,
  Paragraph,
  PlainList,
  Section,
  Soft,
  SoftParagraph,
  SubmitForm,
} from "../../../components/Blocks";
import { base64Of, FileDrop } from "../../../components/FileDrop";
import { GROUP_SEPARATOR, isSeparator } from "../../../components/scannerInput";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { nameOf, useLocale } from "../../../shared/format/format";
import { LabelBanner } from "../../../shared/goods/LabelAnswer";
import { RecallBanners } from "../../../shared/goods/Recalls";
import { subjectUrl } from "../../../shared/navigation/route";
import { useSession } from "../../../shared/session/session";
import { Timeline } from "../../../shared/subject/Timeline";
import { AttestedGoodsSummary } from "./Attested";
import { CorrectedOrigins } from "./CorrectedOrigins";
import { CreditProofFile } from "./CreditProofFile";
import { detectFileKind, type KnownFileKind, type PdfOutcome, readEvidence } from "./fileKind";
import { PartnerFileVerdict } from "./PartnerFile";

type VerifyCheck = VerifyReport["checks"][number] & {
  /** For the network check when no network was required: whether the file matches a network known here. */
  anchor?: "known" | "unknown";
};

/**
 * The report's checks, plus a network check if none was required. The known networks then decide, as they do for a
 * code.
 */
function displayedChecks(report: VerifyReport): VerifyCheck[] {
  const verified = report.verdict === "accepted" || report.verdict === "consistent";
  if (!verified || report.checks.some((check) => check.name === "network")) return report.checks;
  const known = report.verdict === "accepted";
  const line: VerifyCheck = { name: "network", passed: known, reason: null, anchor: known ? "known" : "unknown" };
  const after = report.checks.findIndex((check) => check.name === "quorum") + 1;
  return [...report.checks.slice(0, after), line, ...report.checks.slice(after)];
}

const VERDICT_TONES: Record<string, string> = {
  accepted: "confirmed",
  consistent: "late",
  refused: "refused",
  unreadable: "refused",
};

/** Checks after the first failure were not run. */
function checkState(check: VerifyCheck, firstFailed: string | null) {
  if (check.passed) return "passed";
  return check.name === firstFailed ? "failed" : "not-run";
}

/** Names the record that caused the refusal, if the file contains it. */
function RefusedRecord({ named }: { named: Verdict["named"] }) {
  const { t, f } = useLocale();
  if (!named) return null;
  const [kind, time] = named;
  return <p>{t("check.named", { what: t(`kinds.${kind}`, kind), time: f.stamp(time) })}</p>;
}

function CheckLine({
  check,
  firstFailed,
  named,
}: {
  check: VerifyCheck;
  firstFailed: string | null;
  named: Verdict["named"];
}) {
  const { t } = useLocale();
  // A failed check starts expanded.
  const [open, setOpen] = useState(Boolean(check.reason));
  const state = checkState(check, firstFailed);
  const Mark = { passed: IconCheck, failed: IconX, "not-run": IconMinus }[state];
  const name = check.name.replaceAll(" ", "-");
  return (
    <li className={`sr-check sr-check-${state}`} data-testid={`verify-check-${name}`} data-state={state}>
      <button type="button" aria-expanded={open} onClick={() => setOpen(!open)}>
        <Mark size={16} aria-hidden="true" />
        <span>{t(`check.names.${name}`, check.name)}</span>
        <Soft>{t(`check.${state}`)}</Soft>
      </button>
      {open && (
        <div className="sr-check-more">
          {!check.reason && (
            <p>{t(check.anchor ? `check.compared.network-${check.anchor}` : `check.compared.${name}`, "")}</p>
          )}
          {check.reason && (
            <>
              <p>{t(`check.means.${name}`, "")}</p>
              <RefusedRecord named={named} />
              <SoftParagraph>{t("check.reason")}</SoftParagraph>
              <p className="sr-mono" lang="en">
                {check.reason}
              </p>
            </>
          )}
        </div>
      )}
    </li>
  );
}

/** Only goods, their events and their shipments can be recalled. */
const RECALLABLE_SUBJECT = /^(product|lot|item|event|shipment):/;

/** A file can be verified from the first screen, before there is a ledger. */
const useHasLedger = () => useSession().stage !== "first-run";

/** Whether our own ledger knows of a recall that the file lacks, as it is older. */
function useLaterRecall({ about, recalls, report }: Verdict): boolean {
  const clean = about !== null && RECALLABLE_SUBJECT.test(about) && !recalls.length && report.verdict !== "refused";
  const hasLedger = useHasLedger();
  return useSubject(clean && hasLedger ? about : null).data?.row.recalled === true;
}

function VerdictBanner(props: { verdict: Verdict }) {
  const { t, f } = useLocale();
  const { report, name, maker, recalls, about, attested } = props.verdict;
  const isSilentOnRecalls = attested?.readable === false || (about && !RECALLABLE_SUBJECT.test(about));
  const noRecallKey = isSilentOnRecalls ? "check.as-of" : "check.no-recall";
  const known = report.verdict === "accepted" || report.verdict === "consistent";
  const failed = report.first_failed?.replaceAll(" ", "-");
  const recalledLater = useLaterRecall(props.verdict);
  const { label } = props.verdict;
  const isAlarming = recalls.length > 0 || recalledLater || (label !== undefined && label.state !== "genuine");
  const parts = [
    recalledLater && t("check.recalled-later"),
    report.verdict === "refused" && failed
      ? t([`check.lies.${failed}`, "check.verdict.refused"])
      : t(`check.verdict.${report.verdict}`),
    known && name !== null && maker !== null && t("check.made", { name: f.local(name), maker: f.local(maker) }),
    known &&
      report.as_of !== null &&
      t(recalls.length ? "check.recalled" : noRecallKey, {
        time: f.time(report.as_of.time),
        height: f.number(report.as_of.height),
      }),
  ];
  return (
    <div
      className={`sr-verdict sr-tone-${isAlarming ? "refused" : (VERDICT_TONES[report.verdict] ?? "late")}`}
      data-testid="verify-verdict"
      data-verdict={report.verdict}
      role="status"
    >
      <p>{f.text(parts)}</p>
      {report.network && <span>{t("check.network", { name: report.network })}</span>}
      {report.verdict === "consistent" && <span>{t("check.ask-for-network")}</span>}
    </div>
  );
}

/** Summarises the shipment that the evidence covers. */
function ShipmentSummary(props: { journey: Journey }) {
  const { t, f } = useLocale();
  const { goods, ends, consignor, consignee } = props.journey;
  // List each product once, with the number of its lots and items in the file.
  const counts = new Map<string, number>();
  for (const [name, number] of goods) {
    const key = f.local(name) || number;
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  const lines = [...counts].map(([name, count]) => (
    <span key={name} className="sr-about-goods">
      {count > 1 ? t("check.several", { name, count }) : name}
    </span>
  ));
  return (
    <Section title={t("check.about")} id="verify-about">
      <Facts
        items={[
          [t("check.goods"), lines.length > 0 && lines],
          [t("check.from"), ends && f.place(ends[0])],
          [t("check.to"), ends && f.place(ends[1])],
          [t("fields.consignor"), f.local(consignor)],
          [t("fields.consignee"), f.local(consignee)],
        ]}
      />
    </Section>
  );
}

/** Names the subject of evidence that is not about goods: an order, a contract or a company. */
function SubjectSummary({ about }: { about: string }) {
  const { t, f } = useLocale();
  const type = about.split(":")[0] ?? "";
  return (
    <Section title={t("check.about")} id="verify-about">
      <Facts items={[[t(`types.${type}`, type), nameOf(about, {}, f.language)]]} />
    </Section>
  );
}

function VerificationResult({ verdict, name, file }: { verdict: Verdict; name: string; file?: string }) {
  const { t } = useLocale();
  const hasLedger = useHasLedger();
  const { report, label } = verdict;
  // Any file may warn of goods, but only a trusted and current one may call them genuine.
  const isReliable = !useLaterRecall(verdict) && report.verdict === "accepted";
  // Only a file that has passed every check has a subject.
  if (file && verdict.attested && verdict.about?.startsWith("notes:"))
    return <PartnerFileVerdict name={name} content={file} />;
  return (
    <>
      {label && (isReliable || label.state !== "genuine") && <LabelBanner label={label} />}
      <RecallBanners own={verdict.recalls} inherited={[]} names={{}} />
      <VerdictBanner verdict={verdict} />
      {verdict.journey && <ShipmentSummary journey={verdict.journey} />}
      {verdict.about && !RECALLABLE_SUBJECT.test(verdict.about) && <SubjectSummary about={verdict.about} />}
      <CorrectedOrigins corrections={verdict.corrections ?? []} />
      {verdict.attested && <AttestedGoodsSummary summary={verdict.attested} />}
      {report.checks.length > 0 && (
        <Section title={t("check.checks")}>
          <ul className="sr-checks">
            {displayedChecks(report).map((check) => (
              <CheckLine key={check.name} check={check} firstFailed={report.first_failed} named={verdict.named} />
            ))}
          </ul>
        </Section>
      )}
      {report.not_proved.length > 0 && (
        <Section title={t("check.not-proved")} id="verify-not-proved">
          <ul className="sr-not-proved">
            {report.not_proved.map((code) => (
              <li key={code}>{t([`check.limits.${code}`, "check.limits.other"], { code })}</li>
            ))}
          </ul>
        </Section>
      )}
      {hasLedger && verdict.about && report.verdict !== "refused" && (
        <p>
          <Link href={subjectUrl(verdict.about)}>{t("check.open")}</Link>
        </p>
      )}
      {verdict.timeline.length > 0 && (
        <Section title={t("records.timeline")}>
          <Timeline entries={verdict.timeline} names={{}} />
        </Section>
      )}
    </>
  );
}

function PinnedNetworks({ onChange }: { onChange(): void }) {
  const { t } = useLocale();
  const pinned = useCall({ call: "pinned" });
  const change = useCallMutation<"pin-network" | "unpin-network">(() => {
    onChange();
    return pinned.refetch();
  });
  const pin = async (file: File | undefined) => {
    if (file) change.mutate({ call: "pin-network", anchor: await base64Of(file) });
  };
  return (
    <Section title={t("check.networks")}>
      <Hint>{t("check.networks-why")}</Hint>
      <ErrorBanner error={change.error} />
      <PlainList data-testid="pinned">
        {(pinned.data ?? []).map((network: PinnedNetwork) => (
          <li key={network.network} className="sr-line">
            <strong>{network.name}</strong>
            <span className="sr-mono sr-soft">{network.network.slice(0, 16)}…</span>
            {network.own ? (
              <Soft>{t("check.own")}</Soft>
            ) : (
              <Button
                size="compact-xs"
                variant="subtle"
                onClick={() => change.mutate({ call: "unpin-network", network: network.network })}
              >
                {t("check.unpin", { name: network.name })}
              </Button>
            )}
          </li>
        ))}
      </PlainList>
      <label className="sr-file-button">
        {t("check.pin")}
        <input type="file" onChange={(e) => pin(e.currentTarget.files?.[0])} data-testid="pin-file" />
      </label>
    </Section>
  );
}

/** Explains a recognised file that is not evidence. */
function NonEvidenceFile({ known, file }: { known: KnownFileKind; file: File }) {
  const { t } = useLocale();
  const client = useQueryClient();
  const pin = useCallMutation<"pin-network">(() => client.invalidateQueries({ queryKey: ["pinned"] }));
  const add = async () => pin.mutate({ call: "pin-network", anchor: await base64Of(file) });
  return (
    <Banner tone="signed" title={t(`check.known.${known}`)} id={`verify-known-${known}`}>
      <Paragraph>{t(`check.known-more.${known}`)}</Paragraph>
      {known === "anchor" && !pin.isSuccess && (
        <Button size="xs" loading={pin.isPending} onClick={add} data-testid="verify-pin">
          {t("check.pin-this")}
        </Button>
      )}
      {pin.isSuccess && <p role="status">{t("check.pinned")}</p>}
      <ErrorBanner error={pin.error} />
    </Banner>
  );
}

/** A recognised file that is not evidence; `proof` is its base64 if it is a credit proof. */
type OtherFile = { known: KnownFileKind; file: File; proof?: string };

function OtherFileResult({ known, file, proof }: OtherFile) {
  return (
    <>
      <p className="sr-checked-name">{file.name}</p>
      {proof ? (
        <CreditProofFile key={proof} file={proof} />
      ) : (
        <NonEvidenceFile key={file.name} known={known} file={file} />
      )}
    </>
  );
}

/** Shows a verification error. An unknown item's lot or product may still be recalled, so recalls are shown too. */
function VerificationError({ error, code }: { error: unknown; code: string }) {
  const isOfCode = /^(unknown-(code|lot|serial)|serials\.locked)$/.test(asUserError(error).code);
  const found = useCall({ call: "search", text: code, limit: 1 }, { enabled: isOfCode }).data;
  return (
    <>
      {found?.label ? <LabelBanner label={found.label} /> : <ErrorBanner error={error} />}
      <RecallBanners own={found?.recalls ?? []} inherited={[]} names={{}} />
    </>
  );
}

function CodeInput(props: { initial: string | null; onSubmit(code: string): void }) {
  const { t } = useLocale();
  const [code, setCode] = useState(props.initial ?? "");
  return (
    <SubmitForm onSubmit={() => props.onSubmit(code.trim())} className="sr-line sr-nowrap sr-code">
      <TextInput
        placeholder={t("check.code")}
        aria-label={t("check.code")}
        value={code}
        onChange={(e) => setCode(e.currentTarget.value)}
        onKeyDown={(e) => isSeparator(e) && setCode(code + GROUP_SEPARATOR)}
        data-testid="verify-code"
        w={320}
      />
      <Button type="submit" variant="default" data-testid="verify-code-go">
        {t("check.look")}
      </Button>
    </SubmitForm>
  );
}

/** `file` is verified at once. */
export function VerifyPage(props: { code: string | null; file?: File }) {
  const { t } = useLocale();
  const hasLedger = useHasLedger();
  const [name, setName] = useState("");
  const mutation = useCallMutation<"verify" | "verify-code">();
  const [otherFile, setOtherFile] = useState<OtherFile | null>(null);
  const [pdf, setPdf] = useState<PdfOutcome | null>(null);
  const { mutate, reset } = mutation;
  const verifyFile = useCallback(
    async (file: File) => {
      setName(file.name);
      setPdf(null);
      setOtherFile(null);
      reset();
      const known = await detectFileKind(file);
      setOtherFile(known && { known, file, proof: known === "credit-proof" ? await base64Of(file) : undefined });
      if (known) return;
      const { evidence, pdf } = await readEvidence(file);
      setPdf(pdf);
      if (evidence) mutate({ call: "verify", file: await base64Of(evidence), anchor: null, not_before: null });
    },
    [mutate, reset],
  );
  useEffect(() => {
    if (props.file) verifyFile(props.file);
  }, [props.file, verifyFile]);
  const isReading = name !== "" && mutation.isIdle && !otherFile && !pdf;
  const verifyCode = (code: string) => {
    setName(code);
    setOtherFile(null);
    setPdf(null);
    if (code) mutate({ call: "verify-code", code });
  };
  return (
    <PageFrame layout="narrow">
      <PageHead title={t("check.title")} subtitle={t("check.lead")} />
      <FileDrop
        id="verify-drop"
        title={t("check.drop")}
        button={t("check.choose")}
        accept=".json,.sealroad,.pdf,.html,application/json"
        isCompact={name !== ""}
        onFile={verifyFile}
      >
        {hasLedger && <CodeInput initial={props.code} onSubmit={verifyCode} />}
      </FileDrop>
      {pdf && <Banner tone={pdf === "found" ? "late" : "refused"} title={t(`check.pdf.${pdf}`)} id="verify-pdf" />}
      {otherFile && <OtherFileResult {...otherFile} />}
      {(isReading || mutation.isPending) && <LoadingSkeleton lines={4} label={t("check.working", { name })} />}
      {mutation.isError && !otherFile && <VerificationError error={mutation.error} code={name} />}
      {mutation.data && !otherFile && !mutation.isPending && (
        <>
          <p className="sr-checked-name">{name}</p>
          <VerificationResult
            verdict={mutation.data}
            name={name}
            file={mutation.variables?.call === "verify" ? mutation.variables.file : undefined}
          />
        </>
      )}
      <PinnedNetworks onChange={() => mutation.variables && mutate(mutation.variables)} />
    </PageFrame>
  );
}
