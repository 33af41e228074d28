// Names the local data that is damaged or missing.

import type { ReactNode } from "react";
import type { Losses } from "../../api/generated";
import { Banner } from "../../components/Blocks";
import { useLocale } from "../format/format";

export function LossesBanner({ losses, children }: { losses: Losses; children?: ReactNode }) {
  const { t, f } = useLocale();
  if (losses.count === 0) return null;
  const lines = new Set(losses.first.map(({ kind, name }) => t(`losses.kinds.${kind}`, { name })));
  return (
    <Banner tone="refused" title={t("losses.title", { total: f.number(losses.count) })} id="losses">
      <ul>
        {[...lines].map((line) => (
          <li key={line}>{line}</li>
        ))}
        {losses.count > lines.size && <li>…</li>}
      </ul>
      {children}
    </Banner>
  );
}
