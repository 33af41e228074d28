// Shows a clause as the canonical text that the core generates, identical on every node and PDF.

import { useRef } from "react";
import type { Clause, JsonValue } from "../../../api/generated";
import { useCall } from "../../../api/hooks";
import { useLocale } from "../../../shared/format/format";
import type { Body } from "../../../shared/records/payload";

/** Keeps showing the last valid text while the clause is incomplete. */
export function ClauseText(props: { order: string; clause: Clause | null }) {
  const { t, f } = useLocale();
  const last = useRef(props.clause);
  last.current = props.clause ?? last.current;
  const clause = last.current;
  const request = { call: "contract-clause", order: props.order, clause: clause as Clause } as const;
  const text = useCall(request, { enabled: clause !== null, keepPrevious: true });
  return (
    <p className="sr-clause-text" aria-busy={text.isFetching}>
      {text.data ? f.local(text.data) : t("common.loading")}
    </p>
  );
}

/** Read-only list of a record's clauses. */
export function ClauseTextList(props: { value: JsonValue; body: Body }) {
  const clauses = props.value as unknown as Clause[];
  return (
    <ol className="sr-clause-list">
      {clauses.map((clause, n) => (
        <li key={n}>
          <ClauseText order={String(props.body.order)} clause={clause} />
        </li>
      ))}
    </ol>
  );
}
