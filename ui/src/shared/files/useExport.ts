// Hook that requests an export from the core. A file that discloses more than its user can read in it, or comes with a
// warning, is saved only after the user confirms.

import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { Call, ExportReply, PdfKind } from "../../api/generated";
import { useCallMutation } from "../../api/hooks";
import { saveFile } from "./saving";

export type ExportCall = Extract<Call, { call: "export" | "paper" | "paper-set" }>;
export type ExportState = ReturnType<typeof useExport>;

/** Reports exist only as PDF, in one language and without revisions. */
export const REPORTS: readonly PdfKind[] = ["penalties", "credit-report", "customs-case"];
/** Export formats that take no subject or record; the core rejects an anchor request that names one. */
const SUBJECTLESS_FORMATS = ["anchor", "verifier"];
/** Export formats that are made for an audience. */
const AUDIENCE_FORMATS = ["evidence", "epcis", "epcis-xml", "epcis-xml-1.2"];

/** A document shows all that it discloses, unless evidence is attached to it. */
export function hiddenDisclosure(call: ExportCall, file: ExportReply | undefined) {
  return call.call === "export" || (call.call === "paper" && call.evidence) ? file?.disclosure : undefined;
}

/** A trade document is issued only once the user can no longer decline it. */
function firstRequest(call: ExportCall, atOnce: boolean): ExportCall {
  if (call.call === "export" || (call.call === "paper" && REPORTS.includes(call.paper))) return call;
  if (call.call === "paper-set") return { ...call, ask_first: true };
  return { ...call, dry_run: atOnce ? undefined : true };
}

function finalRequest(call: ExportCall): ExportCall {
  if (call.call === "paper-set") return { ...call, ask_first: false };
  return call.call === "paper" ? { ...call, dry_run: false } : call;
}

export function useExport(about: { subject?: string | null; record?: string | null } = {}) {
  const [confirms, setConfirms] = useState(true);
  const save = (file: ExportReply) => saveFile(file.name, file.content);
  const audiences = useCallMutation<"audiences">();
  const client = useQueryClient();
  // A revision that is only stored on this device makes no block.
  const mutation = useCallMutation<ExportCall["call"]>(() => {
    client.invalidateQueries({ queryKey: ["paper-options"] });
  });
  const reset = () => {
    audiences.reset();
    mutation.reset();
  };
  /** Saves the file that was shown. A new revision is issued first, and shown again if that brings another warning. */
  const accept = (call: ExportCall, shown: ExportReply) => {
    if (!shown.unissued) return save(shown);
    const onSuccess = (file: ExportReply) => {
      if (JSON.stringify(file.warnings) !== JSON.stringify(shown.warnings)) return;
      reset();
      save(file);
    };
    return mutation.mutate(finalRequest(call), { onSuccess });
  };
  /** `atOnce` skips the confirmation, for a document that the page's main step is meant to send. */
  const request = (call: ExportCall, atOnce = false) => {
    reset();
    setConfirms(!atOnce);
    mutation.mutate(firstRequest(call, atOnce), {
      onSuccess: (file: ExportReply, sent) =>
        !file.warnings && (atOnce || !hiddenDisclosure(call, file)) && accept(sent, file),
    });
  };
  const run = (format: string) => {
    const { subject = null, record = null } = SUBJECTLESS_FORMATS.includes(format) ? {} : about;
    const call = { call: "export", subject, record, as: format } as const;
    // It was signed on another ledger with all its records, which the dialog lists.
    if (format === "first-evidence") return request({ ...call, for: "full" });
    // The credential of a record holds only that record.
    if (!AUDIENCE_FORMATS.includes(format) && (format !== "credential" || subject === null)) return request(call);
    reset();
    audiences.mutate(
      subject === null ? { call: "audiences", record: record ?? undefined } : { call: "audiences", subject },
      { onSuccess: ({ suggested }) => mutation.mutate({ ...call, for: suggested }) },
    );
  };
  const file: ExportReply | undefined = mutation.data;
  const call = mutation.variables;
  const revise = () => call && call.call !== "export" && request({ ...call, revision: "next" }, true);
  const chooseAudience = (audience: string) => call?.call === "export" && mutation.mutate({ ...call, for: audience });
  const confirm = () => {
    reset();
    if (call && file) accept(call, file);
  };
  // With a choice of audience the dialog stays open after an error, since another choice may work.
  const unconfirmed = call &&
    (audiences.data || file?.warnings || (confirms && hiddenDisclosure(call, file))) && {
      call,
      file,
      audiences: audiences.data,
    };
  const pending = audiences.isPending || mutation.isPending;
  const error = audiences.error ?? mutation.error;
  return { run, request, revise, chooseAudience, confirm, reset, unconfirmed, pending, error };
}
