// A card of figures on Home. Each figure leads to the list that adds up to it.

import { IconChevronRight } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { errorMessage } from "../../../api/errors";
import type { UserError } from "../../../api/generated";
import { Warning } from "../../../components/Blocks";
import { useLocale } from "../../../shared/format/format";

export interface FigureLine {
  id: string;
  label: string;
  value: string;
  href: string;
  tone?: "late" | "refused";
}

interface FigureCardProps {
  id: string;
  title: string;
  href: string;
  /** The main figure, once for each currency. */
  totals: string[];
  lines: FigureLine[];
  error: UserError | null;
  isIncomplete?: boolean;
  children?: ReactNode;
}

/** Callers leave out what is zero. A card without figures disappears, unless they could not be read. */
export function FigureCard({ id, title, href, totals, lines, error, isIncomplete, children }: FigureCardProps) {
  const { t } = useLocale();
  if (totals.length + lines.length === 0 && !error && !isIncomplete) return null;
  return (
    <section className="sr-home-card" data-testid={`home-${id}`}>
      <a href={href} className="sr-home-total">
        <h2>
          {title} <IconChevronRight size={14} aria-hidden="true" />
        </h2>
        {!error && totals.map((total) => <strong key={total}>{total}</strong>)}
        {!error && children}
      </a>
      {!error &&
        lines.map((line) => (
          <a
            key={line.id}
            href={line.href}
            className="sr-home-line"
            data-tone={line.tone}
            data-testid={`home-${id}-${line.id}`}
          >
            <span>{line.label}</span> <strong>{line.value}</strong>
          </a>
        ))}
      {(error || isIncomplete) && <Warning>{error ? errorMessage(t, error) : t("billing.incomplete")}</Warning>}
    </section>
  );
}
