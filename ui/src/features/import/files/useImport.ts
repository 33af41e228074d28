// Hook that previews an import file and starts the import. Its state survives leaving the page.

import { useEffect, useRef } from "react";
import { useTranslation } from "react-i18next";
import { asUserError } from "../../../api/errors";
import type { CorrectedCell, ImportOptions } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { base64Of } from "../../../components/FileDrop";
import { clearImport, type ImportState, useImportState } from "../../../shared/files/importStore";
import { useRoute } from "../../../shared/navigation/route";

/** Rows listed for each kind of problem; a long sheet can have the same one in every row. */
const MAX_PROBLEMS = 2000;

/** Sequence number of the latest preview request. Replies to older ones are ignored. */
let latestRequest = 0;

/** A PDF or evidence, which has a preview of its own. */
export const isPartnerFile = ({ content }: { content: string }): boolean =>
  /^(%PDF-|\{\s*"(attestation|about)")/.test(atob(content.slice(0, 32)));

function usePreview() {
  const { language } = useTranslation().i18n;
  const [state, change] = useImportState();
  const previewMutation = useCallMutation<"import-preview">();
  // A correction refreshes the values without disabling the button, so that the click which ends the edit counts.
  const refresh = useCallMutation<"import-preview">();
  const read = async (next: Partial<ImportState>, mutation = previewMutation) => {
    const { file, as, choices, corrections } = { ...state, ...next };
    if (!file) return;
    change({ ...next, choices: { ...choices, language } });
    if (isPartnerFile(file)) return;
    const request = ++latestRequest;
    try {
      const result = await mutation.mutateAsync({
        call: "import-preview",
        name: file.name,
        file: file.content,
        as,
        // Changed columns are answers. The last preview's mapping would override what a colleague has chosen since.
        mapping: null,
        options: {
          ...choices,
          corrections,
          language,
          confirm: true,
          max_problems: MAX_PROBLEMS,
        },
      });
      if (request === latestRequest) change({ preview: result, sheets: result.sheets ?? [], failed: null });
    } catch (error) {
      if (request === latestRequest) change({ preview: null, failed: asUserError(error) });
    }
  };
  const languageChanged = state.preview !== null && !state.started && state.choices.language !== language;
  const reloadRef = useRef(() => read({}));
  reloadRef.current = () => read({});
  useEffect(() => {
    if (languageChanged) reloadRef.current();
  }, [languageChanged]);
  return { state, change, read, refresh, reading: previewMutation.isPending };
}

export function useImport(as: string | null) {
  const { state, change, read, refresh, reading } = usePreview();
  const start = useCallMutation<"import-start">();
  const reset = () => {
    latestRequest++;
    clearImport();
    start.reset();
  };
  const watched = useCallMutation<"feed-file">(({ name, content }) => {
    reset();
    read({ file: { name, content }, as: "events", choices: {}, preview: null, corrections: [] });
  });
  const watchedName = useRoute().query.get("watched");
  const openWatched = watched.mutate;
  useEffect(() => {
    if (watchedName) openWatched({ call: "feed-file", name: watchedName });
  }, [watchedName, openWatched]);
  return {
    watchedError: watched.error,
    state,
    change,
    reading,
    start,
    reset,
    async openFile(chosen: File) {
      const file = { name: chosen.name, content: await base64Of(chosen) };
      reset();
      await read({ file, as, choices: {}, preview: null, corrections: [] });
    },
    /** Re-reads with another sheet, encoding or header row, which discards all per-row choices. */
    reread: ({ sheet, encoding, header_row }: ImportOptions) =>
      read({ choices: { sheet, encoding, header_row }, corrections: [] }),
    choose: (choices: ImportOptions) => read({ choices: { ...state.choices, ...choices } }),
    correct: (corrections: CorrectedCell[]) => read({ corrections }, refresh),
    /** Re-reads as another type, or as the detected one. Answers and corrections were those of the former. */
    readAs(type: string | null) {
      const { sheet, encoding, header_row } = state.choices;
      return read({ as: type, choices: { sheet, encoding, header_row }, corrections: [] });
    },
    async begin(expected: number) {
      if (!state.preview) return;
      latestRequest++;
      const id = state.preview.import;
      const { mapping } = state.preview;
      const first = await start.mutateAsync({ call: "import-start", import: id, mapping, mended: state.corrections });
      change({ started: { import: id, first, expected } });
    },
  };
}
