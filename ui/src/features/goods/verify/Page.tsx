// The verification page: checks a dropped file or a scanned code, and keeps the list of trusted networks.

import { Button, TextInput } from "@mantine/core";
import { useQueryClient } from "@tanstack/react-query";
import { Suspense, useCallback, useEffect, useState } from "react";
import { asUserError } from "../../../api/errors";
import type { PinnedNetwork, Verdict } from "../../../api/generated";
import { useCall, useCallMutation } from "../../../api/hooks";
import {
  Banner,
  Hint,
  PageFrame,
  PageHead,
  Paragraph,
  PlainList,
  Section,
  Soft,
  SubmitForm,
} from "../../../components/Blocks";
import { base64Of, FileDrop } from "../../../components/FileDrop";
import { GROUP_SEPARATOR, isSeparator } from "../../../components/scannerInput";
import { ErrorBanner, LoadingSkeleton } from "../../../shared/errors/CallStatus";
import { useLocale } from "../../../shared/format/format";
import { useParts } from "../../../shared/navigation/parts";
import { RecallBanners } from "../concerns/Recalls";
import { LabelBanner } from "../sightings/LabelAnswer";
import { detectFileKind, type KnownFileKind, type PdfOutcome, readEvidence } from "./fileKind";
import { PartnerFileVerdict } from "./PartnerFile";
import { CodeResult, UnknownLabel, useHasLedger, VerificationResult } from "./Result";

function PinnedNetworks({ onChange }: { onChange(): void }) {
  const { t } = useLocale();
  const pinned = useCall({ call: "pinned" });
  const change = useCallMutation<"pin-network" | "unpin-network">(() => {
    onChange();
    return pinned.refetch();
  });
  const pin = async (input: HTMLInputElement) => {
    const file = input.files?.[0];
    // Otherwise choosing the same file again is no change.
    input.value = "";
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
        <input type="file" onChange={(e) => pin(e.currentTarget)} data-testid="pin-file" />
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
  const { CreditProofFile } = useParts();
  return (
    <>
      <p className="sr-checked-name">{file.name}</p>
      {proof ? (
        <Suspense fallback={<LoadingSkeleton />}>
          <CreditProofFile key={proof} file={proof} />
        </Suspense>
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
  if (found?.label && !found.label.needs_unlock)
    return <UnknownLabel label={found.label} recalls={found.recalls} code={code} />;
  return (
    <>
      {found?.label ? <LabelBanner label={found.label} /> : <ErrorBanner error={error} />}
      <RecallBanners own={found?.recalls ?? []} inherited={[]} names={{}} />
    </>
  );
}

/** `file` is base64; there is none for a code. */
function Outcome({ verdict, name, file, isPdf }: { verdict: Verdict; name: string; file?: string; isPdf: boolean }) {
  if (file === undefined) return <CodeResult verdict={verdict} code={name} />;
  if (!verdict.attested || !verdict.about?.startsWith("notes:"))
    return <VerificationResult verdict={verdict} name={name} content={file} source={isPdf ? "pdf" : "file"} />;
  return (
    <>
      <p className="sr-checked-name">{name}</p>
      <PartnerFileVerdict name={name} content={file} />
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
        data-scan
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
  const isReading = name !== "" && mutation.isIdle && !otherFile && (!pdf || pdf === "found");
  const verifyCode = (code: string) => {
    setName(code);
    setOtherFile(null);
    setPdf(null);
    if (code) mutate({ call: "verify-code", code });
  };
  return (
    <PageFrame layout="narrow">
      <PageHead title={t("check.title")} subtitle={name === "" ? t("check.lead") : undefined} />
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
      {pdf && pdf !== "found" && <Banner tone="refused" title={t(`check.pdf.${pdf}`)} id="verify-pdf" />}
      {otherFile && <OtherFileResult {...otherFile} />}
      {(isReading || mutation.isPending) && <LoadingSkeleton lines={4} label={t("check.working", { name })} />}
      {mutation.isError && !otherFile && <VerificationError error={mutation.error} code={name} />}
      {mutation.data && !otherFile && !mutation.isPending && (
        <Outcome
          verdict={mutation.data}
          name={name}
          file={mutation.variables?.call === "verify" ? mutation.variables.file : undefined}
          isPdf={pdf === "found"}
        />
      )}
      <PinnedNetworks onChange={() => mutation.variables && mutate(mutation.variables)} />
    </PageFrame>
  );
}
