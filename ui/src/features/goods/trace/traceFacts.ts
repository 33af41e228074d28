// Words the firm, country and day of a node in a trace.

import { useCallback } from "react";
import type { TraceNode } from "../../../api/generated";
import { useLocale } from "../../../shared/format/format";

interface TraceFacts {
  /** The maker of goods, or to whom a shipment goes. */
  firm: string;
  /** Like `firm`, with the sender of a shipment. */
  firms: string;
  day: string;
  /** The country and the day. */
  when: string;
}

export function useTraceFacts(): (node: TraceNode) => TraceFacts {
  const { f } = useLocale();
  return useCallback(
    (node) => {
      const name = node.firm ? f.local(node.firm.name) : "";
      const day = f.date(node.day);
      return {
        firm: node.sender ? `→ ${name}` : name,
        firms: node.sender ? `${f.local(node.sender.name)} → ${name}` : name,
        day,
        when: [node.country && f.country(node.country), day].filter(Boolean).join(" · "),
      };
    },
    [f],
  );
}
