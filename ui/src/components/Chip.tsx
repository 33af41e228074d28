// Small status indicators: state chips, filter chips, signature seals and source rings.

import type { Icon } from "@tabler/icons-react";
import type { ReactNode } from "react";

export type Tone = "draft" | "signed" | "agreed" | "confirmed" | "refused" | "late" | "unverified";

/** A state badge. It always has a label and an icon, never colour alone. */
export function Chip({
  icon,
  tone,
  title,
  children,
  id,
}: {
  tone: Tone;
  icon: Icon;
  children: ReactNode;
  title?: string;
  id?: string;
}) {
  const ChipIcon = icon;
  return (
    <span
      className={`sr-chip sr-tone-${tone}`}
      title={title ?? (typeof children === "string" ? children : undefined)}
      data-testid={id}
    >
      <ChipIcon size={14} stroke={2} aria-hidden="true" />
      <span>{children}</span>
    </span>
  );
}

/** A filter toggle with the number of matching rows. */
export function FilterChip({
  pressed,
  onClick,
  id,
  label,
  count,
}: {
  pressed: boolean;
  label: string;
  count?: string;
  id: string;
  onClick(): void;
}) {
  return (
    <button type="button" className="sr-filter" aria-pressed={pressed} onClick={onClick} data-testid={id}>
      {label}
      {count !== undefined && <span className="sr-count">{count}</span>}
    </button>
  );
}

/** A party's signature mark, either set or still awaited. */
export function SignatureSeal({ set, title, name }: { name: string; set: boolean; title: string }) {
  return (
    <span className={set ? "sr-seal" : "sr-seal sr-seal-open"} title={title}>
      <svg viewBox="0 0 24 24" width="22" height="22" aria-hidden="true">
        <circle cx="12" cy="12" r="10" />
        {set && <path d="m7.5 12.3 3 3 6-6.4" />}
      </svg>
      <span className="sr-seal-name">{name}</span>
    </span>
  );
}

/** One ring for a single source; linked rings for two or more. */
export function SourceRings({ linked }: { linked: boolean }) {
  return (
    <svg viewBox="0 0 26 16" width="22" height="14" className="sr-rings" aria-hidden="true">
      <circle cx={linked ? 9 : 13} cy="8" r="6" />
      {linked && <circle cx="17" cy="8" r="6" />}
    </svg>
  );
}
