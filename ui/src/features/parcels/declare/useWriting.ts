// Writes customs files, and goes on only once they are saved.

import { useEffect, useRef } from "react";
import type { ParcelDeclarations } from "../../../api/generated";
import { useCallMutation } from "../../../api/hooks";
import { saveFiles, useIsSaved } from "../../../shared/files/saving";

/** For calls that return at most one file. A failed save may succeed later, from its notice. */
export function useWriting(onSaved: (reply: ParcelDeclarations) => void) {
  const writing = useCallMutation<"parcels-declare">(({ files }) => saveFiles(files));
  const { data } = writing;
  const isSaved = useIsSaved(data?.files[0]) || data?.files.length === 0;
  const reported = useRef(data);
  useEffect(() => {
    if (!data || !isSaved || reported.current === data) return;
    reported.current = data;
    onSaved(data);
  });
  return writing;
}
