// Layout primitives shared by all pages: header, section, fact list, banner, empty state and loading skeleton.

import { IconAlertTriangle } from "@tabler/icons-react";
import { type ReactNode, useId } from "react";
import { useHeadingFocus } from "./focus";

export function PageHead(props: { title: ReactNode; subtitle?: ReactNode; children?: ReactNode }) {
  const heading = useHeadingFocus();
  return (
    <header className="sr-head">
      <div className="sr-head-text">
        <h1 ref={heading} tabIndex={-1}>
          {props.title}
        </h1>
        {props.subtitle && <p className="sr-soft">{props.subtitle}</p>}
      </div>
      {props.children && <div className="sr-actions">{props.children}</div>}
    </header>
  );
}

export function Section(props: { title: string; actions?: ReactNode; children: ReactNode; id?: string }) {
  const id = useId();
  return (
    <section className="sr-section" aria-labelledby={id} data-testid={props.id}>
      <div className="sr-section-head">
        <h2 id={id}>{props.title}</h2>
        {props.actions}
      </div>
      {props.children}
    </section>
  );
}

/** A list of labels and values. Entries without a value are omitted. */
export function Facts(props: { items: Array<[string, ReactNode]> }) {
  return (
    <dl className="sr-facts">
      {props.items.map(([name, value]) =>
        value === null || value === undefined || value === false || value === "" ? null : (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ),
      )}
    </dl>
  );
}

export function Banner(props: {
  tone: "refused" | "late" | "agreed" | "signed";
  title: ReactNode;
  children?: ReactNode;
  id?: string;
}) {
  return (
    <div className={`sr-banner sr-tone-${props.tone}`} data-testid={props.id} role="status">
      <IconAlertTriangle size={18} aria-hidden="true" />
      <div>
        <strong>{props.title}</strong>
        {props.children && <div className="sr-banner-more">{props.children}</div>}
      </div>
    </div>
  );
}

/** Dialog attributes that stop its header from becoming a second page banner landmark. */
export const DIALOG_HEADER_ATTRIBUTES = { header: { role: "none" } };

export function Empty(props: { children: ReactNode; action?: ReactNode }) {
  return (
    <div className="sr-empty">
      <p>{props.children}</p>
      {props.action}
    </div>
  );
}

/** A placeholder shown while data loads. */
export function LoadingSkeleton(props: { lines?: number; label: string }) {
  return (
    <div className="sr-shape" role="status" aria-label={props.label}>
      {Array.from({ length: props.lines ?? 6 }, (_, n) => (
        <span key={n} style={{ width: `${60 + ((n * 37) % 40)}%` }} />
      ))}
    </div>
  );
}
