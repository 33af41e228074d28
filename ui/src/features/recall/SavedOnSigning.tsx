// Saves the letters and the consumers' mailing that the review of a recall has asked for.

import { useEffect, useRef, useState } from "react";
import { asUserError } from "../../api/errors";
import type { UserError } from "../../api/generated";
import { call } from "../../api/host";
import { ErrorBanner } from "../../shared/errors/CallStatus";
import { saveFiles } from "../../shared/files/saving";
import { useLocale } from "../../shared/format/format";
import { replaceRoute, useRoute } from "../../shared/navigation/route";

export function SavedOnSigning({ id }: { id: string }) {
  const { language } = useLocale().f;
  const asked = useRoute().query.get("save");
  const handled = useRef<string | null>(null);
  const [error, setError] = useState<UserError | null>(null);
  const make = async (name: string) => {
    try {
      if (name === "letters") return [await call({ call: "recall-paper", id, paper: "letters" })];
      return [await call({ call: "parcels-recall-mailing", id, language })];
    } catch (thrown) {
      const problem = asUserError(thrown);
      // All consumers may have returned their goods.
      if (problem.code !== "recall.no-customer") setError(problem);
      return [];
    }
  };
  useEffect(() => {
    if (handled.current === asked) return;
    handled.current = asked;
    if (!asked) return;
    // The address must not ask again when it is reloaded.
    replaceRoute(["recall", id]);
    Promise.all(asked.split(",").map(make)).then((files) => saveFiles(files.flat()));
  });
  return <ErrorBanner error={error} />;
}
