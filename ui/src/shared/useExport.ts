// Hook that requests an export from the core. A file that discloses data is saved only after the user confirms.

import { useState } from "react";
import type { Call, ExportReply } from "../api/generated";
import { useCallMutation } from "../api/hooks";
import { saveFile } from "../components/FileDrop";

export type ExportCall = Extract<Call, { call: "export" | "paper" }>;
export type ExportState = ReturnType<typeof useExport>;

/** Export formats that take no subject or record; the core rejects an anchor request that names one. */
const SUBJECTLESS_FORMATS = ["anchor", "verifier"];

export function useExport(about: { subject?: string | null; record?: string | null } = {}) {
  const [saved, setSaved] = useState<string | null>(null);
  const save = (file: ExportReply) => {
    if (file.content) saveFile(file.name, file.content);
    setSaved(file.path ?? file.name);
  };
  const mutation = useCallMutation<ExportCall["call"]>((file) => {
    if (!file.disclosure) save(file);
  });
  const request = (call: ExportCall) => {
    setSaved(null);
    mutation.mutate(call);
  };
  const run = (format: string) => {
    const { subject = null, record = null } = SUBJECTLESS_FORMATS.includes(format) ? {} : about;
    request({ call: "export", subject, record, as: format });
  };
  const reset = () => {
    setSaved(null);
    mutation.reset();
  };
  // Save exactly the file whose contents were listed, not a newer one.
  const confirm = () => {
    if (mutation.data) save(mutation.data);
    mutation.reset();
  };
  const unconfirmed = mutation.data?.disclosure &&
    mutation.variables && { disclosure: mutation.data.disclosure, call: mutation.variables };
  return { run, request, confirm, reset, unconfirmed, pending: mutation.isPending, error: mutation.error, saved };
}
